using MathNet.Numerics.Statistics;

namespace TwoLayerChainSim.Model.Schemes.World.Transactions;

/// <summary>The counters of all chains at the end of an episode.</summary>
/// <param name="Confirmed">The transactions that their last shard has stored.</param>
internal sealed record LoadCheckpoint(
    double Seconds, long Arrivals, TransactionCounts Confirmed, ChainCounters[] Chains);

/// <summary>Some whole episodes under a load, and the tests of whether the backlog settles or grows in them.</summary>
/// <remarks>By Little's law, the mean backlog is proportional to the mean latency, which the tests compare.</remarks>
internal sealed class LoadPeriod(List<LoadCheckpoint> checkpoints, int first, int last)
{
    private const int Batches = 4;

    /// <summary>The latencies that a period lasts at least. An overload of 10 % then adds 30 % per half.</summary>
    private const int MinLatencies = 6;

    /// <summary>The relaxation times that a precise period lasts at least.</summary>
    private const int MinRelaxations = 4;

    /// <summary>The episodes in which a backlog behind the exchanges of models has covered its range.</summary>
    private const int CreepEpisodes = 100;

    /// <summary>The relative difference between two halves, and the standard error, of a steady value.</summary>
    private const double Tolerance = 0.04;

    /// <summary>The relative standard error of a precise rate.</summary>
    private const double MaxRateError = 0.02;

    /// <summary>The tolerance of a single chain, whose values vary more.</summary>
    private const double WideTolerance = 0.15;

    /// <summary>The relays on their way to a chain, as a share of the entries that it stores in a period.</summary>
    private const double MaxTransitShare = 0.08;

    /// <summary>The smallest relative growth that is not put down to chance.</summary>
    public const double MinGrowth = 0.01;

    public int Episodes => last - first;

    public double Seconds => checkpoints[last].Seconds - checkpoints[first].Seconds;

    public long Arrivals => checkpoints[last].Arrivals - checkpoints[first].Arrivals;

    /// <summary>The mean time from the first leader's queue until confirmation; NaN if there was none.</summary>
    public double LatencySeconds => Confirmed.MeanLatencySeconds;

    /// <summary>The same with the way to that leader.</summary>
    public double UserLatencySeconds => Confirmed.MeanUserLatencySeconds;

    /// <summary>The share of the stored entries that confirmed a transaction. The others were relayed.</summary>
    public double ConfirmedShare =>
        Confirmed.Committed / Math.Max(1.0, Chains.Sum(chain => chain.Entries.Committed));

    public ChainPeriod[] Chains => field ??=
        [.. checkpoints[first].Chains.Zip(checkpoints[last].Chains, (start, end) => new ChainPeriod(start, end))];

    /// <summary>The stored entries per second on all chains.</summary>
    public double Rate => Chains.Sum(chain => chain.Rate);

    public LoadPeriod FirstHalf => field ??= GetPart(0, parts: 2);

    public LoadPeriod SecondHalf => field ??= GetPart(1, parts: 2);

    /// <summary>The limit that closed the most blocks; null without a block.</summary>
    public BlockClosing? ClosedBy => Chains.Any(chain => chain.Blocks > 0)
        ? Enum.GetValues<BlockClosing>().MaxBy(limit => Chains.Sum(chain => chain.CountBlocks(limit)))
        : null;

    public bool HasDropped => Chains.Any(chain => chain.Entries.Dropped > 0);

    public bool HasSteadyRate => AreClose(FirstHalf.Rate, SecondHalf.Rate, Tolerance);

    /// <summary>True if the rate has a small error by the method of batch means.</summary>
    public bool HasPreciseRate => Episodes >= 2 * Batches
        && ComputeStandardError([.. ListBatches(2 * Batches).Select(batch => batch.Rate)]) <= MaxRateError * Rate;

    /// <summary>True if too many relays wait on the links for the period to show how many get through.</summary>
    public bool HasManyRelaysInTransit =>
        Chains.Any(chain => chain.End.RelaysInTransit > MaxTransitShare * chain.Entries.Committed);

    /// <summary>True if the latency has no trend.</summary>
    public bool HasSettled => Episodes >= Batches && Seconds >= MinLatencies * LatencySeconds && !HasDropped
        && !IsRising && Halves.All(chain => chain.Second.End.Queued == chain.First.Start.Queued || AreClose(
            chain.First.Entries.MeanLatencySeconds, chain.Second.Entries.MeanLatencySeconds, WideTolerance));

