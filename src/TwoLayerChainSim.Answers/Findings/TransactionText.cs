using TwoLayerChainSim.Answers.Findings.Caveats;
using TwoLayerChainSim.Model.Schemes.World.Transactions;
using TwoLayerChainSim.Scenarios;
using TwoLayerChainSim.Scenarios.Options;
using TwoLayerChainSim.Studies.Statistics;

namespace TwoLayerChainSim.Answers.Findings;

/// <summary>The sentences on single background transactions: their outcome, and what it rests on.</summary>
internal static class TransactionText
{
    /// <summary>The id of the assumptions. An answer that has them describes the outcome itself.</summary>
    public const string Id = "transactions";

    public const string Overloaded = "overloaded";

    /// <summary>The relative error of a latency from which an answer states it.</summary>
    private const double LatencyTolerance = 0.15;

    /// <summary>Lists the findings for an answer whose subject is not the load.</summary>
    public static IEnumerable<StudyFinding> List(ImmutableArray<ObservedPoint> points) =>
    [
        .. Caveat.From(CaveatKind.OverloadedChain, DescribeOverload(points)),
        .. ListAssumptions(points.Select(point => point.Run.Scenario)),
    ];

    /// <summary>Says what a total load assumes; nothing if no scenario has one.</summary>
    public static IEnumerable<StudyFinding> ListAssumptions(IEnumerable<ResolvedScenario> scenarios)
    {
        ResolvedScenario[] loaded = [.. scenarios.Where(scenario => scenario.Settings.World.Transactions.Total > 0)];
        if (loaded.Length == 0)
        {
            return [];
        }

        WorldOptions[] worlds = [.. loaded.Select(scenario => scenario.Settings.World)];
        var costs = worlds.Select(world => 1e3 * CheckingBound.GetSecondsPerCheck(world));
        var cost = $"{Phrases.FormatRange(costs, "0.####")} ms";
        var source = cost == LoadAssumptions.FabricCost ? "Fabric's peak; calibrate fits your " : string.Empty;
        var blocks = Phrases.FindCommon(worlds.Select(DescribeBlocks));
        var size = Phrases.FormatRange(worlds.Select(world => world.Transactions.SizeBits / 8.0), "0.#");
        var text = $"Checking a transaction of {size} B takes {cost} ({source}{LoadAssumptions.CostKey}).{blocks}"
            + DescribeRelays(worlds) + DescribeIdleWorkers(loaded);
        var brief = $"Checking a transaction takes {cost}.{DescribeBusiestShard(worlds)}";
        var hasFaults = worlds.Any(world => world.Faults.Faults.Any(fault => !fault.IsNothing));
        var warmUp = hasFaults ? " Times are measured after the last start or end of a fault." : string.Empty;
        return [new(Id, Importance.Setup, text + warmUp) { Brief = brief }];
    }

    /// <summary>Gives the rate and the latency of a total load that some runs carried; otherwise empty.</summary>
    public static string DescribeCarried(WorldOptions world, IEnumerable<TransactionReport?> runs)
    {
        TransactionReport[] reports = [.. runs.OfType<TransactionReport>()];
        if (world.Transactions.Total == 0 || reports.Any(run => run.IsOverloaded)
            || reports.Average(run => run.LatencySeconds) is not { } latency)
        {
            return string.Empty;
        }

        return $"All {FormatRate(world.Transactions.Total)} transactions/s are committed, after "
            + $"{FormatSeconds(latency)} on average."
            + (reports.Any(run => run.HasDropped) ? " Some were dropped before the chain settled." : string.Empty)
            + $" {DescribeUncertainty([reports])}".TrimEnd();
    }

    /// <summary>Says why a much longer run may give another result; empty if it would not.</summary>
    /// <param name="points">The replications of each point.</param>
    public static string DescribeUncertainty(IReadOnlyList<TransactionReport[]> points)
    {
        TransactionReport[] all = [.. points.SelectMany(runs => runs)];
        return $"{DescribeTemporaryFault(all)} {DescribeLatencyError(points)}".Trim();
    }

    private static string DescribeTemporaryFault(TransactionReport[] runs)
    {
        TransactionReport[] during = [.. runs.Where(run => run.IsDuringTemporaryFault)];
        if (during.Length == 0)
        {
            return string.Empty;
        }

        if (during.Length == runs.Length)
        {
            return "The load was measured during a fault that ends later; remove it to see the time after it.";
        }

        var loads = string.Join(" and ", during.Select(run => FormatRate(run.Offered)).Distinct());
        return $"Runs at {loads} transactions/s ended during a fault, but other runs outlasted it. "
            + "To compare them, remove the fault or its end.";
    }

    private static string DescribeLatencyError(IReadOnlyList<TransactionReport[]> points)
    {
        if (points.SelectMany(runs => runs).Any(run => run.HasDriftingLatency))
        {
            return "Behind full links, the latency of several shards drifts, and can be lower in a much longer run.";
        }

        var margin = points.Select(ComputeRelativeMargin).DefaultIfEmpty().Max();
        return margin > LatencyTolerance
            ? FormattableString.Invariant(
                $"Rare long waits leave the latency uncertain by {100 * margin:0} %; add --replications.")
            : string.Empty;
    }

