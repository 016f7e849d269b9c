using TwoLayerChainSim.Answers.Findings;
using TwoLayerChainSim.Answers.Findings.Caveats;
using TwoLayerChainSim.Answers.Page;
using TwoLayerChainSim.Studies.Storage;

namespace TwoLayerChainSim.Answers.Sections;

/// <summary>
/// The part of any study's report that shows the success of a backdoor, which accuracy does not reveal. It also shows
/// the extra metrics of a user's training program, with which users measure attacks of their own.
/// </summary>
/// <param name="summary">The rows of summary.csv. They must include the backdoor's success in every episode.</param>
/// <param name="legend">The display names of schemes and variants.</param>
/// <param name="results">The runs, of which some were repeated without their backdoor.</param>
internal sealed class BackdoorReport(
    IReadOnlyList<SummaryRow> summary, Legend legend, IEnumerable<ReplicationResult> results)
{
    /// <summary>
    /// The maximum number of points that a sentence lists. With more points, it gives only the highest and the lowest
    /// value.
    /// </summary>
    private const int MaxListed = 4;

    /// <summary>Builds the findings on the program's metrics, and on a backdoor if the runs measured one.</summary>
    public ReportContent Build()
    {
        var programFindings = summary.Select(row => row.Metric).Distinct()
            .Where(metric => ProgramMetrics.Find(metric.Name) is not null)
            .Select(metric => (metric.Name, Rows: GetFinalRows(metric)))
            .Where(metric => metric.Rows.Length > 0)
            .Select(metric => $"The program's {metric.Name} ends at {List(metric.Rows, FormatNumber)}.");
        var answer = StudyAnswer.None.With(StudyFinding.From("program-metric", Importance.Detail, programFindings));
        var finalRows = GetFinalRows(Metrics.BackdoorSuccess);
        if (finalRows.Length == 0)
        {
            return new(Figures: [], answer);
        }

        var text = $"Final backdoor success: {List(finalRows, EstimateText.Percent)}.{DescribeCleanRuns()}";
        var caveat = new Caveat(CaveatKind.Backdoor, text);
        return new([DrawFigure(worst: finalRows[0])], answer.With(caveat));
    }

    private static string FormatNumber(double value) => EstimateText.Significant(value, digits: 3);

    /// <summary>Returns a row's swept values and its task, joined by ", ".</summary>
    private static string GetPanel(SummaryRow row) => FigureRows.GetPanel(xKey: null, row.Swept, row.Task);

    /// <summary>Gives the success in the runs without the backdoor; empty if there were none.</summary>
    private string DescribeCleanRuns()
    {
        double[] percentages =
        [
            .. from result in results
               where result.Activity?.Backdoor is not null
               group 100 * result.Activity!.Backdoor!.FinalCleanSuccess by result.Run.Point into point
               select point.Average(),
        ];
        return percentages is [] ? "" : $" A clean model has {Phrases.FormatRange(percentages, format: "0")} %.";
    }

    /// <summary>Returns the last row with a value for each point and task, the highest value first.</summary>
    private SummaryRow[] GetFinalRows(Metric metric) =>
    [
        .. summary.Where(row => row.Metric == metric && row.Episode is not null && row.Estimate.Mean is not null)
            .GroupBy(row => (row.Scheme, GetPanel(row)))
            .Select(series => series.MaxBy(row => row.Episode)!)
            .OrderByDescending(row => row.Estimate.Mean),
    ];

    /// <summary>Lists values with their points, such as <c>97 % in FLchain, 2 % in two-layer</c>.</summary>
    /// <param name="rows">At least one row, the highest value first.</param>
    private string List(SummaryRow[] rows, Func<double, string> format)
    {
        // Omit the labels that all rows have in common.
        var commonLabels = rows.Select(row => GetPanel(row).Split(", ").AsEnumerable())
            .Aggregate((common, labels) => common.Intersect(labels).ToArray());
        string Describe(SummaryRow row)
        {
            var ownLabels = string.Join(", ", GetPanel(row).Split(", ").Except(commonLabels));
            var suffix = ownLabels.Length > 0 ? $" ({ownLabels})" : string.Empty;
            return $"{format(row.Estimate.Mean!.Value)} in {legend.Label(row.Scheme)}{suffix}";
        }

        return rows.Length <= MaxListed
            ? string.Join(", ", rows.Select(Describe))
            : $"{Describe(rows[0])}, down to {format(rows[^1].Estimate.Mean!.Value)} elsewhere";
    }

    /// <summary>Draws the success by episode, one curve per scheme, at the swept values of the worst point.</summary>
    private Figure DrawFigure(SummaryRow worst)
    {
        var panels = FigureRows.GroupIntoPanels(summary, Metrics.BackdoorSuccess, xKey: null);
        var (rows, curves) = panels.First(panel => panel.Rows.Panel == GetPanel(worst));
        var panelNote =
            panels.Count > 1 ? " The figure shows the settings with the highest final success." : string.Empty;
        return new Figure
        {
            Id = "backdoor-success",
            Title = rows.Title("Success of the backdoor by episode", panels.Count),
            Description = "Share of the test images with the trigger that the global model assigns to the attackers' "
                + $"label. Bands are 95 % confidence intervals of the mean over replications.{panelNote}",
            Rows = rows,
            X = new FigureAxis("episode", "Episode", Unit: "1"),
            Y = FigureAxis.Of(Metrics.BackdoorSuccess, "Backdoor success (fraction)"),
            Words = new FigureWords(
                At: "after episode {0}", More: "more backdoored", Less: "less backdoored", Best: "least backdoored",
                IsLessBetter: true),
            Curves = curves,
        };
    }
}
