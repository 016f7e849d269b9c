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
    /// <param name="shown">The number of remedies in the short answer. The limits of the others are details.</param>
    public static IEnumerable<StudyFinding> List(
        PlanStudy study, PlanCandidate chosen, PlanAdvice advice, int shown = int.MaxValue)
    {
        StudyFinding Weigh(CaveatKind kind, Func<PlanLever, bool> isConcerned, string text) =>
            advice.Recommended.Take(shown).Any(remedy => isConcerned(remedy.Lever))
                ? new Caveat(kind, text)
                : new StudyFinding("further-remedy", Importance.Detail, text);

        var design = new PlanDesign(study.ScenarioOf(chosen));
        var switchesChain = advice.Recommended.Any(remedy => remedy.Lever.SwitchesChain);
        var dropsCheck = switchesChain && design.ChecksUpdates && design.KeepCheckAgainstAttackers().Length == 0;
        if (dropsCheck && design.FindOtherChain() is { ChecksUpdates: false } other)
        {
            const string Key = "aggregation.check";
            var hint = PlanWords.HintUnlessChosen(study, Key, $"; --set {Key}=reference adds one");
            var wayOut = other.Reads(Key) ? hint : string.Empty;
            yield return Weigh(
                CaveatKind.UncheckedUpdates, lever => lever.SwitchesChain,
                $"Unlike {design.Name}, {other.Name} was timed without a check for poisoned updates{wayOut}.");
        }

        if (!study.Scenario.Trains && advice.Recommended.Any(remedy => remedy.Lever.AffectsLearning))
        {
            yield return Weigh(
                CaveatKind.AccuracyNotSimulated, lever => lever.AffectsLearning,
                "Only time was simulated. Fewer or coarser updates, less training or a smaller model can cost "
                    + "accuracy.");
        }
    }
}
