using TwoLayerChainSim.Experiments.Measurements;
using TwoLayerChainSim.Experiments.Reports.Figures;
using TwoLayerChainSim.Model.Schemes;

namespace TwoLayerChainSim.Experiments.Reports;

/// <summary>The tables of the report.</summary>
internal static class ReportTables
{
    /// <summary>
    /// The tables of the verb and of the figures, then every other number, which is seen at once where there is no figure.
    /// </summary>
    public static void AddSection(Html html, ReportContent content, IReadOnlyList<SummaryRow> summary)
    {
        var figures = content.Figures;
        SummaryRow[] ofRuns = [.. summary.Where(row => row.Episode is null && row.Metric != Metrics.Completed)];
        if (figures.Count == 0 && ofRuns.Length == 0)
        {
            return;
        }

        html.Add($"<section><h2>Tables</h2>");
        foreach (var table in content.Tables.Digest)
        {
            Add(html, table.Title, table);
        }

        foreach (var figure in figures)
        {
            Add(html, figure);
        }

        html.Add($"<details{new Markup(figures.Count == 0 ? " open=\"open\"" : string.Empty)}>");
        html.Add($"<summary>All numbers of whole runs</summary>");
        Add(html, "Numbers of whole runs", OfRuns(ofRuns));
        html.Add($"</details></section>");
    }

    private static ResultTable Of(Figure figure) => figure.Form switch
    {
        FigureForm.Winners => FigureTable.OfWinners(figure),
        FigureForm.Cells => CurveTable.Build(
            figure,
            $"{figure.Y.TitleWithUnit}: {figure.CurveAxis!.TitleWithUnit} against {figure.X.TitleWithUnit}",
            hasCounts: false),
        FigureForm.Panels => CurveTable.Build(
            figure, "Mean ± half width of the 95 % confidence interval, n replications", hasCounts: true),
        _ => CurveTable.Build(
            figure, $"{figure.Title}: {figure.Y.TitleWithUnit}, {figure.EstimateWords}, n replications", hasCounts: true),
    };

    private static void Add(Html html, Figure figure)
    {
        Add(html, figure.Title, Of(figure));
        if (figure.Curves.SelectMany(curve => curve.Points).Sum(point => point.Censored) is > 0 and var censored)
        {
            html.Add($"<p class=\"soft\">† Of the planned replications {censored} gave no value; the mean is over the others only.</p>");
        }
    }

    /// <summary>Writes a table; its first column says what a row is about.</summary>
    private static void Add(Html html, string label, ResultTable table)
    {
        html.Add($"<div class=\"scroll\" tabindex=\"0\" role=\"region\" aria-label=\"{label}\">")
            .Add($"<table><caption>{table.Title}</caption>").Add($"<tr>");
        foreach (var column in table.Columns)
        {
            html.Add($"<th scope=\"col\">{column.Name}</th>");
        }

        html.Add($"</tr>");
        foreach (var row in table.Rows)
        {
            html.Add($"<tr><th scope=\"row\">{row[0]}</th>");
            foreach (var cell in row.Skip(1))
            {
                html.Add($"<td>{cell}</td>");
            }

            html.Add($"</tr>");
        }

        html.Add($"</table></div>");
    }

    private static ResultTable OfRuns(IReadOnlyList<SummaryRow> rows) => ResultTable.Of<SummaryRow>(
        "runs",
        "summary.csv without its rows of single episodes",
        [
            new("Scheme", row => row.Scheme),
            new("Swept keys, task", row => string.Join(", ", row.Swept
                .Select(value => $"{value.Key} = {value.Value}").Append(row.Task).Where(part => part.Length > 0))),
            new("Metric", row => row.Metric.Name),
            new("Unit", row => row.Metric.Unit),
            new("Mean ± half width", row => EstimateText.InTable(row.Estimate)),
            new("Median", row => row.Median is { } median ? EstimateText.Significant(median, 4) : CurveTable.Missing),
            new("sd", row => row.Estimate.StandardDeviation is { } sd ? EstimateText.Significant(sd, 2) : CurveTable.Missing),
            new("n", row => row.Estimate.Count),
            new("planned", row => row.Planned),
        ],
        rows);
}
