namespace TwoLayerChainSim.Model.Schemes;

/// <summary>What all chains of a run did with their background transactions. The journal stores it.</summary>
/// <param name="Offered">The arrivals per second.</param>
/// <param name="Committed">The commits per second. A relayed transaction counts once.</param>
/// <param name="LatencySeconds">The mean time from arrival to the last storage; null under overload.</param>
internal sealed record TransactionReport(
    double Offered, double Committed, double? LatencySeconds, bool IsOverloaded, bool HasDropped)
{
    /// <summary>Under overload, the load at which the slowest chain would just keep up; otherwise null.</summary>
    public double? Capacity { get; init; }
}

/// <summary>The measurement of single background transactions over all chains, and its length.</summary>
internal sealed class TransactionMeter(Simulator simulator, WorldOptions options, SharedNodes nodes)
{
    private const double MinSeconds = 4;

    /// <summary>The batch times, and the gaps between arrivals, that a measurement lasts at least.</summary>
    private const int MinIntervals = 20;

    private const double WarmUpShare = 0.2;
    private const double MinPace = 0.95;

    /// <summary>The factor by which a measurement grows while a chain lags, since its queue may yet settle.</summary>
    private const int LaggingFactor = 4;

    private readonly double _lengthSeconds = ComputeLengthSeconds(options);
    private readonly List<ChainPace> _paces = [];
    private double _endSeconds = double.PositiveInfinity;
    private TransactionCounts _counted;
    private bool _hasDropped;

    /// <summary>True if episodes repeat until the measurement is complete.</summary>
    public bool ExtendsRun { get; set; } = options.Transactions.Total > 0;

    public bool NeedsMoreTime => ExtendsRun
        && (NowSeconds < _lengthSeconds || (IsLagging && !IsSaturated && !HasWaitedForPace(NowSeconds)));

    public bool HaveArrivalsEnded => NowSeconds >= _endSeconds;

    /// <summary>The arrivals per second at all chains together.</summary>
    public double Offered =>
        options.Transactions.Total > 0 ? options.Transactions.Total : options.Transactions.Rate * nodes.Chains.Count;

    /// <summary>The <see cref="CheckingBound"/> of all chains; infinite if there is none.</summary>
    public double Bound => nodes.Chains
        .Select(chain =>
            CheckingBound.Compute(options, chain.Protocol, nodes.Chains.Count, nodes.MostChainsOf(chain.Nodes)))
        .DefaultIfEmpty(double.PositiveInfinity).Min();

    private double NowSeconds => ToSeconds(simulator.Now);

    private double WarmUpSeconds => ExtendsRun ? WarmUpShare * _lengthSeconds : 0;

    private bool IsLagging => _paces.Any(chain => chain.Pace < MinPace);

    private bool IsSaturated => _hasDropped || Offered >= Bound;

    /// <summary>Returns the shortest measurement.</summary>
    public static double ComputeLengthSeconds(WorldOptions options)
    {
        // Unlike a total, transactions.rate has no lower limit that would bound its gaps.
        var gap = options.Transactions.Total > 0 ? 1 / options.Transactions.GetRatePerChain(options.Shards) : 0;
        return Math.Max(MinSeconds, MinIntervals * Math.Max(gap, options.Gmuc.BatchTime.TotalSeconds));
    }

    public ChainPace AddChain()
    {
        _paces.Add(new ChainPace());
        return _paces[^1];
    }

    /// <summary>Counts a block that has just been stored.</summary>
    public void CountBlock(ChainPace chain, SimTime oldestQueuedAt, int transactions)
    {
        if (NowSeconds >= WarmUpSeconds && !HaveArrivalsEnded)
        {
            chain.AddBlock(oldestQueuedAt, simulator.Now, transactions);
        }
    }

    /// <summary>Counts a transaction that its last shard has just stored.</summary>
    public void CountCommit(SimTime arrivedAt)
    {
        if (ToSeconds(arrivedAt) >= WarmUpSeconds)
        {
            _counted = _counted.Add(TransactionCounts.CountCommit((simulator.Now - arrivedAt).TotalSeconds));
        }
    }

    public void CountDrop() => _hasDropped = true;

    /// <summary>Ends the arrivals once all tasks have finished. The queues then drain.</summary>
    public void EndArrivals() => _endSeconds = ExtendsRun ? Math.Max(NowSeconds, _lengthSeconds) : NowSeconds;

    /// <summary>Returns the result after the queues have drained; null if the design has no such chain.</summary>
    public TransactionReport? CreateReport()
    {
        if (_paces.Count == 0 || _endSeconds == 0)
        {
            return null;
        }

        if (IsSaturated || (IsLagging && HasWaitedForPace(_endSeconds)))
        {
            var rate = ToTransactions(_paces.Sum(chain => chain.Rate));
            return new(Offered, rate, LatencySeconds: null, IsOverloaded: true, _hasDropped)
            {
                Capacity = ToTransactions(_paces.Count * _paces.Min(chain => chain.Rate)),
            };
        }

        var committed = _counted.Committed / (_endSeconds - WarmUpSeconds);
        double? latency = _counted.Committed > 0 ? _counted.TotalLatencySeconds / _counted.Committed : null;
        return new(Offered, committed, latency, IsOverloaded: false, HasDropped: false);
    }

    private static double ToSeconds(SimTime time) => (time - SimTime.Zero).TotalSeconds;

    /// <summary>Converts a rate of stored entries, among which a relayed transaction appears twice.</summary>
    private double ToTransactions(double entriesPerSecond) =>
        Math.Min(Bound, entriesPerSecond / (1 + options.Transactions.GetCrossShare(options.Shards)));

    private bool HasWaitedForPace(double seconds) => seconds >= LaggingFactor * _lengthSeconds;
}
