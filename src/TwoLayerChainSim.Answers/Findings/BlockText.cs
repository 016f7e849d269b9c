using TwoLayerChainSim.Model.Schemes.World.Transactions;
using TwoLayerChainSim.Scenarios;

namespace TwoLayerChainSim.Answers.Findings;

/// <summary>The sentences on when blocks were proposed: the block period, and the limit that closed them.</summary>
internal static class BlockText
{
    private const string PeriodId = "block-period", LimitId = "block-limit";

    /// <summary>The limits by which a user expects blocks to close.</summary>
    private static readonly BlockClosing[] Limits =
        [BlockClosing.BatchTime, BlockClosing.BatchCount, BlockClosing.BlockLimit, BlockClosing.BlockPeriod];

    /// <param name="known">The findings that the answer already has.</param>
    public static IEnumerable<StudyFinding> List(
        ImmutableArray<ObservedPoint> points, IEnumerable<StudyFinding> known) =>
    [
        .. known.Any(finding => finding.Id == PeriodId) ? [] : ListPeriod(points.Select(point => point.Run.Scenario)),
        .. DescribeOtherLimits(points).SelectMany(text => StudyFinding.FromSetting(LimitId, text)),
    ];

    /// <summary>States the block period, and where its time shows; nothing if no chain has one.</summary>
    public static IEnumerable<StudyFinding> ListPeriod(IEnumerable<ResolvedScenario> scenarios)
    {
        double[] seconds =
        [
            .. from scenario in scenarios
               let scheme = SchemeCatalog.Find(scenario.Settings.Scheme)
               where !scheme.Keys.IsDefault && scheme.Reads(ChainOptions.PeriodKey)
               select scenario.Settings.World.Chain.BlockPeriod.TotalSeconds,
        ];
        if (!seconds.Any(period => period > 0))
        {
            return [];
        }

        var text = $"A chain's time includes its wait for a block period of {Phrases.FormatRange(seconds, "0.###")} s.";
        return StudyFinding.FromSetting(PeriodId, text);
    }

    /// <summary>Names each limit that closed the blocks in place of one that the user has set.</summary>
    private static IEnumerable<string> DescribeOtherLimits(ImmutableArray<ObservedPoint> points)
    {
        ObservedPoint[] measured = [.. points.Where(point => FindClosing(point) is not null)];
        var overruled = measured.Where(point => ListIdleLimits(point).Any());
        foreach (var same in overruled.GroupBy(point => FindClosing(point)!.Value))
        {
            var opening = same.Count() == measured.Length
                ? "Most"
                : $"In {same.Count()} of {measured.Length} deployments with a load, most";
            string[] values = [.. same.Select(point => DescribeValue(same.Key, point.Settings.World)).Distinct()];
            var limit = values.Length == 1 ? $"{values[0]} ({GetKey(same.Key)})" : $"by {GetKey(same.Key)}";
            var idle = string.Join(" or ", same.SelectMany(ListIdleLimits).Distinct().Select(GetKey));
            yield return $"{opening} blocks close {limit}, not by {idle}.";
        }
    }

    private static BlockClosing? FindClosing(ObservedPoint point) => point.Counts
        .Select(run => run.Transactions?.ClosedBy).OfType<BlockClosing>()
        .GroupBy(limit => limit).MaxBy(same => same.Count())?.Key;

    /// <summary>Lists the limits that the user has set, but that did not close most blocks.</summary>
    private static IEnumerable<BlockClosing> ListIdleLimits(ObservedPoint point) =>
        from limit in Limits
        where limit != FindClosing(point) && point.Run.Scenario.IsSet(GetKey(limit))
        where limit != BlockClosing.BatchCount || point.Settings.World.Gmuc.BatchCount > 0
        where limit != BlockClosing.BlockPeriod || point.Settings.World.Chain.HasBlockPeriod
        select limit;

    private static string GetKey(BlockClosing limit) => limit switch
    {
        BlockClosing.BatchTime => "gmuc.batch-time",
        BlockClosing.BatchCount => "gmuc.batch-count",
        BlockClosing.BlockLimit => "gmuc.block-limit",
        _ => ChainOptions.PeriodKey,
    };

    private static string DescribeValue(BlockClosing limit, WorldOptions world) => limit switch
    {
        BlockClosing.BatchTime => FormattableString.Invariant($"after {world.Gmuc.BatchTime.TotalSeconds:0.###} s"),
        BlockClosing.BatchCount => $"at {Phrases.Count([world.Gmuc.BatchCount], "transaction")}",
        BlockClosing.BlockLimit => $"at {ReadableUnit.Format(world.Gmuc.BlockLimitBits / 8.0, "B")}",
        _ => "when that period ends",
    };
}
