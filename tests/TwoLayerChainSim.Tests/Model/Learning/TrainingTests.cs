using System.Collections.Immutable;
using TwoLayerChainSim.Engine;
using TwoLayerChainSim.Model.Learning;
using TwoLayerChainSim.Model.Learning.Data;
using TwoLayerChainSim.Model.Learning.Networks;
using TwoLayerChainSim.Model.Learning.Training;

namespace TwoLayerChainSim.Tests.Model.Learning;

/// <summary>Local training, alone and of many devices on several threads.</summary>
public class TrainingTests
{
    private static readonly DenseNetwork Model = DenseNetwork.Mlp(20, 12, 3);
    private static readonly LabelledImages Data = Clusters(400, 20, 3);

    [Fact]
    public void The_fused_step_has_the_bits_of_a_separate_one_at_every_width() =>
        Assert.All(Enumerable.Range(1, 75), width =>
        {
            var model = DenseNetwork.Mlp(20, width, 3);
            float[] Create() => new float[model.ParameterCount];
            var (start, gradient, update) = (Create(), Create(), Create());
            var streams = new RandomStreams(1, 0);
            model.Initialise(start, streams.Stream("start"));
            model.CreateWorkspace(1).Gradient(start, Data.Features().AsSpan(0, 20), Data.Labels[..1], gradient);

            new LocalTraining(model, new() { LocalEpochs = 1, LearningRate = 0.3f })
                .Train(Shard(0, 1), start, streams.Stream("order"), update);

            Assert.Equal(start.Zip(gradient, (value, slope) => (-0.3f * slope) + value - value), update);
        });

    [Fact]
    public void Training_lowers_the_loss_and_finds_the_classes()
    {
        var start = Start();
        var update = Train(new TrainingOptions { LocalEpochs = 10 }, Shard(0, 300));

        var end = start.Zip(update, (value, step) => value + step).ToArray();

        var evaluation = new Evaluation(Model);
        var held = Enumerable.Range(300, 100).ToArray();
        Assert.True(
            evaluation.Evaluate(end, Data, held).MeanLoss < evaluation.Evaluate(start, Data, held).MeanLoss / 2);
        Assert.True(evaluation.Evaluate(end, Data, held).Accuracy > 0.95);
    }

    [Fact]
    public void One_batch_is_one_step_against_the_gradient()
    {
        var shard = Shard(0, 8);
        var gradient = new float[Model.ParameterCount];
        var inputs = Data.Features()[..(8 * 20)];
        Model.CreateWorkspace(8).Gradient(Start(), inputs, Data.Labels[..8], gradient);

        var update = Train(new TrainingOptions { LocalEpochs = 1, LearningRate = 0.5f, BatchSize = 8 }, shard);

        for (var i = 0; i < update.Length; i++)
        {
            Assert.Equal(-0.5f * gradient[i], update[i], 1e-6f);
        }
    }

    [Fact]
    public void The_proximal_term_pulls_each_step_back_to_the_global_model()
    {
        var (shard, options) =
            (Shard(0, 8), new TrainingOptions { LocalEpochs = 1, LearningRate = 0.5f, BatchSize = 8 });
        var first = Train(options with { Proximal = 0.4f }, shard);
        var free = Train(options with { LocalEpochs = 2 }, shard);
        var pulled = Train(options with { LocalEpochs = 2, Proximal = 0.4f }, shard);

        // Nothing pulls at the global model itself; from the first step on it is 0.5 * 0.4 of the way.
        var unpulled = Train(options, shard);
        for (var i = 0; i < first.Length; i++)
        {
            Assert.Equal(unpulled[i], first[i], 1e-6f);
            Assert.Equal(free[i] - (0.2f * first[i]), pulled[i], 1e-6f);
        }
    }

    [Fact]
    public void With_learning_rate_0_the_update_is_zero() =>
        Assert.All(Train(new TrainingOptions { LearningRate = 0 }, Shard(0, 100)), value => Assert.Equal(0f, value));

    [Fact] // L6
    public void One_class_only_is_learned_without_a_nan()
    {
        var shard = Shard(0, 100).WithLabels([.. Enumerable.Repeat((byte)2, 100)]);

        var update = Train(new TrainingOptions { LocalEpochs = 20 }, shard);

        var end = Start().Zip(update, (value, step) => value + step).ToArray();
        var constant = Relabelled(_ => 2);
        Assert.Equal(1.0, new Evaluation(Model).Evaluate(end, constant).Accuracy);
    }

    [Fact]
    public void One_sample_can_be_trained_on()
    {
        var report = new LocalTraining(Model, new TrainingOptions())
            .Train(Shard(5, 1), Start(), new RandomStream(1), new float[Model.ParameterCount]);

        Assert.Equal(1, report.Samples);
        Assert.True(double.IsFinite(report.MeanLoss));
    }

    [Fact]
    public void A_shard_without_samples_breaks_an_invariant() =>
        Assert.Throws<InvariantException>(() => Train(new TrainingOptions(), Shard(0, 0)));

    [Fact]
    public void Training_does_not_depend_on_what_was_trained_before()
    {
        var fresh = Train(new TrainingOptions(), Shard(100, 50));
        var used = new LocalTraining(Model, new TrainingOptions());
        var update = new float[Model.ParameterCount];
        used.Train(Shard(0, 300), Start(), new RandomStream(9), update);

        used.Train(Shard(100, 50), Start(), new RandomStream(1), update);

        Assert.Equal(fresh, update);
    }

