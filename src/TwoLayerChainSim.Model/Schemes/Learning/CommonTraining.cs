using System.Collections.Concurrent;
using TwoLayerChainSim.Model.Learning;
using TwoLayerChainSim.Model.Ledger;

namespace TwoLayerChainSim.Model.Schemes;

/// <summary>
/// Updates that several runs of a study compute alike: schemes in which every device trains from the global model do so until
/// something goes wrong in one of them alone. The run that needs an update first computes it, another one takes it.
/// </summary>
/// <remarks>An update follows from its key alone, so no result depends on who computes it.</remarks>
/// <param name="mostParameters">Parameters of all updates that are held for others; by default they take 64 MB.</param>
public sealed class CommonTraining(long mostParameters = 1 << 24)
{
    private readonly ConcurrentDictionary<TrainingKey, Lazy<LocalUpdate>> _updates = new();
    private readonly ConcurrentDictionary<(Digest Model, LabelledImages Test), Lazy<EvaluationResult>> _scores = new();

    /// <summary>The score of a model, computed by the first run that reaches it.</summary>
    internal EvaluationResult Evaluate(Digest model, LabelledImages test, Func<EvaluationResult> score)
    {
        const int maxScores = 4096;
        if (_scores.Count >= maxScores)
        {
            _scores.Clear();
        }

        return _scores.GetOrAdd((model, test), new Lazy<EvaluationResult>(score)).Value;
    }

    /// <summary>The updates of some devices. Those that another run is at work on come last.</summary>
    /// <param name="train">Computes an update by its place; may run on any thread.</param>
    /// <param name="threads">Updates that are computed at the same time, at least 1.</param>
    internal LocalUpdate[] Train(IReadOnlyList<TrainingKey> keys, Func<int, LocalUpdate> train, int parameters, int threads)
    {
        var updates = ParallelLoop.Array(
            keys.Count,
            i =>
            {
                var own = new Lazy<LocalUpdate>(() => train(i));
                var update = _updates.ContainsKey(keys[i]) || HasRoom(keys[i].Replication, parameters)
                    ? _updates.GetOrAdd(keys[i], own)
                    : own;
                if (update == own)
                {
                    _ = own.Value;
                }
                else
                {
                    _updates.TryRemove(keys[i], out _);
                }

                return update;
            },
            small: 0,
            threads);
        return [.. updates.Select(update => update.Value)];
    }

    /// <summary>Where there is none, it forgets what nobody took of replications that ended: their schemes went different ways.</summary>
    private bool HasRoom(int replication, int parameters)
    {
        if (IsFull())
        {
            foreach (var (key, _) in _updates)
            {
                if (key.Replication < replication - 1)
                {
                    _updates.TryRemove(key, out Lazy<LocalUpdate>? _);
                }
            }
        }

        return !IsFull();

        bool IsFull() => (_updates.Count + 1L) * parameters > mostParameters;
    }
}

/// <summary>All that the update of a device follows from.</summary>
/// <param name="Replication">Index of the replication, which <paramref name="Stream"/> follows from too.</param>
/// <param name="Stream">Key of the stream that orders its samples: seed, replication, device and episode.</param>
/// <param name="Start">Digest of the parameters from which it starts.</param>
/// <param name="Data">The images of which it has some.</param>
/// <param name="Samples">Hash of its samples and labels.</param>
/// <param name="Program">What tells the program that trains from others; null for the built-in training.</param>
internal readonly record struct TrainingKey(
    int Replication, ulong Stream, Digest Start, LabelledImages Data, ulong Samples, TrainingOptions Options,
    IModelSize? Program = null);
