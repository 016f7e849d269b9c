using TwoLayerChainSim.Scenarios;
using TwoLayerChainSim.Studies.Grids;
using TwoLayerChainSim.Studies.Running;
using static TwoLayerChainSim.Answers.Formatting.Phrases;

namespace TwoLayerChainSim.Answers.Findings.Caveats;

/// <summary>The statements on what a command added to the user's scenario or to the published designs.</summary>
internal static class AdditionText
{
    /// <param name="known">The answer's own findings, which are not repeated.</param>
    public static IEnumerable<StudyFinding> List(ImmutableArray<ObservedPoint> points, IEnumerable<StudyFinding> known)
    {
        ObservedPoint[] ListSetBy(string setting, string key) =>
            [.. points.Where(point => point.Run.Scenario[key].Origin == new ValueOrigin(setting))];
        var clauses = new List<string>();
        if (ListSetBy("compare.partition", "learning.partition").Any(point => point.Run.ReportsScores))
        {
            clauses.Add("non-IID data (off with compare.partition=iid)");
        }

        if (ListSetBy("compare.edge", "environment").FirstOrDefault() is { } moved)
        {
            clauses.Add($"{moved.Settings.Environment} (off with compare.edge=feng2022)");
        }

        var added = clauses.Count > 0 ? $"Added: {string.Join("; ", clauses)}." : string.Empty;
        var samples = ListSetBy(SampleShares.Origin, SampleShares.Key).Take(1)
            .Select(point => point.Settings.World.Learning.SamplesPerDevice)
            .Select(count => $"The data suffice for only {count} samples per device.");
        ObservedPoint[] filtered =
            [.. ListSetBy("compare.defence", "aggregation.check").Where(SetupText.HasCommonCheck)];
        var hasMeans = points.Any(point => EdgeAveraging.IsOurDefault(point.Run.Scenario))
            && !known.Any(finding => finding is Caveat { Kind: CaveatKind.NeedsAveraging });
        return
        [
            .. Caveat.From(CaveatKind.Unpublished, DescribeUnpublished(points, filtered, hasMeans)),
            .. StudyFinding.From("added", Importance.Setup, added),
            .. StudyFinding.FromSetting("added", string.Concat(samples)),
        ];
    }

    /// <summary>Says what <c>--as-published</c> would switch off; empty for nothing.</summary>
    /// <param name="filtered">The points with an added update check.</param>
    private static string DescribeUnpublished(
        ImmutableArray<ObservedPoint> points, ObservedPoint[] filtered, bool hasMeans)
    {
        const string Off = "Add --as-published to turn";
        if (filtered.Length == 0)
        {
            return hasMeans ? $"Unlike in the paper, two-layer's sites average their updates. {Off} that off." : "";
        }

        var names = filtered.Select(point => point.Label).Distinct().ToArray();
        var isEverywhere = points.All(point => filtered.Contains(point) || point.Settings.UsesValidationSets);
        var designs = isEverywhere && points.DistinctBy(point => point.Label).Count() > 2
            ? "all designs check"
            : $"{JoinFirst(names)} {(names.Length == 1 ? "checks" : "check")}";
        return hasMeans
            ? $"Unlike in the papers, {designs} updates, and two-layer's sites average theirs. {Off} both off."
            : $"Unlike in the papers, {designs} updates. {Off} that off.";
    }
}