    [Fact]
    public void Tampered_labels_change_the_update_and_leave_the_honest_shard_alone() // L1
    {
        var honest = Shard(0, 100);
        var tampered = honest.WithLabels([.. honest.Labels.ToArray().Select(label => (byte)(2 - label))]);

        Assert.NotEqual(Train(new TrainingOptions(), honest), Train(new TrainingOptions(), tampered));
        Assert.Equal(Data.Labels[..100], honest.Labels);
    }

    [Fact]
    public void Renamed_classes_give_the_same_accuracy()
    {
        byte[] rename = [2, 0, 1];
        var renamedData = Relabelled(label => rename[label]);
        var output = Model.Layers[^1];
        var start = Start();
        var renamedStart = start.ToArray();
        for (var row = 0; row <= output.Inputs; row++) // the last row holds the biases
        {
            for (var label = 0; label < 3; label++)
            {
                renamedStart[output.Offset + row * 3 + rename[label]] = start[output.Offset + row * 3 + label];
            }
        }

        var plain = AccuracyAfterTraining(Data, start);
        var renamed = AccuracyAfterTraining(renamedData, renamedStart);

        Assert.Equal(plain, renamed, 1.0 / Data.Count); // E: a tie within rounding may fall either way
    }

    [Fact]
    public void Training_allocates_nothing_once_it_is_warm()
    {
        var training = new LocalTraining(Model, new TrainingOptions());
        var (shard, start, update) = (Shard(0, 300), Start(), new float[Model.ParameterCount]);
        var stream = new RandomStream(1);
        training.Train(shard, start, stream, update);

        var before = GC.GetAllocatedBytesForCurrentThread();
        training.Train(shard, start, stream, update);

        Assert.Equal(before, GC.GetAllocatedBytesForCurrentThread());
    }

    [Theory]
    [InlineData(2)]
    [InlineData(8)]
    public void Results_do_not_depend_on_the_number_of_threads(int threads)
    {
        var (expected, expectedReports) = TrainDevices(1);

        var (actual, reports) = TrainDevices(threads);

        Assert.Equal(expectedReports, reports);
        Assert.Equal(expected, actual);
    }

    [Fact]
    public void Canary_a_shared_stream_gives_different_results_than_separate_streams()
    {
        var (own, _) = TrainDevices(1, _ => new RandomStream(4));
        var shared = new RandomStream(4);

        var (mixed, _) = TrainDevices(1, _ => shared);

        // The seeds are equal, so only the draws of an earlier device can make a difference.
        Assert.Single(own.Zip(mixed), pair => pair.First.SequenceEqual(pair.Second));
    }

    [Fact]
    public void An_exception_in_one_device_reaches_the_caller_unwrapped()
    {
        var task = new TrainingTask(Shard(0, 10), new RandomStream(1), new float[3]);

        Assert.Throws<InvariantException>(
            () => new ParallelTraining(Model, new TrainingOptions(), 2).Train([task], Start()));
    }

    private static (float[][] Updates, TrainingReport[] Reports) TrainDevices(
        int threads, Func<int, RandomStream>? stream = null)
    {
        var streams = new RandomStreams(3, 0);
        var parallel = new ParallelTraining(Model, new TrainingOptions(), threads);
        var updates = Enumerable.Range(0, 24).Select(_ => new float[Model.ParameterCount]).ToArray();
        var tasks = updates.Select((update, device) => new TrainingTask(
            Shard(device * 10, 10 + device),
            stream is null ? streams.Stream("sample order", device) : stream(device),
            update)).ToArray();
        return (updates, parallel.Train(tasks, Start()));
    }

    private static double AccuracyAfterTraining(LabelledImages data, float[] start)
    {
        var update = new float[start.Length];
        new LocalTraining(Model, new TrainingOptions())
            .Train(new TrainingShard(data, [.. Enumerable.Range(0, 60)]), start, new RandomStream(1), update);
        return new Evaluation(Model).Evaluate([.. start.Zip(update, (value, step) => value + step)], data).Accuracy;
    }

    private static float[] Train(TrainingOptions options, TrainingShard shard)
    {
        var update = new float[Model.ParameterCount];
        new LocalTraining(Model, options).Train(shard, Start(), new RandomStream(1), update);
        return update;
    }

    private static TrainingShard Shard(int first, int count) => new(Data, [.. Enumerable.Range(first, count)]);

    private static float[] Start()
    {
        var parameters = new float[Model.ParameterCount];
        Model.Initialise(parameters, new RandomStream(2));
        return parameters;
    }

    private static LabelledImages Relabelled(Func<byte, byte> rename) => new(
        [.. Data.Features().Select(feature => (byte)MathF.Round(feature * 255))],
        [.. Data.Labels.ToArray().Select(rename)], Data.FeatureCount, Data.ClassCount);

    /// <summary>Classes that differ in which third of the features is large.</summary>
    private static LabelledImages Clusters(int count, int features, int classes)
    {
        var stream = new RandomStream(1);
        var labels = Enumerable.Range(0, count).Select(i => (byte)(i % classes)).ToImmutableArray();
        var values = Enumerable.Range(0, count * features).Select(i =>
            (byte)(255 * (0.6 * stream.NextDouble() + (i % features % classes == labels[i / features] ? 0.4 : 0))));
        return new LabelledImages([.. values], labels, features, classes);
    }
}
