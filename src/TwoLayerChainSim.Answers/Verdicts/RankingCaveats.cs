using TwoLayerChainSim.Answers.Findings;
using TwoLayerChainSim.Answers.Findings.Caveats;
using TwoLayerChainSim.Engine.Numerics;
using TwoLayerChainSim.Scenarios;
using TwoLayerChainSim.Scenarios.Settings;
using TwoLayerChainSim.Studies.Grids;
using TwoLayerChainSim.Studies.Results;
using TwoLayerChainSim.Studies.Running;
using TwoLayerChainSim.Studies.Statistics;
using TwoLayerChainSim.Studies.Storage;

namespace TwoLayerChainSim.Answers.Verdicts;

/// <summary>What could make a ranking by delay wrong or unfair.</summary>
internal static class RankingCaveats
{
    /// <summary>The share of a rival's updates below which a design does less work.</summary>
    public const double MinUpdateShare = 0.75;

    /// <summary>Lists the caveats of all points, the last point first.</summary>
    public static IEnumerable<StudyFinding> List(GridDecision delays)
    {
        IEnumerable<StudyFinding> Find(CaveatKind kind, Func<RankedPoint, Func<string, string>, string> describe)
        {
            var texts = delays.Points.GroupBy(ranked => describe(ranked, id => delays.Name(ranked.Point, id)))
                .Where(same => same.Key.Length > 0).Reverse();
            return Caveat.From(kind, texts.Select(same => same.Count() == delays.Points.Length
                ? same.Key
                : GridWords.Place(same.Key, delays.Grid.Locate(same.Select(ranked => ranked.Point)))));
        }

        return
        [
            .. Find(CaveatKind.LessWork, DescribeLessWork).Take(1), // Its numbers differ at each point.
            .. Find(CaveatKind.UnequalTrust, DescribeUnequalTrust),
            .. Find(CaveatKind.UnequalChecks, (ranked, name) => DescribeUnequalServer(name, ranked.Point)),
            .. Find(CaveatKind.AssumedPort, (ranked, name) => DescribePort(ranked.Point, ranked.Ranking, name)),
        ];
    }

    /// <summary>Says if a robust blockchain is set only against servers with other settings; else empty.</summary>
    public static string DescribeUnequalServer(Func<string, string> name, params IEnumerable<PointResult> points) => (
        from point in points
        let pair = ServerPairing.FindUnequal(point)
        where pair is not null
        select $"Not like for like: {DescribeDifference(pair, point, name)}").FirstOrDefault(string.Empty);

    /// <summary>Says if the lead rests on the assumed rate of a port; otherwise empty.</summary>
    /// <param name="place">A phrase such as " with 100 sites".</param>
    public static string DescribePort(
        PointResult point, Ranking ranking, Func<string, string> name, string place = "") =>
        PortDependence.Find(point, ranking) is { } port
            ? $"{name(port.Winner)}'s lead{place} needs {NameGuess(port)}; set yours with --backhaul."
            : string.Empty;

    public static string NameGuess(PortDependence port) => $"our guess of one {port.Rate} port per site";

