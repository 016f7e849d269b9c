using TwoLayerChainSim.Commands.Tour;
using TwoLayerChainSim.Commands.Tour.Answer;

namespace TwoLayerChainSim.Cli.Output;

/// <summary>The writer of the tour's blocks, which prints each part as soon as it is known.</summary>
internal sealed class TourScreen(Terminal terminal, bool isVerbose)
{
    private bool _hasBegun;

    public void WriteQuestion(TourStep step)
    {
        if (!_hasBegun)
        {
            _hasBegun = true;
            terminal.WriteParagraphs([Paragraph.Wrap(TourStep.Terms)]);
        }

        // The command is not wrapped, so that it can be copied.
        terminal.Out.WriteLine();
        terminal.WriteParagraphs([new([step.Heading]), new([$"$ {step.Command}"], Emphasis.Command)]);
    }

    public void WriteEarlyVerdict(string headline)
    {
        var paragraph = Paragraph.Wrap(headline, Emphasis.Headline);
        terminal.WriteParagraphs(isVerbose ? [paragraph] : [paragraph, Paragraph.Blank]);
        terminal.ShownEarly.Add(paragraph.Text);
    }

    public void WriteAnswer(TourBlock block)
    {
        if (isVerbose)
        {
            var answer = block.Answer;
            var isShown = terminal.ShownEarly.Remove(Paragraph.Wrap(answer.Verdict).Text);
            terminal.WriteLongAnswer(isShown ? answer with { Verdict = string.Empty } : answer, block.Outcome.Digest);
            return;
        }

        terminal.WriteParagraphs(ShortAnswer.LayOutResult(block.Answer));
    }
}
