using System.Numerics.Tensors;
using TwoLayerChainSim.Engine.Numerics;
using TwoLayerChainSim.Model.Learning.Data;
using TwoLayerChainSim.Model.Learning.Training;
using TwoLayerChainSim.Model.Ledger;
using TwoLayerChainSim.Model.Schemes.Learning;

namespace TwoLayerChainSim.Model.Schemes.Episodes.Privacy;

/// <summary>A curious receiver that guesses each honest device's most common class.</summary>
/// <remarks>
/// For each class it trains a <em>shadow device</em>, in which that class is commonest, as the devices train. It
/// guesses the class whose shadow's updates point most like the device's. The change of a class's loss would not do:
/// long steps overshoot, and then raise the loss of the most common class. The probe takes no simulated time, and draws
/// only from a stream of its own.
/// </remarks>
internal sealed class LabelProbe
{
    private const int MaxDevices = 100;
    private const int SamplesPerClass = 30;

    private readonly (int Label, int[] Samples)[] _classes;
    private readonly TrainingShard[] _shadows;
    private readonly Dictionary<int, Subject> _subjects;

    /// <param name="devices">The devices of the task, of which evenly spaced honest ones are probed.</param>
    public LabelProbe(LearningMaterial material, IEnumerable<int> devices)
    {
        var data = material.Data.Train;

        // Other samples fill up a class of which the validation sets have too few.
        var known = material.Validation.OrderBy(set => set.Key).SelectMany(set => set.Value)
            .Concat(Enumerable.Range(0, data.Count));
        _classes =
        [
            .. from sample in known
               group sample by (int)data.Labels[sample] into ofClass
               orderby ofClass.Key
               select (ofClass.Key, ofClass.Distinct().Take(SamplesPerClass).ToArray()),
        ];
        int[] honest = [.. devices.Except(material.MaliciousDevices)];
        var count = Math.Min(MaxDevices, honest.Length);
        _subjects = Enumerable.Range(0, count)
            .Select(i => honest[(long)i * honest.Length / count])
            .ToDictionary(device => device, device => new Subject(material.Shards[device]));

        // The number of samples sets the number of steps, which shapes an update.
        var medianSize = _subjects.Keys.Select(device => material.Shards[device].Count).Order()
            .ElementAtOrDefault(count / 2);
        _shadows = [.. _classes.Select((_, i) => new TrainingShard(data, MixSamples(i, Math.Max(1, medianSize))))];
    }

    /// <summary>Adds what others received in an episode to the tallies.</summary>
    public void Observe(Episode episode)
    {
        if (episode.Log.Model?.Parameters is not { } model || episode.Task.Learning is not RealLearning learning)
        {
            return;
        }

        // A user's program may fail on a diverged model.
        var isUsable = _subjects.Count > 0 && TensorPrimitives.IsFiniteAll<float>(model);
        if (isUsable)
        {
            Compare(episode, FindSignatures(episode, learning.Trainer, model));
        }

        // An asynchronous update may arrive in a later episode, and that of a device which gives up never does.
        foreach (var device in episode.Arrivals.Concat(episode.Exposure?.Owners ?? []))
        {
            _subjects.GetValueOrDefault(device)?.Receive();
        }
    }

    /// <summary>Returns the shares of right guesses with and without updates; null until one was received.</summary>
    public (double Guessed, double Blind)? Measure()
    {
        if (_subjects.Values.All(subject => subject.Tallies is null))
        {
            return null;
        }

        double Score(Func<Subject, int> guess) => _subjects.Values.Average(one => one.IsCommonest(guess(one)) ? 1 : 0);
        var blind = _classes.MaxBy(one => Score(_ => one.Label)).Label;
        int Guess(Subject subject) =>
            subject.Tallies is { } tallies ? _classes[Array.IndexOf(tallies, tallies.Max())].Label : blind;
        return (Score(Guess), Score(_ => blind));
    }

    /// <summary>Scores each visible update by its direction alone, so that its length does not matter.</summary>
    private void Compare(Episode episode, float[][] signatures)
    {
        var trainable = episode.World.Options.Learning.Trainable;
        var visible = episode.Groups?.All.Select(group => group.Mean).OfType<LocalUpdate>() ?? episode.Work.Updates;
        foreach (var update in visible)
        {
            int[] owners = [.. LocalUpdate.GetContributors([update]).Where(_subjects.ContainsKey)];
            if (owners.Length > 0)
            {
                var direction = Normalise(trainable.Select(update.Delta!));
                double[] scores = [.. signatures.Select(signature => PortableMath.Dot(direction, signature))];
                Array.ForEach(owners, owner => _subjects[owner].ScoresInTransit = scores);
            }
        }
    }

    /// <summary>Returns a vector with the length 1. It is not finite if the vector is zero or not finite.</summary>
    private static float[] Normalise(float[] vector)
    {
        var length = Math.Sqrt(PortableMath.Dot(vector, vector));
        return Array.ConvertAll(vector, value => (float)(value / length));
    }

    /// <summary>Returns a shadow device's samples: half are of one class, and the rest are of all classes.</summary>
    /// <param name="commonest">An index into <see cref="_classes"/>.</param>
    private ImmutableArray<int> MixSamples(int commonest, int count)
    {
        var taken = new int[_classes.Length];
        var mix = ImmutableArray.CreateBuilder<int>(count);
        for (var i = 0; i < count; i++)
        {
            var index = i % 2 == 0 ? commonest : i / 2 % _classes.Length;
            var samples = _classes[index].Samples;
            mix.Add(samples[taken[index]++ % samples.Length]);
        }

        return mix.MoveToImmutable();
    }

    /// <summary>Returns the direction of each shadow device's update, less the mean of these directions.</summary>
    private float[][] FindSignatures(Episode episode, ITrainer trainer, float[] model)
    {
        var world = episode.World;
        var trainable = world.Options.Learning.Trainable;
        float[][] directions = [.. _shadows.Select(shadow => Normalise(trainable.Select(Train(shadow))))];
        var mean = new float[directions[0].Length];
        foreach (var direction in directions)
        {
            TensorPrimitives.Add(mean, direction, mean);
        }

        TensorPrimitives.Divide(mean, directions.Length, mean);
        Array.ForEach(directions, direction => TensorPrimitives.Subtract(direction, mean, direction));
        return directions;

        float[] Train(TrainingShard shadow)
        {
            var delta = new float[model.Length];
            var task = new TrainingTask(shadow, world.Streams.Stream("probe", episode.Number), delta)
            {
                // A user's program may keep a state for each trainer, so this is a MEC node that does not exist.
                Trainer = -1 - world.Options.MecNodes,
                Episode = episode.Number,
                DpSgd = episode.Task.DpSgd?.GetTermsWithoutNoise(shadow.Count),
            };
            trainer.Train([task], model);
            return delta;
        }
    }

    /// <summary>A probed device. Its scores and tallies are in the order of <see cref="_classes"/>.</summary>
    private sealed class Subject(TrainingShard shard)
    {
        private readonly int[] _counts = DataProfile.CountClasses(shard.Labels, shard.Data.ClassCount);

        public double[]? ScoresInTransit { get; set; }

        public double[]? Tallies { get; private set; }

        public bool IsCommonest(int label) => _counts[label] == _counts.Max();

        public void Receive()
        {
            if (ScoresInTransit is { } scores && scores.All(double.IsFinite))
            {
                Tallies ??= new double[scores.Length];
                TensorPrimitives.Add<double>(Tallies, scores, Tallies);
            }

            ScoresInTransit = null;
        }
    }
}
