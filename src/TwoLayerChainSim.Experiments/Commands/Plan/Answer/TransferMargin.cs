using TwoLayerChainSim.Experiments.Measurements;
using TwoLayerChainSim.Experiments.Studies.Planning;

namespace TwoLayerChainSim.Experiments.Reports;

/// <summary>The caveat that a plan meets its deadline by less than the <see cref="TransferError"/>.</summary>
internal static class TransferMargin
{
    /// <summary>The share of a deadline below which the error is lost in the noise of the runs.</summary>
    private const double MinShare = 0.02;

    /// <summary>Returns an empty text if the advice and its remedies have enough time to spare.</summary>
    public static string Describe(PlanStudy study, PlanResult result)
    {
        if (result.Chosen is null || !TransferError.HasFlows(study.ScenarioOf(result.Chosen).Settings))
        {
            return string.Empty;
        }

        var changes = result is DeadlineResult { Advice: var advice } ? advice.Recommended : [];
        var options = changes.Select(change => (Name: $" with {change.Step.Words}", change.Samples))
            .Prepend((Name: "", Samples: [.. result.Chosen.Samples]));
        var sentences =
            from target in study.Targets
            where target.IsQuantile && target.Task is null
            from option in options
            where option.Samples.Any(run => !run.Delays.IsEmpty)
            let seconds = target.Measure(option.Samples)
            let error = TransferError.Share * MeasureExchange(option.Samples)
            where error > MinShare * target.LimitSeconds
            where seconds <= target.LimitSeconds && seconds + error > target.LimitSeconds
            select $"Leave a margin: real TCP can take {EstimateText.Percent(TransferError.Share)} longer between "
                + $"sites. An episode{option.Name} would then take {EstimateText.WithUnit(seconds + error, "s")}.";
        return sentences.FirstOrDefault(string.Empty);
    }

    private static double MeasureExchange(ImmutableArray<PlanSample> runs) => runs.Average(
        run => run.Stages.Where(stage => stage.Stage == DelayStage.Exchange).Sum(stage => stage.Seconds));
}