    public static string DescribeBottleneck(ObservedPoint point) =>
        LoadLimitText.Describe(point.Run.Scenario, point.Counts.Select(run => run.Transactions));

    public static string FormatRate(double perSecond) =>
        perSecond.ToString(perSecond < 100 ? "0.#" : "N0", CultureInfo.InvariantCulture);

    public static string FormatSeconds(double seconds) => $"{EstimateText.Significant(seconds, digits: 2)} s";

    /// <summary>Returns two standard errors of the mean latency of independent runs, as a share of it.</summary>
    private static double ComputeRelativeMargin(TransactionReport[] runs)
    {
        var variance = runs.Sum(run => Math.Pow(run.LatencyErrorSeconds ?? 0, 2));
        return variance > 0 ? 2 * Math.Sqrt(variance) / runs.Sum(run => run.LatencySeconds ?? 0) : 0;
    }

    private static string DescribeOverload(ImmutableArray<ObservedPoint> points)
    {
        (ObservedPoint Point, TransactionReport Report)[] overloaded =
        [
            .. from point in points
               where point.Status != DesignStatus.Stopped
               from report in point.Counts.Select(run => run.Transactions).OfType<TransactionReport>()
               where report.IsOverloaded
               select (point, report),
        ];
        if (overloaded.Length == 0)
        {
            return string.Empty;
        }

        var (worst, load) = overloaded.MinBy(run => run.Report.Committed / run.Report.Offered);
        var count = overloaded.DistinctBy(run => run.Point.Run.Key.Point).Count();
        var opening = points.Length == 1
            ? $"{worst.Label} is overloaded: it"
            : $"Overloaded: {count} of {points.Length} deployments. At worst, {worst.Label}";
        var effect = load.HasDropped
            ? " and drops the rest. Episodes wait behind a full queue"
            : ", so its queue grows and later episodes take longer";
        var rates = $"{FormatRate(load.Committed)} of {FormatRate(load.Offered)} transactions/s";
        return $"{opening} commits {rates}{effect}. {DescribeBottleneck(worst)}".TrimEnd();
    }

    private static string DescribeBlocks(WorldOptions world)
    {
        var limit = LoadLimitText.IsLimitedByBytes(world)
            ? $"{ReadableUnit.Format(world.Gmuc.BlockLimitBits / 8.0, "B")} (gmuc.block-limit)"
            : FormatRate(world.Gmuc.BatchCount);
        var arrivals = world.Transactions.Arrivals == TransactionArrivals.Even ? "evenly" : "at random";
        var time = FormattableString.Invariant($"{world.Gmuc.BatchTime.TotalSeconds:0.###} s");
        var pause = world.Chain.HasBlockPeriod ? ", but not within the block period" : string.Empty;
        return $" They arrive {arrivals}; blocks close at {limit} or after {time}{pause}.";
    }

    private static string DescribeRelays(WorldOptions[] worlds)
    {
        var sharded = worlds.Where(world => world.Shards > 1);
        double[] percentages = [.. sharded.Select(world => 100 * world.Transactions.GetCrossShare(world.Shards))];
        if (percentages.Length == 0)
        {
            return string.Empty;
        }

        var crossing = $"{Phrases.FormatRange(percentages, "0")} % cross shards ({LoadAssumptions.CrossShardKey})";
        var busiest = DescribeBusiestShard(worlds);
        return busiest.Length == 0 ? $" Shards get equal loads, and {crossing}." : $" About {crossing}.{busiest}";
    }

    /// <summary>Says how uneven a load is; empty for an even one.</summary>
    private static string DescribeBusiestShard(WorldOptions[] worlds)
    {
        WorldOptions[] uneven = [.. worlds.Where(world => world.Transactions.IsUneven(world.Shards))];
        if (uneven.Length == 0)
        {
            return string.Empty;
        }

        var peaks = uneven.Select(world => world.Transactions.GetPeakWeight(world.Shards));
        double[] limitedPercentages =
        [
            .. from world in uneven
               let share = world.Transactions.GetCrossShare(world.Shards)
               where share < world.Transactions.CrossShard
               select 100 * share,
        ];
        var limit = limitedPercentages.Length > 0
            ? $", so only {Phrases.FormatRange(limitedPercentages, "0")} % can cross shards"
            : string.Empty;
        return $" The busiest shard has {Phrases.FormatRange(peaks, "0.##")} times the mean load{limit}.";
    }

    private static string DescribeIdleWorkers(ResolvedScenario[] scenarios) =>
        scenarios.Any(scenario => scenario is { Settings.World.Chain.Workers: > 1, RotatesLeaders: true })
            ? " Further workers add nothing while leaders take turns (consensus.leader)."
            : string.Empty;
}
