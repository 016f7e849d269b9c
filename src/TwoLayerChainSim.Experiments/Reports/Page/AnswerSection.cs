using TwoLayerChainSim.Experiments.Reports.Figures;

namespace TwoLayerChainSim.Experiments.Reports;

/// <summary>The parts of report.html that show a <see cref="StudyAnswer"/> with one figure.</summary>
internal static class AnswerSection
{
    /// <summary>Appends the short answer, and returns the caveats that it leaves out.</summary>
    /// <param name="figure">The figure of the first verdict; null if the report has none.</param>
    public static Caveat[] AddOpening(Html html, StudyAnswer answer, Figure? figure)
    {
        if (answer.Blocks.Count == 0)
        {
            Add(html, answer, figure, isOpening: true);
            return [.. answer.Caveats.Skip(StudyAnswer.MaxCaveats)];
        }

        if (answer.GraveCaveats.Count > 0)
        {
            ReportPage.AddList(html, answer.GraveCaveats.Select(caveat => caveat.Text), "caveats");
        }

        foreach (var (index, block) in answer.Blocks.Index())
        {
            html.Add($"<h2>{block.Question}</h2>");
            Add(html, block, index == 0 ? figure : null, isOpening: true);
        }

        if (answer.Explanation.Count > 0)
        {
            html.Add($"<p>{string.Join(' ', answer.Explanation)}</p>");
        }

        var shown = answer.Blocks.SelectMany(block => block.Caveats.Take(StudyAnswer.MaxCaveats));
        return [.. answer.Caveats.Except(answer.GraveCaveats).Except(shown)];
    }

    public static void Add(Html html, StudyAnswer answer, Figure? figure, bool isOpening)
    {
        var layout = figure is { NeedsFullWidth: false } ? "beside" : "stacked";
        var label = answer.Question is "" ? "Answer" : answer.Question;
        html.Add($"<section class=\"brief\" data-layout=\"{layout}\" aria-label=\"{label}\">");
        html.Add($"<p class=\"{(isOpening ? "verdict" : "answer")}\">{answer.Verdict}</p>");
        if (figure is not null)
        {
            ReportPage.AddFigure(html, figure);
        }

        if (answer.Explanation.Count > 0)
        {
            html.Add($"<p>{string.Join(' ', answer.Explanation)}</p>");
        }

        if (isOpening && answer.Table is { } table)
        {
            ReportTables.AddTable(html, "Summary", table, hasDownloads: true);
        }

        html.Add($"<div class=\"notes\">");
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

        html.Add($"</div></section>");
    }

    public static void AddLinks(Html html, IEnumerable<(string Id, string Text)> links)
    {
        html.Add($"<nav class=\"sections\" aria-label=\"Sections\">");
        foreach (var (id, text) in links)
        {
            html.Add($"<a href=\"#{id}\">{text}</a>");
        }

        html.Add($"</nav>");
    }

    /// <summary>Appends links to the sections, and then each with its numbers folded.</summary>
    public static void AddAll(
        Html html, (StudyAnswer Answer, Figure? Figure)[] sections, IEnumerable<(string, string)> laterLinks)
    {
        sections = [.. sections.Where(section => section.Figure is not null || section.Answer.Sentences.Any())];
        var links = sections.Select((one, index) => (Id: $"section-{index + 1}", one.Answer.Question)).ToArray();
        AddLinks(html, links.Concat(laterLinks).Append(("more", "More")));
        foreach (var ((answer, figure), link) in sections.Zip(links))
        {
            html.Add($"<h2 id=\"{link.Id}\">{answer.Question}</h2>");
            Add(html, answer, figure, isOpening: false);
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