    /// <summary>True if the latency has a small error by the method of batch means.</summary>
    public bool IsPrecise => AreClose(FirstHalf.LatencySeconds, SecondHalf.LatencySeconds, Tolerance)
        && HasSmallError(Batches) && Seconds >= MinRelaxations * RelaxationSeconds;

    /// <summary>True if the error is small with twice as many batches, among which a rare burst stands out.</summary>
    public bool HasFewBursts => Episodes < 4 * Batches || HasSmallError(2 * Batches);

    /// <summary>True if the latency rises throughout many episodes, as it does just above the capacity.</summary>
    public bool IsCreeping => Episodes >= CreepEpisodes && IsAscending(ListLatencies(2 * Batches))
        && !AreClose(FirstHalf.LatencySeconds, SecondHalf.LatencySeconds, WideTolerance);

    /// <summary>True if a backlog grows because the blocks alone would fill the links of their leaders.</summary>
    /// <remarks>The episodes then lengthen without bound, so the growth itself soon looks like noise.</remarks>
    public bool HasFullLink => Halves.Any(chain => chain.First.FillsLink && chain.Second.FillsLink);

    /// <summary>True if the backlogs of the shards may not have covered their range yet.</summary>
    /// <remarks>An episode waits only for its slowest shard, so the backlog of another is a slow random walk.</remarks>
    public bool MayDrift => Chains.Length > 1 && Episodes < CreepEpisodes && Seconds < RelaxationSeconds;

    private TransactionCounts Confirmed => checkpoints[last].Confirmed.Subtract(checkpoints[first].Confirmed);

    private IEnumerable<(ChainPeriod First, ChainPeriod Second)> Halves => FirstHalf.Chains.Zip(SecondHalf.Chains);

    /// <summary>The time in which a queue forgets its start: the square of its wait, over the service time.</summary>
    private double RelaxationSeconds => LatencySeconds * LatencySeconds * Chains.Max(chain => chain.Blocks) / Seconds;

    private double[] BatchMeans => field ??= ListLatencies(Batches);

    private bool IsRising => IsAscending(BatchMeans) && !AreClose(BatchMeans[0], BatchMeans[^1], MinGrowth);

    /// <summary>Returns true if the backlog of a chain with full blocks keeps growing, without slowing down.</summary>
    /// <remarks>A period of one episode has no first half, whose values are then NaN.</remarks>
    public bool IsGrowing(double minDeficit) => Halves.Any(chain => chain.Second.IsSaturated
        && chain.Second.Deficit > minDeficit && !(chain.First.Deficit <= minDeficit)
        && !(chain.Second.Deficit < (1 - WideTolerance) * chain.First.Deficit)
        && !(chain.Second.Entries.MeanLatencySeconds < (1 + WideTolerance) * chain.First.Entries.MeanLatencySeconds));

    /// <summary>Returns the standard error of the latency by batch means; null for too short a period.</summary>
    public double? EstimateLatencyError()
    {
        var error = Episodes >= 4 * Batches ? ComputeStandardError(ListLatencies(4 * Batches)) : double.NaN;
        return double.IsFinite(error) ? error : null;
    }

    private static bool IsAscending(double[] values) =>
        values.Zip(values.Skip(1)).All(pair => pair.First < pair.Second);

    private static bool AreClose(double one, double other, double tolerance) =>
        Math.Abs(one - other) <= tolerance * Math.Min(one, other);

    private static double ComputeStandardError(double[] means) => means.StandardDeviation() / Math.Sqrt(means.Length);

    private bool HasSmallError(int batches) =>
        ComputeStandardError(ListLatencies(batches)) <= Tolerance * LatencySeconds;

    private double[] ListLatencies(int batches) => [.. ListBatches(batches).Select(batch => batch.LatencySeconds)];

    private IEnumerable<LoadPeriod> ListBatches(int batches) =>
        Enumerable.Range(0, batches).Select(batch => GetPart(batch, batches));

    private LoadPeriod GetPart(int index, int parts) =>
        new(checkpoints, first + (Episodes * index / parts), first + (Episodes * (index + 1) / parts));
}
