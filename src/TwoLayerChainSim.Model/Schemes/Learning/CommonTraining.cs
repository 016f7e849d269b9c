using System.Collections.Concurrent;
using TwoLayerChainSim.Model.Learning;
using TwoLayerChainSim.Model.Ledger;

namespace TwoLayerChainSim.Model.Schemes;

/// <summary>
/// A cache that lets the runs of a study share training results. Schemes in which every device trains from the global
/// model compute identical updates until their models diverge. The first run that needs an update computes it, and a
/// second run takes it out of the cache.
/// </summary>
/// <remarks>An update is determined by its key, so results do not depend on which run computes it.</remarks>
/// <param name="mostParameters">
/// The maximum number of cached parameters over all updates. The default, 2^24 parameters of 4 bytes, takes 64 MB.
/// </param>
public sealed class CommonTraining(long mostParameters = 1 << 24)
{
    private readonly ConcurrentDictionary<TrainingKey, Lazy<LocalUpdate>> _updates = new();
    private readonly ConcurrentDictionary<(Digest Model, LabelledImages Test), Lazy<EvaluationResult>> _scores = new();
    private int _lastEvictingReplication = -1;

    /// <summary>Returns a model's test result, which only the first run that needs it computes.</summary>
    internal EvaluationResult Evaluate(Digest model, LabelledImages test, Func<EvaluationResult> score)
    {
        const int maxScores = 4096;
        if (_scores.Count >= maxScores)
        {
            _scores.Clear();
        }

        return _scores.GetOrAdd((model, test), new Lazy<EvaluationResult>(score)).Value;
    }

    /// <summary>Returns the update for each key, from the cache or by training.</summary>
    /// <param name="train">Computes the update for an index into the keys; may run on any thread.</param>
    /// <param name="parameters">The number of parameters of one update.</param>
    /// <param name="threads">The number of updates to compute in parallel, at least 1.</param>
    internal LocalUpdate[] Train(
        IReadOnlyList<TrainingKey> keys, Func<int, LocalUpdate> train, int parameters, int threads)
    {
        // First compute the updates that no other run has begun. Only then wait for those that another run is still
        // computing. Training is costly enough to run even a short list in parallel.
        var updates = ParallelLoop.Array(keys.Count, ComputeOrTake, small: 0, threads);
        return [.. updates.Select(update => update.Value)];

        Lazy<LocalUpdate> ComputeOrTake(int i)
        {
            var own = new Lazy<LocalUpdate>(() => train(i));
            var usesCache = _updates.ContainsKey(keys[i]) || TryMakeRoom(keys[i].Replication, parameters);
            var update = usesCache ? _updates.GetOrAdd(keys[i], own) : own;
            if (update == own)
            {
                _ = own.Value; // Reading the value runs the training.
            }
            else
            {
                _updates.TryRemove(keys[i], out _);
            }

            return update;
        }
    }

    /// <summary>
    /// Checks for room for one more update. If the cache is full, it first evicts the updates of replications that are
    /// two or more behind the given one, because their runs have probably finished.
    /// </summary>
    private bool TryMakeRoom(int replication, int parameters)
    {
        // Searching a full cache for every update of one replication would find nothing new.
        if (IsFull() && Interlocked.Exchange(ref _lastEvictingReplication, replication) != replication)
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

/// <summary>The cache key of an update: all inputs that determine it.</summary>
/// <param name="Replication">The index of the replication, used for eviction.</param>
/// <param name="Stream">
/// The key of the random stream that orders the samples: seed, replication, device, episode.
/// </param>
/// <param name="Start">The digest of the model from which training starts.</param>
/// <param name="Data">The data set that the samples come from.</param>
/// <param name="Samples">The hash of the device's samples and labels.</param>
/// <param name="Program">
/// The model object that identifies the user's training program; null for the built-in training.
/// </param>
/// <param name="IsMalicious">Whether the user's program is told that the device attacks.</param>
/// <param name="Device">
/// The device number, which is stored in the update. The stream does not determine it: a device keeps its stream but
/// may get another number in a run with more devices or with sybil identities.
/// </param>
internal readonly record struct TrainingKey(
    int Replication, ulong Stream, Digest Start, LabelledImages Data, ulong Samples, TrainingOptions Options,
    IModelSize? Program = null, bool IsMalicious = false, int Device = 0);
