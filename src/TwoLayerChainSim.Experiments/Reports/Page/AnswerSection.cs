using TwoLayerChainSim.Experiments.Reports.Figures;

namespace TwoLayerChainSim.Experiments.Reports;

/// <summary>The first screen of report.html: the <see cref="ShortAnswer"/> with one figure beside it.</summary>
internal static class AnswerSection
{
    /// <summary>The maximum number of table rows that leave room for the caveats on the first screen.</summary>
    private const int MaxRows = 8;

    /// <summary>Appends the section.</summary>
    /// <param name="figure">The figure beside the answer; null if the report has none.</param>
    public static void Add(Html html, ShortAnswer answer, Figure? figure)
    {
        html.Add($"<section class=\"brief\" aria-label=\"Answer\"><div>");
        html.Add($"<p class=\"verdict\">{answer.Verdict}</p>");
        if (answer.Explanation.Length > 0)
        {
            html.Add($"<p>{answer.Explanation}</p>");
        }

        if (answer.Table is { } table)
        {
            ReportTables.AddTable(html, "Summary", ShortAnswer.LimitRows(table, MaxRows));
        }

        if (answer.Caveats.Count > 0)
        {
            html.Add($"<ul class=\"caveats\" aria-label=\"Caveats\">");
            foreach (var caveat in answer.Caveats.Take(ShortAnswer.MaxCaveats))
            {
                html.Add($"<li>{caveat.Text}</li>");
            }

            html.Add($"</ul>");
        }

        var omitted = answer.Caveats.Count - ShortAnswer.MaxCaveats;
        var pointer = omitted > 0 ? $"Further caveats below: {omitted}. " : string.Empty;
        if (pointer.Length + answer.Setup.Length > 0)
        {
            html.Add($"<p class=\"soft\">{pointer}{answer.Setup}</p>");
        }

        html.Add($"</div>");
        if (figure is not null)
        {
            ReportPage.AddFigure(html, figure);
        }

        html.Add($"</section>");
    }
}
