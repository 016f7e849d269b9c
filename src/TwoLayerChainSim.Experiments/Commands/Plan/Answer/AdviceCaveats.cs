using TwoLayerChainSim.Experiments.Commands.Plan.Advice;
using TwoLayerChainSim.Experiments.Commands.Plan.Questions;
using TwoLayerChainSim.Experiments.Commands.Plan.Search;
using TwoLayerChainSim.Experiments.Reports;

namespace TwoLayerChainSim.Experiments.Commands.Plan.Answer;

/// <summary>The limits of a plan's advice that an operator must know before acting on it.</summary>
internal static class AdviceCaveats
{
    public static StudyFinding AssumedModel { get; } = new Caveat(
        CaveatKind.AssumedModel,
        "The assumed model is very small. Give the size of yours, for example with --model-size 5MB.");

    /// <param name="chosen">The candidate that the advice changes.</param>
    public static IEnumerable<StudyFinding> List(PlanStudy study, PlanCandidate chosen, PlanAdvice advice)
    {
        if (PlanAssumptions.HasAssumedModel(study.Scenario))
        {
            yield return AssumedModel;
        }

        var design = new PlanDesign(study.ScenarioOf(chosen));
        var switchesChain = advice.Recommended.Any(remedy => remedy.Lever.SwitchesChain);
        var dropsCheck = switchesChain && design.ChecksUpdates && design.KeepCheckAgainstAttackers().Length == 0;
        if (dropsCheck && design.FindOtherChain() is { ChecksUpdates: false } other)
        {
            const string Key = "aggregation.check";
            var hint = PlanWords.HintUnlessChosen(study, Key, $"; --set {Key}=reference adds one");
            var wayOut = other.Reads(Key) ? hint : string.Empty;
            yield return new Caveat(
                CaveatKind.UncheckedUpdates,
                $"Unlike {design.Name}, {other.Name} was timed without a check for poisoned updates{wayOut}.");
        }

        if (!study.Scenario.Trains && advice.Recommended.Any(remedy => remedy.Lever.AffectsLearning))
        {
            yield return new Caveat(
                CaveatKind.AccuracyNotSimulated,
                "Only time was simulated. Fewer or coarser updates, less training or a smaller model can cost "
                    + "accuracy.");
        }
    }
}
