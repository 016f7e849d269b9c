using TwoLayerChainSim.Answers.Findings;
using TwoLayerChainSim.Answers.Findings.Caveats;
using TwoLayerChainSim.Commands.Plan.Advice;
using TwoLayerChainSim.Commands.Plan.Questions;
using TwoLayerChainSim.Commands.Plan.Search;

namespace TwoLayerChainSim.Commands.Plan.Answer;

/// <summary>The limits of a plan's advice that an operator must know before acting on it.</summary>
internal static class AdviceCaveats
{
    /// <param name="chosen">The candidate that the advice changes.</param>
    public static IEnumerable<StudyFinding> List(PlanStudy study, PlanCandidate chosen, PlanAdvice advice)
    {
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
