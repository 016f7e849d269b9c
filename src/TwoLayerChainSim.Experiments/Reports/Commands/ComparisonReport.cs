using TwoLayerChainSim.Experiments.Measurements;
using TwoLayerChainSim.Experiments.Reports.Figures;
using TwoLayerChainSim.Experiments.Scenario;
using TwoLayerChainSim.Experiments.Studies;

namespace TwoLayerChainSim.Experiments.Reports;

/// <summary>The report of the commands <c>compare</c> and <c>run</c>, built from the result tables alone.</summary>
/// <param name="settings">The <c>compare</c> section of the scenario.</param>
/// <param name="edge">The name of a second environment in which delays are compared; null if there is none.</param>
/// <param name="runs">The planned runs of the command <c>compare</c>; null for other commands.</param>
/// <param name="devices">The devices per MEC node at which delays are ranked; null for the most.</param>
internal sealed class ComparisonReport(
    CompareSettings settings, string? edge, IReadOnlyList<PlannedRun>? runs = null, int? devices = null)
{
    private readonly Legend _legend = new(settings.Variants);
    private readonly ComparisonCharts _charts = new(settings, edge, runs ?? [], devices);

    /// <summary>Builds the report for schemes without variants, what-if runs or a second environment.</summary>
    public static ReportContent BuildPlain(MetricTable table, IReadOnlyList<SummaryRow> summary) =>
        new ComparisonReport(new CompareSettings(), edge: null).Build(table, summary);

    /// <summary>Builds the figures, the answer and the tables.</summary>
    /// <param name="allRuns">The rows of all runs, what-if runs included.</param>
    public ReportContent Build(MetricTable allRuns, IReadOnlyList<SummaryRow> summary)
    {
        var table = new MetricTable(allRuns.SweptKeys, allRuns.Rows.Where(row => !RunPurpose.Of(row.Run).IsAside));
        SummaryRow[] mainSummary = [.. summary.Where(row => !RunPurpose.Of(row).IsAside)];
        var optional = new OptionalSections();
        var charts = _charts.Draw(table, mainSummary, fullSummary: summary, optional);
        var rankings = optional.TryBuild<FigureRanking[]>(
            "the ranking of the schemes",
            () => [.. charts.Curves.Select(figure => new FigureRanking(table, figure, charts.Curves))],
            fallback: []);
        var incentives = optional.TryBuild(
            "the answer about incentives", () => ParetoAnswer.Describe(table, charts.Pareto, _legend), fallback: []);
        var scores = optional.TryBuild(
            "the time to an accuracy", () => charts.Curves.Count == 0 ? [] : SchemeScores.Compute(table, _legend), []);
        var whatIf = optional.TryBuild(
            "what the ranking depends on",
            () => new WhatIfAnswer(allRuns, settings.WhatIf, _legend).BuildContent(charts.Curves),
            ReportContent.Empty);
        var cost =
            optional.TryBuild("the cost of malfunctions", () => MalfunctionCost.Describe(table, _legend), string.Empty);
        var answer = StudyAnswer.None with
        {
            Findings =
            [
                .. StudyFinding.From("ranking", Importance.Detail, rankings.Select(ranking => ranking.DescribeOrder())),
                .. StudyFinding.From("time-to-accuracy", Importance.Detail, SchemeScores.Describe(scores)),
                .. whatIf.Answer.Findings,
                .. StudyFinding.From("incentives", Importance.Detail, incentives),
                .. StudyFinding.From("malfunction-cost", Importance.Detail, cost),
            ],
            Statistics = [.. rankings.SelectMany(ranking => ranking.ListStatistics())],
        };
        var (exact, rounded) = SchemeScores.BuildTables(scores);
        return new ReportContent(_charts.Arrange(charts, SchemeScores.Figures(scores, _legend)), answer)
        {
            Tables = new OutcomeTables([.. exact, .. whatIf.Tables.Exact], [.. rounded, .. whatIf.Tables.Rounded]),
            LeftOut = optional.LeftOut,
        };
    }

    /// <summary>Draws the figures of episode delay against devices per MEC node.</summary>
    public IReadOnlyList<Figure> DrawDelays(IReadOnlyList<SummaryRow> summary) => _charts.DrawDelays(summary);
}
