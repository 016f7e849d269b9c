using TwoLayerChainSim.Experiments.Commands.Tour;
using TwoLayerChainSim.Experiments.Commands.Tour.Answer;
using TwoLayerChainSim.Experiments.Reports;

namespace TwoLayerChainSim.Cli.Output;

/// <summary>The writer of the tour's blocks, which prints each part as soon as it is known.</summary>
internal sealed class TourScreen(Terminal terminal, bool isVerbose)
{
    private const string Terms = "A site is a base station with its MEC node. An episode is one round of learning.";

    /// <summary>The part of the current verdict that is on the screen; null before the first question.</summary>
    private string? _shown;

    public void WriteQuestion(TourStep step)
    {
        terminal.Out.WriteLine(_shown is null ? Terms : string.Empty);

        // The command is not wrapped, so that it can be copied.
        terminal.Out.WriteLine(step.Heading);
        terminal.Out.WriteLine($"$ {step.Command}");
        _shown = string.Empty;
    }

    public void WriteEarlyVerdict(string verdict)
    {
        Write(new StudyAnswer(verdict));
        _shown = verdict;
    }

    public void WriteAnswer(TourBlock block)
    {
        if (isVerbose)
        {
            terminal.WriteLongAnswer(RemoveShown(block.Outcome.Answer), block.Outcome.Digest);
            terminal.WriteSentence(block.Step.Remark);
        }
        else
        {
            Write(RemoveShown(block.Excerpt));
        }
    }

    private StudyAnswer RemoveShown(StudyAnswer answer) => _shown is [_, ..]
        ? answer with { Verdict = answer.Verdict.Replace(_shown, "", StringComparison.Ordinal).Trim() }
        : answer;

    private void Write(StudyAnswer answer) =>
        terminal.WriteParagraphs(ShortAnswer.LayOutResult(answer));
}
