namespace TwoLayerChainSim.Model.Schemes.World.Transactions;

/// <summary>The measurement of single background transactions over all chains, and its length.</summary>
internal sealed class TransactionMeter(Simulator simulator, WorldOptions options, SharedNodes nodes)
{
    private const double MinSeconds = 4;

    /// <summary>The batch times, block periods and gaps between arrivals that a measurement lasts at least.</summary>
    private const int MinIntervals = 20;

    /// <summary>The blocks of each chain from which a rate is measured.</summary>
    private const int MinBlocks = 12;

    /// <summary>The episodes and the blocks of each chain after which a less precise result is accepted.</summary>
    private const int ManyEpisodes = 16, ManyBlocks = 1000;

    /// <summary>The blocks of each chain after which a result with rare bursts is accepted too.</summary>
    private const int BlocksForBursts = 5000;

    /// <summary>The latency, in batch times, from which transactions also queue elsewhere than for a block.</summary>
    private const int QueueingLatency = 2;

    /// <summary>The episodes and the blocks of each chain in which a growth would have slowed down.</summary>
    private const int GrowthEpisodes = 4, GrowthBlocks = 300;

    /// <summary>The multiple of the shortest measurement from which a growing backlog means overload.</summary>
    private const int GrowthFactor = 2;

    /// <summary>The deficit from which a short period shows growth. A stable backlog can swing by less.</summary>
    private const double ClearDeficit = 0.05;

    /// <summary>The episodes that are shorter after a burst, because its dropped arrivals leave a gap.</summary>
    private const int EpisodesAfterBurst = 2;

    private const double FullLinkUtilisation = 0.95;

    private readonly double _lengthSeconds = ComputeLengthSeconds(options);
    private readonly List<(ISharedChain Chain, Func<ChainCounters> Read)> _chains = [];
    private double _endSeconds = double.PositiveInfinity;
    private long _arrivals;
    private TransactionCounts _confirmed;

    /// <summary>True if episodes repeat until the measurement is complete.</summary>
    public bool ExtendsRun { get; set; } = options.Transactions.Total > 0;

    /// <summary>The episodes that the measurement leaves out. It is less than those that have ended.</summary>
    public int WarmUpEpisodes { get; private set; }

    /// <summary>The last episode that the growth of a queue's limit has disturbed, or else the first.</summary>
    public int MinWarmUpEpisodes { get; private set; } = 1;

    /// <summary>True unless the episodes so far show a steady state or an overload.</summary>
    public bool NeedsMoreTime { get; private set; }

    /// <summary>Returns the utilisation of the busiest link or port that a chain uses, and any name.</summary>
    public Func<ISharedChain, (double Utilisation, string? Name)> FindBusiestLink { get; set; } = _ => (0, null);

    /// <summary>True if the waiting transactions of a finished measurement need not be decided.</summary>
    public bool AbandonsQueues { get; private set; }

    /// <inheritdoc cref="TransactionReport.IsDuringTemporaryFault"/>
    public bool HasEndedDuringFault { get; set; }

    public bool IsOverloadedSoFar => _chains.Count > 0 && IsOverloaded(Measured);

    public bool HaveArrivalsEnded => NowSeconds >= _endSeconds;

    /// <summary>The arrivals per second at all chains together.</summary>
    public double Offered =>
        options.Transactions.Total > 0 ? options.Transactions.Total : options.Transactions.Rate * nodes.Chains.Count;

    /// <summary>The <see cref="CheckingBound"/> of all chains; infinite if there is none.</summary>
    public double Bound => nodes.Chains
        .Select(chain =>
            CheckingBound.Compute(options, chain.Protocol, nodes.Chains.Count, nodes.MostChainsOf(chain.Nodes)))
        .DefaultIfEmpty(double.PositiveInfinity).Min();

    private bool IsUneven => options.Transactions.IsUneven(options.Shards);

    private double NowSeconds => simulator.Now.TotalSeconds;

    private List<LoadCheckpoint> Checkpoints =>
        field ??= [new(Seconds: 0, Arrivals: 0, Confirmed: default, [.. _chains.Select(_ => new ChainCounters())])];

    private LoadPeriod Measured => new(Checkpoints, WarmUpEpisodes, Checkpoints.Count - 1);

