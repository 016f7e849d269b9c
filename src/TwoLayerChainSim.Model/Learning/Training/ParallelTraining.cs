using System.Collections.Concurrent;
using System.Runtime.ExceptionServices;

namespace TwoLayerChainSim.Model.Learning;

/// <summary>
/// Trains the devices of an episode on several threads. Each device has its own stream and its own destination, so the result has
/// the same bits for every number of threads. Scratch memory is kept from episode to episode, one set a thread.
/// </summary>
/// <param name="threads">Largest number of devices that train at the same time, at least 1.</param>
public sealed class ParallelTraining(IModel model, TrainingOptions options, int threads)
{
    private readonly ConcurrentBag<LocalTraining> _idle = [];

    /// <summary>Trains all devices, from the global model where they have no other.</summary>
    /// <param name="tasks">The devices; no two share a stream or a destination.</param>
    /// <returns>One report a task, in the order of the tasks.</returns>
    public TrainingReport[] Train(IReadOnlyList<TrainingTask> tasks, ReadOnlyMemory<float> globalParameters)
    {
        var reports = new TrainingReport[tasks.Count];
        var limit = new ParallelOptions { MaxDegreeOfParallelism = threads };
        try
        {
            Parallel.For(
                0,
                tasks.Count,
                limit,
                () => _idle.TryTake(out var training) ? training : new LocalTraining(model, options),
                (index, _, training) =>
                {
                    var task = tasks[index];
                    reports[index] = training.Train(
                        task.Shard, task.Start ?? globalParameters.Span, task.Stream, task.Update.Span);
                    return training;
                },
                _idle.Add);
        }
        catch (AggregateException failure)
        {
            ExceptionDispatchInfo.Throw(failure.InnerExceptions[0]);
        }

        return reports;
    }
}

/// <summary>The training of one device in one episode.</summary>
/// <param name="Stream">Source of the sample order, named by device and episode.</param>
/// <param name="Update">Receives what training changed in the parameters; supplied by the caller, who may use it again.</param>
public sealed record TrainingTask(TrainingShard Shard, RandomStream Stream, Memory<float> Update)
{
    /// <summary>The parameters from which it starts; null for those of the global model.</summary>
    public float[]? Start { get; init; }

    /// <summary>Who trains: the number of a device, or -1 minus that of a MEC node.</summary>
    public int Trainer { get; init; }

    /// <summary>Episode number, from 1.</summary>
    public int Episode { get; init; }
}
