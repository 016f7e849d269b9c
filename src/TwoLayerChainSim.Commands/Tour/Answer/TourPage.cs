using TwoLayerChainSim.Answers.Findings;
using TwoLayerChainSim.Answers.Page;
using TwoLayerChainSim.Answers.Page.Ledger;
using TwoLayerChainSim.Answers.Web;

namespace TwoLayerChainSim.Commands.Tour.Answer;

/// <summary>The writer of the tour's report.html, which joins the answers of its commands.</summary>
internal static class TourPage
{
    private const string Title = "A tour of the two-layer blockchain";

    private const string Introduction =
        "Devices exchange updates over device-to-device (D2D) links, and both chains decide by Byzantine "
        + "fault-tolerant (BFT) consensus. The global chain is divided into shards. A Stackelberg game sets prices and "
        + "clock speeds, and a reputation contract decides who takes part. An episode is one round of learning.";

    public static string Write(IReadOnlyList<TourBlock> blocks)
    {
        var html = ReportPage.Begin(Title, vocabulary: null, LedgerSection.Css, ReportScript.Text, LedgerSection.Script)
            .Add($"<header><h1>{Title}</h1>")
            .Add($"<p class=\"soft\">{Vocabulary.SiteDefinition} {Vocabulary.ChainDefinition} {Introduction}</p>")
            .Add($"</header><main>");
        var links = blocks.Select(block => (Id: $"tour-{block.Step.Folder}", Text: block.Step.Heading)).ToList();
        if (blocks.Any(block => block.Outcome.Ledger is not null))
        {
            links.Add((LedgerSection.Id, LedgerSection.Title));
        }

        AnswerSection.AddLinks(html, links);
        foreach (var (block, link) in blocks.Zip(links))
        {
            html.Add($"<h2 id=\"{link.Id}\">{block.Step.Heading}</h2>");
            AddBlock(html, block);
        }

        if (blocks.Count < TourStep.All.Length)
        {
            html.Add($"<p>The tour has answered {blocks.Count} of its {TourStep.All.Length} questions.</p>");
        }

        return ReportPage.End(html);
    }

    private static void AddBlock(Html html, TourBlock block)
    {
        var (step, answer) = (block.Step, block.Outcome.Answer);
        Figure? FindFigure(string? id) => block.Outcome.Figures.FirstOrDefault(figure => figure.Id == id);

        var excerpt = answer with { Question = step.Heading, BriefTable = answer.ShownTable };
        AnswerSection.AddBrief(html, excerpt, FindFigure(answer.FigureId));
        html.Add($"<pre>{step.Command}</pre>")
            .Add($"<p><a href=\"{step.Folder}/{ReportPage.FileName}\">Full report, with all caveats</a></p>");

        if (FindFigure(step.SectionFigureId) is { } further
            && answer.Sections.FirstOrDefault(one => one.FigureId == further.Id) is { } section)
        {
            html.Add($"<h3>{section.Question}</h3>");
            AnswerSection.Add(html, section, further);
        }

        block.Outcome.Ledger?.AddTo(html);
    }
}
