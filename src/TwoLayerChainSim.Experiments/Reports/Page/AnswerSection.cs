using TwoLayerChainSim.Experiments.Reports.Figures;

namespace TwoLayerChainSim.Experiments.Reports;

/// <summary>The parts of report.html that show a <see cref="StudyAnswer"/> with one figure beside it.</summary>
internal static class AnswerSection
{
    /// <param name="figure">The figure beside the answer; null if the report has none.</param>
    public static void Add(Html html, StudyAnswer answer, Figure? figure)
    {
        var isOpening = answer.Question is "";
        html.Add($"<section class=\"brief\" aria-label=\"{(isOpening ? "Answer" : answer.Question)}\"><div>");
        html.Add($"<p class=\"{(isOpening ? "verdict" : "answer")}\">{answer.Verdict}</p>");
        if (answer.Explanation.Count > 0)
        {
            html.Add($"<p>{string.Join(' ', answer.Explanation)}</p>");
        }

        if (isOpening && answer.Table is { } table)
        {
            ReportTables.AddTable(html, "Summary", table);
        }

        if (answer.Caveats.Count > 0)
        {
            var shown = isOpening ? answer.Caveats.Take(StudyAnswer.MaxCaveats) : answer.Caveats;
            ReportPage.AddList(html, shown.Select(caveat => caveat.Text), "caveats");
        }

        var omitted = isOpening ? answer.Caveats.Count - StudyAnswer.MaxCaveats : 0;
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

    /// <summary>Appends links to the sections, and then each with its numbers folded.</summary>
    public static void AddAll(Html html, (StudyAnswer Answer, Figure? Figure)[] sections, bool hasPlayer)
    {
        sections = [.. sections.Where(section => section.Figure is not null || section.Answer.Sentences.Any())];
        html.Add($"<nav class=\"sections\" aria-label=\"Sections\">");
        var links = sections.Select((one, index) => (Id: $"section-{index + 1}", one.Answer.Question)).ToArray();
        (string, string)[] player = hasPlayer ? [("player", "Watch an episode")] : [];
        foreach (var (id, text) in links.Concat(player).Append(("more", "More")))
        {
            html.Add($"<a href=\"#{id}\">{text}</a>");
        }

        html.Add($"</nav>");
        foreach (var ((answer, figure), link) in sections.Zip(links))
        {
            html.Add($"<h2 id=\"{link.Id}\">{answer.Question}</h2>");
            Add(html, answer, figure);
            string[] details = [.. answer.Details, .. answer.Statistics];
            var hasNumbers = details.Length > 0 || answer.Table is not null || figure is { HasSummaryTable: true };
            ReportPage.AddFolded(html, "Numbers", hasNumbers, () =>
            {
                if (answer.Table is { } table)
                {
                    ReportTables.AddTable(html, answer.Question, table);
                }
                else if (figure is { HasSummaryTable: true })
                {
                    ReportTables.AddFigureTable(html, figure);
                }

                ReportPage.AddList(html, details);
            });
        }
    }
}