    /// <summary>Returns the shortest measurement.</summary>
    public static double ComputeLengthSeconds(WorldOptions options)
    {
        // Unlike a total, transactions.rate has no lower limit that would bound its gaps.
        var gap = options.Transactions.Total > 0 ? 1 / options.Transactions.GetRatePerChain(options.Shards) : 0;
        return Math.Max(MinSeconds, MinIntervals * Math.Max(gap, options.GatheringTime.TotalSeconds));
    }

    public void AddChain(ISharedChain chain, Func<ChainCounters> read) => _chains.Add((chain, read));

    public void CountArrival() => _arrivals++;

    /// <summary>Counts a transaction that its last shard has just stored.</summary>
    /// <param name="travel">Its time on the way to the leader of its first shard, before it arrived there.</param>
    public void CountCommit(SimTime arrivedAt, SimDuration travel) =>
        _confirmed = _confirmed.Add(TransactionCounts.CountCommit(simulator.Now - arrivedAt, travel));

    /// <summary>Adds the running episode, whose queue has overflowed, and its aftermath to the warm-up.</summary>
    public void ProlongWarmUp() => MinWarmUpEpisodes = Checkpoints.Count + EpisodesAfterBurst;

    /// <summary>Notes that every task has finished another episode.</summary>
    /// <param name="lastUntypical">The last episode that must belong to the warm-up.</param>
    public void EndEpisode(int lastUntypical)
    {
        AddCheckpoint();
        var episodes = Checkpoints.Count - 1;
        WarmUpEpisodes = Math.Min(episodes - 1, Math.Max(lastUntypical, Math.Max(MinWarmUpEpisodes, episodes / 3)));
        NeedsMoreTime = ExtendsRun && _chains.Count > 0 && (NowSeconds < _lengthSeconds || !IsConclusive(Measured));
    }

    /// <summary>Ends the arrivals once all tasks have finished.</summary>
    public void EndArrivals()
    {
        _endSeconds = ExtendsRun ? Math.Max(NowSeconds, _lengthSeconds) : NowSeconds;
        if (NeedsMoreTime || Checkpoints.Count == 1)
        {
            // The limit on episodes has cut the measurement short.
            simulator.After(SimDuration.FromSeconds(_endSeconds - NowSeconds), AddCheckpoint);
        }
        else
        {
            AbandonsQueues = options.Transactions.Total > 0 && IsOverloaded(Measured);
        }
    }

    /// <summary>Returns the result after the end of the run; null if the design has no such chain.</summary>
    public TransactionReport? CreateReport()
    {
        if (_chains.Count == 0 || Measured is not { Seconds: > 0 } period)
        {
            return null;
        }

        if (!IsOverloaded(period))
        {
            double? latency = double.IsNaN(period.UserLatencySeconds) ? null : period.UserLatencySeconds;
            var hasDropped = Checkpoints[^1].Chains.Any(chain => chain.Entries.Dropped > 0);
            return new(Offered, period.Arrivals / period.Seconds, latency, IsOverloaded: false, hasDropped)
            {
                ClosedBy = period.ClosedBy,
                IsDuringTemporaryFault = HasEndedDuringFault,
                LatencyErrorSeconds = period.EstimateLatencyError(),
                HasDriftingLatency = _chains.Count > 1
                    && _chains.Count(one => FindBusiestLink(one.Chain).Utilisation >= FullLinkUtilisation) > 1,
            };
        }

        var index = FindLimitingChain(period);
        var slowest = period.Chains[index];
        var link = FindBusiestLink(_chains[index].Chain);
        var balancedShare = 1 / (1 + options.Transactions.GetCrossShare(options.Shards));

        // Beside a slow shard, the others reject the transactions for it, so that fewer need two entries.
        var committed = LimitRate(period.Rate * Math.Max(balancedShare, period.ConfirmedShare));
        var capacity = LimitRate(_chains.Count * slowest.Rate * balancedShare / GetWeight(index));
        if (IsUneven && slowest is { IsSaturated: true, Rate: > 0 })
        {
            // Lighter shards commit all of their own, but the load as a whole advances only with the busiest.
            committed = Math.Min(committed, capacity);
        }

        return new(Offered, committed, LatencySeconds: null, IsOverloaded: true, period.HasDropped)
        {
            // A chain with room in its blocks is short of entries, because they wait on the links.
            Capacity = slowest.IsSaturated ? capacity : committed,
            ClosedBy = period.ClosedBy,
            Bottleneck = BottleneckFinder.Find(options, _chains[index].Chain, slowest, link.Utilisation),
            FullLink = link.Utilisation >= BottleneckFinder.BindingUtilisation ? link.Name : null,
        };
    }

