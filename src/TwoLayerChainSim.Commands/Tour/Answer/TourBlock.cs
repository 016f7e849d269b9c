using TwoLayerChainSim.Answers;
using TwoLayerChainSim.Commands.Pipeline;
using TwoLayerChainSim.Studies.Tables;

namespace TwoLayerChainSim.Commands.Tour.Answer;

/// <summary>A step of the tour with the outcome of its command.</summary>
internal sealed record TourBlock(TourStep Step, ExperimentOutcome Outcome)
{
    public StudyAnswer Answer => Outcome.Answer;

    public static ResultTable BuildTable(IEnumerable<TourBlock> blocks) => ResultTable.Of(
        "tour",
        title: string.Empty,
        [
            new("question", block => block.Step.Question),
            new("command", block => block.Step.Command),
            new("verdict", block => string.Join(' ', block.Answer.Explanation.Prepend(block.Answer.Verdict))),
            new("caveat", block => string.Join(' ', block.Answer.Warnings.Select(caveat => caveat.Text))),
            new("folder", block => block.Outcome.Folder),
        ],
        blocks);
}
