using TwoLayerChainSim.Answers.Formatting;
using TwoLayerChainSim.Commands.Plan.Questions;
using TwoLayerChainSim.Commands.Plan.Results;
using TwoLayerChainSim.Commands.Plan.Search;
using TwoLayerChainSim.Studies.Results;

namespace TwoLayerChainSim.Commands.Plan.Answer;

/// <summary>The caveat that a plan meets its deadline by less than the <see cref="TransferError"/>.</summary>
internal static class TransferMargin
{
    /// <summary>The share of a deadline below which the error is lost in the noise of the runs.</summary>
    private const double MinShare = 0.02;

    /// <summary>Returns an empty text if all that the answer calls on time has enough time to spare.</summary>
    public static string Describe(PlanStudy study, PlanResult result)
    {
        if (result.Chosen is null || !TransferError.HasFlows(study.ScenarioOf(result.Chosen).Settings))
        {
            return string.Empty;
        }

        var sentences =
            from target in study.Targets
            where target.IsQuantile && target.Task is null
            from option in ListOptions(result)
            where option.Samples.Any(run => !run.Delays.IsEmpty)
            let seconds = target.Measure(option.Samples)
            let error = TransferError.Share * MeasureExchange(option.Samples)
            where error > MinShare * target.LimitSeconds
            where seconds <= target.LimitSeconds && seconds + error > target.LimitSeconds
            select $"Leave a margin: real TCP can take {EstimateText.Percent(TransferError.Share)} longer between "
                + $"sites. An episode{option.Name} would then take {EstimateText.WithUnit(seconds + error, "s")}.";
        return sentences.FirstOrDefault(string.Empty);
    }

    private static IEnumerable<(string Name, ImmutableArray<PlanSample> Samples)> ListOptions(PlanResult result)
    {
        yield return ("", [.. result.Chosen!.Samples]);
        if (result is not DeadlineResult deadline)
        {
            yield break;
        }

        foreach (var change in deadline.Advice.Recommended.Concat(deadline.Advice.FoundHeadroom))
        {
            yield return ($" with {change.Step.Words}", change.Samples);
        }
    }

    private static double MeasureExchange(ImmutableArray<PlanSample> runs) => runs.Average(
        run => run.Stages.Where(stage => stage.Stage == DelayStage.Exchange).Sum(stage => stage.Seconds));
}