    /// <summary>Returns a caveat if a server and a blockchain are too close to rank at any point of a study.</summary>
    public static IEnumerable<StudyFinding> ListTransferError(
        IEnumerable<PlannedRun> runs, IEnumerable<ReplicationResult> results, PointStatuses statuses, Legend legend)
    {
        var finished = results.Where(result => result.IsFinished).ToLookup(result => result.Run);
        IEnumerable<MetricRow> ListRows(PlannedRun run) =>
            from measurement in finished[run.Key].SelectMany(result => result.Measurements)
            where measurement.Metric == Metrics.Delay || measurement.Metric == DelayStage.Exchange.Metric
            select new MetricRow(run.Key, measurement);

        var points =
            from run in runs
            where run.Trials is null && run.ControlSuffix.Length == 0 && TransferError.HasFlows(run.Scenario.Settings)
            group run by string.Join(", ", run.Key.Swept) into point
            where point.DistinctBy(run => run.Scenario.Settings.HasServer).Count() > 1
            select new PointResult(point, [.. statuses.Mark(point.SelectMany(ListRows))]);

        // The grid names no blockchains, so that a server competes. A table invites that comparison.
        var all = new GridDecision(new ResultGrid(run => run.Design) { Points = [.. points] }, Metrics.Delay).Points;
        RankedPoint[] close = [.. all.Where(ranked => ranked.Outcome == RankOutcome.TooClose)];
        if (close.Length == 0)
        {
            return [];
        }

        var (first, ranking, _, leaders, _) = close[0];
        var rival = leaders.First(other => ranking.IsWithinModelError(leaders[0].Id, other.Id));
        var hasSeveralSizes = all.DistinctBy(ranked => ranked.Point.Settings.World.DeviceCount).Count() > 1;
        var some = hasSeveralSizes ? $" at some sizes, such as {first.DescribeSize()}" : " where they are closest";
        return Caveat.From(
            CaveatKind.TransferError,
            $"With real TCP, either {legend.Label(leaders[0].Id)} or {legend.Label(rival.Id)} may be faster"
                + $"{(close.Length < all.Length ? some : "")}: our time between sites can be off by "
                + $"{EstimateText.Percent(TransferError.Share)}.");
    }

    private static string DescribeLessWork(RankedPoint ranked, Func<string, string> name)
    {
        var rivals = ranked.Ranking.Contenders;
        double[] updates = [.. rivals.Select(rival => ranked.Point.FindMean(rival.Id, Metrics.Aggregated) ?? 0)];
        if (updates.Length < 2 || updates[0] >= MinUpdateShare * updates[1])
        {
            return string.Empty;
        }

        var own = Phrases.Count([Rounding.Nearest(updates[0])], "update");
        return $"{name(rivals[0].Id)} aggregates only {own} instead of {updates[1]:0}.";
    }

    private static string DescribeUnequalTrust(RankedPoint ranked, Func<string, string> name) => ranked.Leaders
        .Select(leader => DescribeTrust(leader.Id, ranked, name)).FirstOrDefault(text => text.Length > 0, string.Empty);

    private static string DescribeTrust(string best, RankedPoint ranked, Func<string, string> name)
    {
        var point = ranked.Point;
        var settings = point.GetSettings(best);
        string? FindSafer(Func<ScenarioSettings, bool> isSafer) =>
            ranked.Ranking.Contenders.FirstOrDefault(design => isSafer(point.GetSettings(design.Id)))?.Id;

        if (settings.SurvivesBadSite == false && FindSafer(rival => rival.SurvivesBadSite == true) is { } robust)
        {
            return settings.TrustsOnlyServer
                ? $"{name(best)} must trust the server's own site. No single site can ruin {name(robust)}."
                : $"One compromised site can ruin the model of {name(best)}, but not that of {name(robust)}.";
        }

        var chain = FindSafer(rival => rival.Trust is { IncludesSingleNode: false });
        if (chain is null || settings.Trust is not { IncludesSingleNode: true } trust)
        {
            return string.Empty;
        }

        var ofChain = point.GetSettings(chain);
        var exception = ofChain.SurvivesBadSite == false ? ", but every site for its model" : string.Empty;
        return $"{name(best)} must trust {trust.Parties}. "
            + $"{name(chain)} trusts {ofChain.Trust!.Parties} for its ledger{exception}.";
    }

    private static string DescribeDifference(ServerPairing pair, PointResult point, Func<string, string> name)
    {
        var (chain, server) = (name(pair.Chain), name(pair.Server));
        if (!point.GetSettings(pair.Server).World.Aggregation.AtEdge)
        {
            return $"{server} lacks protections of {chain} that change its delay, traffic and accuracy. The design "
                + $"{BuiltInVariants.CentralRobustId} has them.";
        }

        bool IsUsedByBoth(string key) =>
            point.GetScenario(pair.Chain).Uses(key) && point.GetScenario(pair.Server).Uses(key);
        var keys = pair.OtherKeys.Select(key => IsUsedByBoth(key) ? key : $"their use of {key}");
        var differences = pair.HasOtherCheck ? keys.Prepend("their update checks") : keys;
        return $"{chain} and {server} differ in {Phrases.JoinFirst(differences)}. Give both the same.";
    }
}
