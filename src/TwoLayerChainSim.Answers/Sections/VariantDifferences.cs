using TwoLayerChainSim.Answers.Page;
using TwoLayerChainSim.Answers.Verdicts;
using TwoLayerChainSim.Studies.Grids;
using TwoLayerChainSim.Studies.Results;
using TwoLayerChainSim.Studies.Statistics;
using TwoLayerChainSim.Studies.Tables;

namespace TwoLayerChainSim.Answers.Sections;

/// <summary>The section that gives the paired difference of each user's variant from each of its rivals.</summary>
internal sealed class VariantDifferences(ResultGrid grid, Legend legend, IEnumerable<Metric> metrics)
{
    public ReportContent Build()
    {
        Pair[] pairs = [.. grid.Points.SelectMany(ListPairs)];
        Metric[] shown = [.. metrics.Distinct().Where(metric => pairs.Any(pair => Format(pair, metric) is not null))];
        if (shown.Length == 0)
        {
            return ReportContent.Empty;
        }

        // The sentences quote the last variant in the last deployment, and the table has all.
        var last = pairs[^1];
        var sentences =
            from pair in pairs
            where pair.Point == last.Point && pair.Own == last.Own
            let clauses = shown.Where(metric => Format(pair, metric) is not null)
                .Select(metric => $"{NameWithUnit(metric)} {Format(pair, metric)}")
            where clauses.Any()
            select $"{Name(pair)}{grid.Locate(pair.Point)}: {string.Join(", ", clauses)}.";
        var question = pairs.All(pair => pair.Own.Design == last.Own.Design)
            ? $"How does {legend.Label(last.Own.Design)} differ from each rival?"
            : "How do the variants differ from each rival?";
        var answer = new StudyAnswer(string.Join(' ', sentences.DefaultIfEmpty("The table has the differences.")))
        {
            Table = BuildTable(pairs, shown),
            Explanation =
            [
                "Each difference is taken within the replications, in which the designs meet the same devices. A "
                    + "variant's intervals in one deployment and metric hold together.",
            ],
        };
        return new ReportContent([], answer).AsSection(question);
    }

    private ResultTable BuildTable(Pair[] pairs, Metric[] shown) => ResultTable.Of<Pair>(
        "differences",
        "Paired differences",
        [
            new("Designs", pair => Name(pair)),
            .. grid.Conditions.Select(
                axis => new Column<Pair>(Phrases.Capitalise(axis.Name), pair => axis.GetValue(pair.Point))),
            .. shown.Select(metric => new Column<Pair>(
                Phrases.Capitalise(NameWithUnit(metric)), pair => Format(pair, metric) ?? CurveTable.Missing)),
        ],
        pairs) with
    {
        KeyColumns = 1 + grid.Conditions.Length,
    };

    private IEnumerable<Pair> ListPairs(PointResult point) =>
        from own in point.Designs
        where legend.IsOwn(own.Design)
        orderby legend.Rank(own.Design)
        let rivals = point.Designs.Where(rival => rival != own && !rival.Scenario.Settings.IsBaseline)
            .Where(rival => ListChoices(point, rival).SequenceEqual(ListChoices(point, own))).ToArray()
        from rival in rivals
        select new Pair(point, own, rival, rivals.Length);

    /// <summary>Lists the values of a sweep that tell the runs of one design at a point apart.</summary>
    private IEnumerable<string> ListChoices(PointResult point, PlannedRun run) =>
        point.GetId(run) == run.Design ? [] : grid.Choices.Select(axis => axis.Describe(axis.Format(run)));

    private string Name(Pair pair)
    {
        var choices = string.Join(", ", ListChoices(pair.Point, pair.Own));
        var designs = $"{legend.Label(pair.Own.Design)} minus {legend.Label(pair.Rival.Design)}";
        return choices.Length == 0 ? designs : $"{designs} ({choices})";
    }

    private string NameWithUnit(Metric metric)
    {
        var unit = GridTable.ChooseUnit(metric, grid).Symbol;
        return PlainNames.NameMetric(metric) + (unit == "1" ? "" : $" ({unit})");
    }

    /// <summary>Returns null if a design lacks the metric, or has a cost that its failure makes meaningless.</summary>
    private string? Format(Pair pair, Metric metric)
    {
        DesignResult? Find(PlannedRun run)
        {
            var result = pair.Point.Find(pair.Point.GetId(run), metric);
            var isVoided = result?.Status.HasFailed() == true && MetricRanking.IsVoidedByFailure(metric);
            return isVoided || !pair.Point.CanHave(pair.Point.GetId(run), metric) ? null : result;
        }

        if (Find(pair.Own) is not { } own || Find(pair.Rival) is not { } rival)
        {
            return null;
        }

        var difference = PairedComparison.Compute(own.Values, rival.Values, pair.Comparisons).Difference;
        return EstimateText.FormatDifference(GridTable.ChooseUnit(metric, grid).Convert(difference));
    }

    /// <param name="Comparisons">The number of the variant's rivals at the point.</param>
    private sealed record Pair(PointResult Point, PlannedRun Own, PlannedRun Rival, int Comparisons);
}
