using TwoLayerChainSim.Experiments.Measurements;
using TwoLayerChainSim.Experiments.Reports.Figures;
using TwoLayerChainSim.Experiments.Scenario;
using TwoLayerChainSim.Experiments.Studies;

namespace TwoLayerChainSim.Experiments.Reports;

/// <summary>The report of the commands <c>compare</c> and <c>run</c>, built from the result tables alone.</summary>
/// <remarks>A what-if run repeats the comparison with one assumption changed, to test the ranking.</remarks>
/// <param name="settings">The <c>compare</c> section of the scenario.</param>
/// <param name="edge">The name of a second environment in which delays are compared; null if there is none.</param>
/// <param name="runs">The planned runs of the command <c>compare</c>; null for other commands.</param>
internal sealed class ComparisonReport(CompareSettings settings, string? edge, IReadOnlyList<PlannedRun>? runs = null)
{
    private readonly Legend _legend = new(settings.Variants);
    private readonly ComparisonCharts _charts = new(settings, edge, runs ?? []);

    /// <summary>Builds the report for schemes without variants, what-if runs or a second environment.</summary>
    public static ReportContent BuildPlain(MetricTable table, IReadOnlyList<SummaryRow> summary) =>
        new ComparisonReport(new CompareSettings(), edge: null).Build(table, summary);

    /// <summary>Builds the figures, the answer and the tables.</summary>
    /// <param name="allRuns">The rows of all runs, what-if runs included.</param>
    public ReportContent Build(MetricTable allRuns, IReadOnlyList<SummaryRow> summary)
    {
        // The purpose column names the sub-study to which a run belongs, such as accuracy, delay or a what-if.
        var mainRows = allRuns.Rows.Where(row => !IsWhatIf(row.Run.GetSweptValue(Study.PurposeColumn)));
        var table = new MetricTable(allRuns.SweptKeys, mainRows);
        SummaryRow[] mainSummary = [.. summary.Where(row => !IsWhatIf(row.GetSweptValue(Study.PurposeColumn)))];

        // If building a section fails, TryBuild records it as left out and returns its last argument.
        var optional = new OptionalSections();
        var charts = _charts.Draw(table, mainSummary, fullSummary: summary, optional);

        // The schemes are ranked by the line charts of accuracy and delay, which have one curve per scheme.
        var lineCharts = charts.Curves;

        // The Pareto charts show the trade-offs between incentive mechanisms, such as delay against accuracy.
        var paretoCharts = charts.Pareto;

        // The headline has one sentence per chart that ranks the schemes.
        var headline = optional.TryBuild("the ranking of the schemes", () => Headline.Rank(table, lineCharts), []);

        // These sentences give each chart's values and the differences between pairs of schemes.
        var pairs = optional.TryBuild(
            "the comparison of the schemes in pairs", () => ReportAnswer.Describe(table, lineCharts, _legend), []);
        var incentives = optional.TryBuild(
            "the answer about incentives", () => ParetoAnswer.Describe(table, paretoCharts, _legend), []);

        // A score holds a scheme's accuracy, its episode delay and its time to reach a target accuracy.
        var scores = optional.TryBuild(
            "the time to an accuracy", () => lineCharts.Count == 0 ? [] : SchemeScores.Compute(table, _legend), []);
        var whatIf = optional.TryBuild(
            "what the ranking depends on",
            () => new WhatIfAnswer(allRuns, settings.WhatIf, _legend).BuildContent(lineCharts),
            ReportContent.Empty);
        var cost =
            optional.TryBuild("the cost of malfunctions", () => MalfunctionCost.Describe(table, _legend), string.Empty);
        StudyFinding[] ranking =
        [
            .. StudyFinding.From("ranking", Importance.Verdict, headline.Count > 0 ? headline : pairs),
            .. StudyFinding.From("time-to-accuracy", Importance.Detail, SchemeScores.Describe(scores)),
        ];
        if (lineCharts.Count == 1 && lineCharts[0].Curves.Count == 1)
        {
            // A single scheme is described in one paragraph.
            var paragraph = string.Join(' ', ranking.Select(finding => finding.Text));
            ranking = [new StudyFinding("result", Importance.Verdict, paragraph)];
        }

        var scoreTables = SchemeScores.BuildTables(scores);
        return new ReportContent(
            _charts.Arrange(charts, SchemeScores.Figures(scores, _legend)),
            [.. ranking, .. whatIf.Findings, .. StudyFinding.From("incentives", Importance.Verdict, incentives)])
        {
            // Exact tables have unrounded values, for CSV and JSON. Digest tables are rounded for display.
            Tables = new OutcomeTables(
                [.. scoreTables.Exact, .. whatIf.Tables.Exact], [.. scoreTables.Digest, .. whatIf.Tables.Digest]),
            Remarks = [.. StudyFinding.From("malfunction-cost", Importance.Detail, cost)],
            // Without a headline, the comparisons in pairs are already the answer and are not repeated as details.
            Details = headline.Count > 0 ? pairs : [],
            LeftOut = optional.LeftOut,
        };
    }

    /// <summary>Draws the figures of episode delay against devices per MEC node.</summary>
    public IReadOnlyList<Figure> DrawDelays(IReadOnlyList<SummaryRow> summary) => _charts.DrawDelays(summary);

    /// <summary>Returns whether a value of the purpose column marks a what-if run.</summary>
    private static bool IsWhatIf(string purpose) =>
        purpose.StartsWith(Comparison.WhatIfPrefix, StringComparison.Ordinal);
}
