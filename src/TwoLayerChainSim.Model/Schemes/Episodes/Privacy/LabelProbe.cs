using System.Numerics.Tensors;
using TwoLayerChainSim.Model.Learning;
using TwoLayerChainSim.Model.Ledger;

namespace TwoLayerChainSim.Model.Schemes;

/// <summary>
/// A curious receiver that guesses each honest device's commonest class: the one whose loss its updates lower most.
/// </summary>
/// <remarks>It only scores models, so it changes no simulated time and draws no random number.</remarks>
internal sealed class LabelProbe
{
    private const int MaxDevices = 100;
    private const int SamplesPerClass = 10;

    /// <summary>The floor that keeps the logarithm of a loss finite.</summary>
    private const double MinLoss = 1e-12;

    private readonly LabelledImages _data;
    private readonly (int Label, int[] Samples)[] _classes;
    private readonly Dictionary<int, Subject> _subjects;

    /// <param name="devices">The devices of the task, of which evenly spaced honest ones are probed.</param>
    public LabelProbe(LearningMaterial material, IEnumerable<int> devices)
    {
        _data = material.Data.Train;

        // Other samples fill up a class of which the validation sets have too few.
        var known = material.Validation.OrderBy(set => set.Key).SelectMany(set => set.Value)
            .Concat(Enumerable.Range(0, _data.Count));
        _classes =
        [
            .. from sample in known
               group sample by (int)_data.Labels[sample] into ofClass
               orderby ofClass.Key
               select (ofClass.Key, ofClass.Distinct().Take(SamplesPerClass).ToArray()),
        ];
        int[] honest = [.. devices.Except(material.MaliciousDevices)];
        var count = Math.Min(MaxDevices, honest.Length);
        _subjects = Enumerable.Range(0, count)
            .Select(i => honest[(long)i * honest.Length / count])
            .ToDictionary(device => device, device => new Subject(material.Shards[device]));
    }

    /// <summary>Adds what others received in an episode to the tallies.</summary>
    public void Observe(Episode episode)
    {
        if (episode.Log.Model?.Parameters is not { } model || episode.Task.Learning is not RealLearning learning)
        {
            return;
        }

        var before = ComputeLogLosses(learning.Trainer, model);
        var updated = new float[model.Length];
        var visible = episode.Groups?.All.Select(group => group.Mean).OfType<LocalUpdate>() ?? episode.Work.Updates;
        foreach (var update in visible)
        {
            int[] owners = [.. LocalUpdate.GetContributors([update]).Where(_subjects.ContainsKey)];
            if (owners.Length > 0)
            {
                TensorPrimitives.Add(model, update.Delta, updated);
                double[] gains = [.. before.Zip(ComputeLogLosses(learning.Trainer, updated), (old, now) => old - now)];
                Array.ForEach(owners, owner => _subjects[owner].GainsInTransit = gains);
            }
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

    private double[] ComputeLogLosses(ITrainer trainer, float[] model)
    {
        // A user's program may fail on a diverged model.
        var isFinite = TensorPrimitives.IsFiniteAll<float>(model);
        double ComputeLoss(int[] samples) => isFinite ? trainer.Evaluate(model, _data, samples).MeanLoss : double.NaN;
        return [.. _classes.Select(one => Math.Log(Math.Max(MinLoss, ComputeLoss(one.Samples))))];
    }

    /// <summary>A probed device. Its gains and tallies are in the order of <see cref="_classes"/>.</summary>
    private sealed class Subject(TrainingShard shard)
    {
        private readonly int[] _counts = DataProfile.CountClasses(shard.Labels, shard.Data.ClassCount);

        public double[]? GainsInTransit { get; set; }

        public double[]? Tallies { get; private set; }

        public bool IsCommonest(int label) => _counts[label] == _counts.Max();

        public void Receive()
        {
            if (GainsInTransit is { } gains && gains.All(double.IsFinite))
            {
                Tallies ??= new double[gains.Length];
                TensorPrimitives.Add<double>(Tallies, gains, Tallies);
            }

            GainsInTransit = null;
        }
    }
}
