using TwoLayerChainSim.Model.Consensus;
using TwoLayerChainSim.Model.Learning.Data;
using TwoLayerChainSim.Model.Learning.Quality;

namespace TwoLayerChainSim.Model.Schemes.Learning;

/// <summary>The decisions of local committees with this many devices, and malicious ones among them.</summary>
/// <param name="Stalled">The votes that decided no block.</param>
internal readonly record struct LocalVotes(int Voters, int Attackers, int Count, int Captured, int? Stalled = null);

/// <summary>The decisions whose first leader was replaced, with the range of their first timeouts.</summary>
/// <param name="IsRepeated">True if a chain had to replace the same member more than once.</param>
/// <param name="MostInARow">The most view changes of one decision.</param>
internal sealed record LeaderChanges(double ShortestSeconds, double LongestSeconds, bool IsRepeated, int MostInARow = 0)
{
    /// <summary>The layers of the chains that changed their leader.</summary>
    public ChainLayers Layers { get; init; }

    /// <summary>Returns the summary of some changes; null if there are none.</summary>
    public static LeaderChanges? Combine(params IEnumerable<LeaderChanges?> changes)
    {
        LeaderChanges[] all = [.. changes.OfType<LeaderChanges>()];
        return all is [] ? null : new(
            all.Min(one => one.ShortestSeconds), all.Max(one => one.LongestSeconds), all.Any(one => one.IsRepeated),
            all.Max(change => change.MostInARow))
        {
            Layers = all.Aggregate(default(ChainLayers), (layers, change) => layers | change.Layers),
        };
    }
}

/// <summary>A decision that a committee gave up although none of its members or links was faulty.</summary>
/// <param name="Seconds">The timeout of its first leader.</param>
internal sealed record ShortTimeout(bool IsLocal, double Seconds)
{
    /// <summary>The longest episode of the run, which includes the traffic behind which the votes waited.</summary>
    public double LongestEpisodeSeconds { get; init; }
}

/// <summary>The settings that limit how long a committee waits for a decision.</summary>
internal enum WaitLimit
{
    Patience,
    Views,
}

/// <summary>A learning task that counts the attacks and defences of its run.</summary>
internal interface ICountsActivity
{
    ActivityCounter Activity { get; }
}

/// <summary>
/// The attacks and defences that acted in one run, as opposed to those that the scenario configured. Counting never
/// changes the run. Several threads may add at once; read the counts after the run has ended.
/// </summary>
internal sealed class ActivityCounter
{
    private readonly Lock _gate = new();
    private readonly HashSet<int> _attackers = [];
    private readonly HashSet<int> _labelTamperers = [];
    private readonly HashSet<int> _updateFalsifiers = [];
    private readonly HashSet<QualityCheck> _checks = [];
    private readonly SortedDictionary<(int Voters, int Attackers), LocalVotes> _votes = [];
    private int _forgedMeans;

    public int ForgedMeans => _forgedMeans;

    public LeaderChanges? LeaderChanges { get; private set; }

    /// <summary>The first such decision of a global chain, or else of a local one; null for none.</summary>
    public ShortTimeout? ShortTimeout { get; private set; }

    /// <summary>The first limit at which a chain of sites gave up under tolerated faults; null for none.</summary>
    public WaitLimit? ReachedLimit { get; private set; }

    /// <summary>The verdicts on honest updates. Only the simulation's own thread may add to them.</summary>
    public RejectionTally Rejections { get; } = new();

    public IEnumerable<LocalVotes> Votes => _votes.Values;

    /// <summary>
    /// Malicious devices that attacked in some episode, rather than behaving honestly to gain reputation.
    /// </summary>
    public IReadOnlySet<int> Attackers => _attackers;

    /// <summary>Devices with at least one changed label among the samples that were trained on.</summary>
    public IReadOnlySet<int> LabelTamperers => _labelTamperers;

    /// <summary>Devices that changed or withheld an update after training.</summary>
    public IReadOnlySet<int> UpdateFalsifiers => _updateFalsifiers;

    /// <summary>The update checks that validated at least one update.</summary>
    public IReadOnlySet<QualityCheck> Checks => _checks;

    /// <summary>
    /// The largest number of MEC nodes that malfunctioned in one episode. An episode counts only if the scheme used
    /// such a node in it, for example to forward an update or to publish a model.
    /// </summary>
    public int MalfunctioningNodes { get; private set; }

    /// <summary>The number of global models that the aggregation rule computed from trained updates.</summary>
    public int Aggregations { get; private set; }

    /// <summary>True if a user's aggregation rule has said which updates it dropped.</summary>
    public bool NamesDropped { get; set; }

    /// <summary>True if a user's rule has had a model scored.</summary>
    public bool HasRuleScored { get; set; }

    /// <summary>True if privacy noise was added to a gradient or an update.</summary>
    public bool HasAddedNoise { get; set; }

    public void AddAttacker(int device) => Add(_attackers, device);

    public void AddLabelTamperer(int device) => Add(_labelTamperers, device);

    /// <summary>
    /// Counts a device as tampering if a label of the samples that are trained on is not the true one.
    /// </summary>
    public void CountTampering(int device, TrainingShard shard)
    {
        if (!shard.HasTrueLabels)
        {
            AddLabelTamperer(device);
        }
    }

    public void AddUpdateFalsifier(int device) => Add(_updateFalsifiers, device);

    /// <summary>Records that an update check was applied, unless it is <c>None</c> or there were no updates.</summary>
    public void AddCheck(QualityCheck check, int updates)
    {
        if (check != QualityCheck.None && updates > 0)
        {
            Add(_checks, check);
        }
    }

    /// <summary>Records that the scheme used a malfunctioning MEC node.</summary>
    /// <param name="nodesInEpisode">The number of MEC nodes that malfunction in that episode.</param>
    public void AddMalfunction(int nodesInEpisode)
    {
        lock (_gate)
        {
            MalfunctioningNodes = Math.Max(MalfunctioningNodes, nodesInEpisode);
        }
    }

    public void AddForgedMeans(int count) => Interlocked.Add(ref _forgedMeans, count);

    public void AddVote(int voters, int attackers, bool isCaptured, bool isStalled)
    {
        lock (_gate)
        {
            var (_, _, count, captured, stalled) = _votes.GetValueOrDefault((voters, attackers));
            _votes[(voters, attackers)] = new(
                voters, attackers, count + 1, captured + (isCaptured ? 1 : 0), (stalled ?? 0) + (isStalled ? 1 : 0));
        }
    }

    public void AddLeaderChange(LeaderChanges change)
    {
        lock (_gate)
        {
            LeaderChanges = LeaderChanges.Combine(LeaderChanges, change);
        }
    }

    public void AddShortTimeout(ShortTimeout timeout)
    {
        lock (_gate)
        {
            ShortTimeout = ShortTimeout is { IsLocal: false } ? ShortTimeout : timeout;
        }
    }

    public void AddReachedLimit(WaitLimit limit)
    {
        lock (_gate)
        {
            ReachedLimit ??= limit;
        }
    }

    public void AddAggregation()
    {
        lock (_gate)
        {
            Aggregations++;
        }
    }

    private void Add<T>(HashSet<T> set, T item)
    {
        lock (_gate)
        {
            set.Add(item);
        }
    }
}