    /// <summary>Returns the index of the chain that stores the smallest share of its load.</summary>
    private int FindLimitingChain(LoadPeriod period)
    {
        // A light shard also falls short if a busy one rejects or delays its relays.
        bool HasRoom(ChainPeriod chain) => IsUneven && !chain.IsSaturated;

        return period.Chains.Index().Where(chain => GetWeight(chain.Index) > 0)
            .MinBy(chain => (HasRoom(chain.Item), chain.Item.Rate / GetWeight(chain.Index))).Index;
    }

    private double GetWeight(int chain) => options.Transactions.GetWeight(chain, options.Shards);

    private void AddCheckpoint() =>
        Checkpoints.Add(new(NowSeconds, _arrivals, _confirmed, [.. _chains.Select(chain => chain.Read())]));

    private bool IsOverloaded(LoadPeriod period) =>
        Offered >= Bound || period.SecondHalf.HasDropped || IsGrowing(period);

    private static bool IsLong(LoadPeriod period) =>
        period.Episodes >= ManyEpisodes && period.Chains.All(chain => chain.Blocks >= ManyBlocks);

    /// <remarks>A backlog that drifts can grow slowly for a long time, while that of another shard shrinks.</remarks>
    private bool IsGrowing(LoadPeriod period) => IsLong(period) && !period.MayDrift
        ? period.IsGrowing(LoadPeriod.MinGrowth) || period.IsCreeping || period.HasFullLink
        : period.IsGrowing(ClearDeficit) && period.Seconds >= GrowthFactor * _lengthSeconds;

    private bool IsConclusive(LoadPeriod period)
    {
        var hasEnoughBlocks = period.Chains.Zip(_chains).All(
            chain => chain.First.Blocks >= CountNeededBlocks(chain.Second.Chain));
        if (period.Episodes < 2 || !hasEnoughBlocks || period.HasManyRelaysInTransit)
        {
            return false;
        }

        var blocks = period.Chains.Min(chain => chain.Blocks);
        if (HasRandomTimeouts() && IsOverloaded(period) && !period.HasPreciseRate && blocks < BlocksForBursts)
        {
            return false;
        }

        if (Offered >= Bound || (period.FirstHalf.HasDropped && period.SecondHalf.HasDropped))
        {
            return period.HasSteadyRate || period.Episodes >= ManyEpisodes;
        }

        var isLong = IsLong(period);
        if ((period.Episodes >= GrowthEpisodes && blocks >= GrowthBlocks && IsGrowing(period))
            || (isLong && period.SecondHalf.HasDropped))
        {
            return true;
        }

        var hasEnoughData = (isLong && !period.MayDrift)
            || (period.IsPrecise && !HasRandomQueues(period) && !HasRandomTimeouts());
        return period.HasSettled && hasEnoughData && (period.HasFewBursts || blocks >= BlocksForBursts);
    }

    /// <summary>Random arrivals at a busy chain cause rare long queues, which a short period may miss.</summary>
    private bool HasRandomQueues(LoadPeriod period) => options.Transactions.Arrivals == TransactionArrivals.Poisson
        && (period.Chains.Any(chain => chain.FullBlocks > 0)
            || period.LatencySeconds > QueueingLatency * options.GatheringTime.TotalSeconds);

    /// <summary>Likewise, a short period may miss the timeouts after lost messages or a faulty drawn leader.</summary>
    private bool HasRandomTimeouts() => FaultRecurrence.HasRandomTimeouts(options, nodes);

    /// <summary>A faulty or distant member delays its chain only in its turn, which a measurement must reach.</summary>
    private int CountNeededBlocks(ISharedChain chain) => Math.Max(
        HasRandomTimeouts() ? ManyBlocks : MinBlocks,
        FaultRecurrence.MinRotations * FaultRecurrence.CountTurns(options, chain));

    private double LimitRate(double perSecond) => Math.Min(Math.Min(Offered, Bound), perSecond);
}
