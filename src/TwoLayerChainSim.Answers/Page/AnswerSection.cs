using TwoLayerChainSim.Answers.Findings.Caveats;
using TwoLayerChainSim.Answers.Web;

namespace TwoLayerChainSim.Answers.Page;

/// <summary>The parts of report.html that show a <see cref="StudyAnswer"/> with one figure.</summary>
internal static class AnswerSection
{
    /// <summary>Appends the short answer with its details folded, and returns the caveats that it leaves out.</summary>
    /// <param name="figure">The figure of the first verdict; null if the report has none.</param>
    public static Caveat[] AddOpening(Html html, StudyAnswer answer, Figure? figure)
    {
        foreach (var (index, block) in answer.Blocks.Index())
        {
            html.Add($"<h2>{block.Question}</h2>");
            AddBrief(html, block with { Findings = [] }, index == 0 ? figure : null);
        }

        if (answer.Blocks.Count == 0)
        {
            AddBrief(html, answer, figure);
        }
        else
        {
            AddWarnings(html, answer);
        }

        var blocks = answer.Blocks.DefaultIfEmpty(answer).ToList();
        string[] sentences =
        [
            .. blocks.Where(block => !block.ShowsExplanation).SelectMany(block => block.AfterHeadline),
            .. answer.Blocks.Count > 0 ? answer.Explanation : [],
        ];
        ReportPage.AddFolded(html, "In more detail", hasContent: true, () =>
        {
            AddParagraph(html, sentences);
            foreach (var block in blocks.Where(block => block is { BriefTable: not null, Table: not null }))
            {
                ReportTables.AddTable(html, "Full table", block.Table!, hasDownloads: true);
            }

            AddParagraph(html, answer.Setup);
        });
        return [.. answer.Caveats.Except(answer.Warnings)];
    }

    /// <summary>Appends what the terminal shows: the headline, the table, the warnings and the setting.</summary>
    public static void AddBrief(Html html, StudyAnswer answer, Figure? figure)
    {
        Begin(html, answer, figure, ("verdict", answer.Headline));
        AddParagraph(html, answer.ShowsExplanation ? answer.AfterHeadline : []);
        if (answer.ShownTable is { } table)
        {
            ReportTables.AddTable(html, "Summary", table, hasDownloads: answer.BriefTable is null);
        }

        AddWarnings(html, answer);
        html.Add($"</section>");
    }

    /// <summary>Appends the answer of a section, with all its sentences and caveats.</summary>
    public static void Add(Html html, StudyAnswer answer, Figure? figure)
    {
        Begin(html, answer, figure, ("answer", answer.Verdict));
        AddParagraph(html, answer.Explanation);
        AddNotes(html, answer.Caveats, string.Join(' ', answer.Setup));
        html.Add($"</section>");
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

    private static void Begin(Html html, StudyAnswer answer, Figure? figure, (string Class, string Text) opening)
    {
        var layout = figure is { NeedsFullWidth: false } ? "beside" : "stacked";
        var label = answer.Question is "" ? "Answer" : answer.Question;
        html.Add($"<section class=\"brief\" data-layout=\"{layout}\" aria-label=\"{label}\">");
        html.Add($"<p class=\"{opening.Class}\">{opening.Text}</p>");
        if (figure is not null)
        {
            ReportPage.AddFigure(html, figure);
        }
    }

    private static void AddParagraph(Html html, IEnumerable<string> sentences)
    {
        if (sentences.Any())
        {
            html.Add($"<p>{string.Join(' ', sentences)}</p>");
        }
    }

    private static void AddWarnings(Html html, StudyAnswer answer)
    {
        var omitted = answer.Caveats.Count - answer.Warnings.Count;
        var hint = omitted > 0 ? $" The full report has {Phrases.Count([omitted], "more warning")}." : string.Empty;
        AddNotes(html, answer.Warnings, answer.Setting + hint);
    }

    private static void AddNotes(Html html, IReadOnlyList<Caveat> caveats, string setting)
    {
        html.Add($"<div class=\"notes\">");
        if (caveats.Count > 0)
        {
            ReportPage.AddList(html, caveats.Select(caveat => caveat.Text), "caveats");
        }

        if (setting.Length > 0)
        {
            html.Add($"<p class=\"soft\">{setting}</p>");
        }

        html.Add($"</div>");
    }
}
