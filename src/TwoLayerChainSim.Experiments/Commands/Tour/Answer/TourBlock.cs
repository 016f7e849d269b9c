using TwoLayerChainSim.Experiments.Measurements;
using TwoLayerChainSim.Experiments.Reports;

namespace TwoLayerChainSim.Experiments.Commands.Tour.Answer;

/// <summary>A step of the tour with the outcome of its command.</summary>
internal sealed record TourBlock(TourStep Step, ExperimentOutcome Outcome)
{
    /// <summary>The command's verdict, the sentences that follow it, and its gravest caveat.</summary>
    public StudyAnswer Excerpt => new(Outcome.Answer.Verdict)
    {
        Explanation =
            [.. Outcome.Answer.Explanation.Take(Step.Explanations).Append(Step.Remark).Where(text => text.Length > 0)],
        Findings = [.. Outcome.Answer.Caveats.Take(1)],
    };

    public static ResultTable BuildTable(IEnumerable<TourBlock> blocks) => ResultTable.Of(
        "tour",
        title: string.Empty,
        [
            new("question", block => block.Step.Question),
            new("command", block => block.Step.Command),
            new("verdict", block => string.Join(' ', block.Excerpt.Explanation.Prepend(block.Excerpt.Verdict))),
            new("caveat", block => string.Concat(block.Excerpt.Caveats.Select(caveat => caveat.Text))),
            new("folder", block => block.Outcome.Folder),
        ],
        blocks);
}
