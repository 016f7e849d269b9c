using TwoLayerChainSim.Experiments.Reports.Figures;

namespace TwoLayerChainSim.Experiments.Reports;

/// <summary>The first screen of report.html: the <see cref="StudyAnswer"/> with one figure beside it.</summary>
internal static class AnswerSection
{
    /// <summary>The maximum number of table rows that leave room for the caveats on the first screen.</summary>
    private const int MaxRows = 8;

    /// <param name="figure">The figure beside the answer; null if the report has none.</param>
    public static void Add(Html html, StudyAnswer answer, Figure? figure)
    {
        var layout = figure?.Id == OverviewFigure.PaperId ? "brief stacked" : "brief";
        html.Add($"<section class=\"{layout}\" aria-label=\"Answer\"><div>");
        html.Add($"<p class=\"verdict\">{answer.Verdict}</p>");
        if (answer.Explanation.Count > 0)
        {
            html.Add($"<p>{string.Join(' ', answer.Explanation)}</p>");
        }

        if (answer.Table is { } table)
        {
            ReportTables.AddTable(html, "Summary", StudyAnswer.LimitRows(table, MaxRows));
        }

        if (answer.Caveats.Count > 0)
        {
            html.Add($"<ul class=\"caveats\" aria-label=\"Caveats\">");
            foreach (var caveat in answer.Caveats.Take(StudyAnswer.MaxCaveats))
            {
                html.Add($"<li>{caveat.Text}</li>");
            }

            html.Add($"</ul>");
        }

        var omitted = answer.Caveats.Count - StudyAnswer.MaxCaveats;
        string[] notes = omitted > 0 ? [.. answer.Setup, $"Further caveats below: {omitted}."] : [.. answer.Setup];
        if (notes.Length > 0)
        {
            html.Add($"<p class=\"soft\">{string.Join(' ', notes)}</p>");
        }

        html.Add($"</div>");
        if (figure is not null)
        {
            ReportPage.AddFigure(html, figure);
        }

        html.Add($"</section>");
    }
}
