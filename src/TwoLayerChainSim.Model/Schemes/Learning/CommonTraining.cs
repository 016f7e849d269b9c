using System.Collections.Concurrent;
using TwoLayerChainSim.Model.Learning;
using TwoLayerChainSim.Model.Learning.Privacy;
using TwoLayerChainSim.Model.Ledger;

namespace TwoLayerChainSim.Model.Schemes.Learning;

/// <summary>
/// A cache that lets the runs of a study share training results. Paired runs compute identical updates until their
/// models diverge, and only the first run that needs an update computes it.
/// </summary>
/// <remarks>An update is determined by its key, so results do not depend on which run computes it.</remarks>
/// <param name="mostParameters">
/// The maximum number of cached parameters over all updates. The default, 2^24 parameters of 4 bytes, takes 64 MB.
/// </param>
internal sealed class CommonTraining(long mostParameters = 1 << 24)
{
    /// <summary>The least size of a cache for a study, unless memory is scarce.</summary>
    private const long StudyBytes = 256 << 20;

    /// <summary>The same for runs that share little: about the updates of 100 devices in a short run.</summary>
    private const long SmallBytes = 32 << 20;

    /// <summary>The limit for tiny models, whose keys take more memory than their parameters.</summary>
    private const int MaxEntries = 50_000;

    private readonly Dictionary<TrainingKey, LinkedListNode<Entry>> _updates = [];
    private readonly LinkedList<Entry> _byLastUse = [];
    private readonly ConcurrentDictionary<(Digest Model, LabelledImages Test), Lazy<EvaluationResult>> _scores = new();
    private readonly Lock _gate = new();
    private long _parameters;
    private long _additions;

    /// <summary>The number of updates added so far, which serves as the cache's clock.</summary>
    internal long Additions => Interlocked.Read(ref _additions);

    /// <param name="repeatedParameters">The parameters in all updates of a run that further runs repeat.</param>
    /// <param name="sharesLittle">True if most runs diverge from each other after their first episode.</param>
    internal static CommonTraining CreateForStudy(double repeatedParameters, bool sharesLittle = false)
    {
        // The next run begins before the last repeat has ended.
        const double Overlap = 1.5;
        var available = GC.GetGCMemoryInfo().TotalAvailableMemoryBytes;
        var usualBytes = Math.Min(sharesLittle ? SmallBytes : StudyBytes, available / 16);
        var repeatedBytes = Math.Min(Overlap * repeatedParameters * sizeof(float), available / 8);
        return new((long)Math.Max(usualBytes, repeatedBytes) / sizeof(float));
    }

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
    /// <param name="runStart">The value of <see cref="Additions"/> when the calling run began.</param>
    internal LocalUpdate[] Train(
        IReadOnlyList<TrainingKey> keys, Func<int, LocalUpdate> train, int parameters, int threads, long runStart)
    {
        // First compute the updates that no other run has begun. Only then wait for those that another run is still
        // computing. Training is costly enough to run even a short list in parallel.
        var updates = ParallelLoop.Array(keys.Count, ComputeOrTake, small: 1, threads);
        return [.. updates.Select(update => update.Value)];

        Lazy<LocalUpdate> ComputeOrTake(int i)
        {
            var own = new Lazy<LocalUpdate>(() => train(i));
            var update = GetOrAdd(new Entry(keys[i], own, parameters), runStart);
            if (update == own)
            {
                _ = own.Value; // Reading the value runs the training.
            }

            return update;
        }
    }

    private Lazy<LocalUpdate> GetOrAdd(Entry entry, long runStart)
    {
        lock (_gate)
        {
            if (_updates.TryGetValue(entry.Key, out var node))
            {
                _byLastUse.Remove(node);
                node.Value.IsReused = true;
            }
            else if (TryMakeRoom(entry, runStart))
            {
                node = _updates[entry.Key] = new(entry with { AddedAt = _additions++ });
                _parameters += entry.Parameters;
            }
            else
            {
                return entry.Update;
            }

            _byLastUse.AddLast(node);
            return node.Value.Update;
        }
    }

    /// <summary>Evicts the updates that were used longest ago.</summary>
    /// <remarks>
    /// A run that exceeds the cache would evict each update just before its twin needs it. An update that was added
    /// during the calling run therefore stays until it has been reused.
    /// </remarks>
    private bool TryMakeRoom(Entry entry, long runStart)
    {
        while (_parameters + entry.Parameters > mostParameters || _updates.Count == MaxEntries)
        {
            if (_byLastUse.First?.Value is not { } oldest || (oldest.AddedAt >= runStart && !oldest.IsReused))
            {
                return false;
            }

            _byLastUse.RemoveFirst();
            _updates.Remove(oldest.Key);
            _parameters -= oldest.Parameters;
        }

        return true;
    }

    private sealed record Entry(TrainingKey Key, Lazy<LocalUpdate> Update, int Parameters)
    {
        public long AddedAt { get; init; }

        public bool IsReused { get; set; }
    }
}

/// <summary>The cache key of an update: all inputs that determine it.</summary>
/// <param name="Stream">
/// The key of the random stream that orders the samples: seed, replication, device, episode.
/// </param>
/// <param name="Start">The digest of the model from which training starts.</param>
/// <param name="Data">The identity of the data set that the samples come from.</param>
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
    ulong Stream, Digest Start, object Data, ulong Samples, TrainingOptions Options,
    IModelSize? Program = null, bool IsMalicious = false, int Device = 0, DpSgdTerms? DpSgd = null);
