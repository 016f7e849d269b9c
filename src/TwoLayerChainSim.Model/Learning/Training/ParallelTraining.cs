using System.Collections.Concurrent;
using TwoLayerChainSim.Model.Learning.Data;
using TwoLayerChainSim.Model.Learning.Privacy;

namespace TwoLayerChainSim.Model.Learning.Training;

/// <summary>
/// Parallel training of the devices of an episode. Each device has its own random stream and output buffer, so results
/// do not depend on the number of threads. Each thread's scratch memory is reused across episodes.
/// </summary>
/// <param name="threads">Largest number of devices that train at the same time, at least 1.</param>
internal sealed class ParallelTraining(IModel model, TrainingOptions options, int threads)
{
    /// <summary>The trainers, with their buffers, that no thread is using at the moment.</summary>
    private readonly ConcurrentStack<LocalTraining> _idle = new();

    /// <summary>Trains all devices. Each starts from the global model unless its task names other parameters.</summary>
    /// <param name="tasks">
    /// One training job per device (not a learning task). No two share a random stream or an update buffer.
    /// </param>
    /// <returns>One report per task, in the order of the tasks.</returns>
    public TrainingReport[] Train(IReadOnlyList<TrainingTask> tasks, ReadOnlyMemory<float> globalParameters)
    {
        return ParallelLoop.Array(tasks.Count, Train, small: 1, threads);

        TrainingReport Train(int index)
        {
            var task = tasks[index];
            var training = _idle.TryPop(out var idle) ? idle : new LocalTraining(model, options);
            var start = task.Start ?? globalParameters.Span;
            var report = task.DpSgd is { } terms
                ? training.TrainPrivately(task.Shard, start, terms, task.Stream, task.Update.Span)
                : training.Train(task.Shard, start, task.Stream, task.Update.Span);
            _idle.Push(training);
            return report;
        }
    }
}

/// <summary>The training of one device in one episode.</summary>
/// <param name="Shard">The device's training samples and their labels.</param>
/// <param name="Stream">The random stream that shuffles the samples; each device and episode has its own.</param>
/// <param name="Update">
/// Receives the trained minus the initial parameters. The caller owns the buffer and may reuse it.
/// </param>
internal sealed record TrainingTask(TrainingShard Shard, RandomStream Stream, Memory<float> Update)
{
    /// <summary>The initial parameters; null for the global model.</summary>
    public float[]? Start { get; init; }

    /// <summary>
    /// The node that trains on the samples. Values of 0 or more are devices. Negative values are MEC nodes: -1 is
    /// MEC node 0, -2 is MEC node 1, and so on.
    /// </summary>
    /// <remarks>
    /// This property and the next two are sent to a user's program. The built-in training ignores them.
    /// </remarks>
    public int Trainer { get; init; }

    /// <summary>Episode number, from 1.</summary>
    public int Episode { get; init; }

    /// <summary>True if the trainer is a malicious device that attacks in this episode.</summary>
    public bool IsMalicious { get; init; }

    /// <summary>The terms of DP-SGD; null for ordinary training.</summary>
    internal DpSgdTerms? DpSgd { get; init; }
}
