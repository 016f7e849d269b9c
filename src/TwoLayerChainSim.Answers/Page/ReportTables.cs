using TwoLayerChainSim.Answers.Figures.Formats;
using TwoLayerChainSim.Answers.Web;
using TwoLayerChainSim.Studies.Tables;

namespace TwoLayerChainSim.Answers.Page;

/// <summary>The section "Tables" of the report page.</summary>
internal static class ReportTables
{
    /// <summary>The maximum number of rows of a table on the page. The result folder's CSV files have all.</summary>
    private const int MaximumRows = 1000;

    /// <summary>Appends the command's tables, one table per figure, and a table of all per-run metrics.</summary>
    public static void AddAll(Html html, ReportContent content, IReadOnlyList<SummaryRow> summary)
    {
        IReadOnlyList<Figure> figures = [.. content.Figures.Where(figure => figure.HasSummaryTable)];
        SummaryRow[] runRows = [.. summary.Where(row => row.Episode is null && row.Metric != Metrics.Completed)];
        foreach (var table in content.Tables.Rounded)
        {
            AddTable(html, table.Title, table);
        }

        foreach (var figure in figures)
        {
            AddFigureTable(html, figure);
        }

        const string Title = "All numbers of whole runs";
        ReportPage.AddFolded(html, Title, runRows.Length > 0, () => AddTable(html, Title, BuildRunTable(runRows)));
    }

    /// <summary>Builds the table of a figure's values.</summary>
    private static ResultTable BuildFigureTable(Figure figure) => figure.Form switch
    {
        FigureForm.Winners => FigureTable.BuildWinnerTable(figure),
        FigureForm.Cells => CurveTable.Build(
            figure,
            $"{figure.Y.TitleWithUnit}: {figure.CurveAxis!.TitleWithUnit} against {figure.X.TitleWithUnit}",
            hasCounts: false),
        FigureForm.Panels => CurveTable.Build(
            figure, "Mean ± half width of the 95 % confidence interval, n replications", hasCounts: true),
        _ => CurveTable.Build(
            figure, $"{figure.Title}: {figure.Y.TitleWithUnit}, {figure.EstimateWords}, n replications",
            hasCounts: true),
    };

    public static void AddFigureTable(Html html, Figure figure)
    {
        AddTable(html, figure.Title, BuildFigureTable(figure));

        var missing = figure.Curves.SelectMany(curve => curve.Points).Sum(point => point.Censored);
        if (missing > 0)
        {
            var note = $"† Of the planned replications {missing} gave no value; the mean is over the others only.";
            html.Add($"<p class=\"soft\">{note}</p>");
        }
    }

    /// <summary>Appends a scrollable table whose first column holds the row headers.</summary>
    /// <param name="label">The name that screen readers announce.</param>
    /// <param name="hasDownloads">True to add links to the table as CSV, Markdown and LaTeX.</param>
    public static void AddTable(Html html, string label, ResultTable table, bool hasDownloads = false)
    {
        html.Add($"<div class=\"scroll\" tabindex=\"0\" role=\"region\" aria-label=\"{label}\">")
            .Add($"<table><caption>{table.Title}</caption>").Add($"<tr>");
        foreach (var column in table.Columns)
        {
            html.Add($"<th scope=\"col\">{column.Name}</th>");
        }

        html.Add($"</tr>");
        foreach (var row in table.Rows.Take(MaximumRows))
        {
            html.Add($"<tr><th scope=\"row\">{row[0]}</th>");
            foreach (var cell in row.Skip(1))
            {
                html.Add($"<td>{PrintedTable.Format(cell)}</td>");
            }

            html.Add($"</tr>");
        }

        html.Add($"</table>");
        if (hasDownloads)
        {
            html.Add($"<p class=\"soft downloads\">");
            ReportPage.AddDownloads(html, AnswerTableFiles.Name, AnswerTableFiles.ListFormats(table));
            html.Add($"</p>");
        }

        if (table.Note.Length > 0)
        {
            html.Add($"<p class=\"soft\">{table.Note}</p>");
        }

        html.Add($"</div>");
        if (table.Rows.Length > MaximumRows)
        {
            var note = $"The first {MaximumRows} of {table.Rows.Length} rows are shown. The CSV files have all.";
            html.Add($"<p class=\"soft\">{note}</p>");
        }
    }

    /// <summary>Builds the table of the metrics that describe whole runs.</summary>
    private static ResultTable BuildRunTable(IReadOnlyList<SummaryRow> rows) => ResultTable.Of<SummaryRow>(
        "runs",
        "summary.csv without its rows of single episodes",
        [
            new("Design", row => row.Scheme),
            new("Swept keys, task", row => string.Join(", ", row.Swept
                .Select(value => $"{value.Key} = {value.Value}").Append(row.Task).Where(part => part.Length > 0))),
            new("Metric", row => row.Metric.Name),
            new("Unit", row => row.Metric.Unit),
            new("Mean ± half width", row => EstimateText.FormatForTable(row.Estimate)),
            new("Median", row => FormatOptional(row.Median, digits: 4)),
            new("sd", row => FormatOptional(row.Estimate.StandardDeviation, digits: 2)),
            new("n", row => row.Estimate.Count),
            new("planned", row => row.Planned),
        ],
        rows);

    private static string FormatOptional(double? value, int digits) =>
        value is { } number ? EstimateText.Significant(number, digits) : CurveTable.Missing;
}
