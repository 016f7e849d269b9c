using TwoLayerChainSim.Answers.Findings;
using TwoLayerChainSim.Answers.Findings.Caveats;
using TwoLayerChainSim.Answers.Formatting;
using TwoLayerChainSim.Commands.Plan.Advice;
using TwoLayerChainSim.Commands.Plan.Questions;
using TwoLayerChainSim.Commands.Plan.Results;
using TwoLayerChainSim.Commands.Plan.Search;
using TwoLayerChainSim.Scenarios.Environments;
using TwoLayerChainSim.Scenarios.Resolving;

namespace TwoLayerChainSim.Commands.Plan.Answer;

/// <summary>The limits of a plan's advice that an operator must know before acting on it.</summary>
internal static class AdviceCaveats
{
    /// <summary>Says what the advice takes with the model of compare; nothing if it has that or the user's.</summary>
    public static IEnumerable<StudyFinding> DescribeAssumedModel(PlanStudy study, PlanResult result)
    {
        // The assumptions of a load name the options that restore the model.
        if (study.HasTotalLoad || EnvironmentModel.FindReplaced(study.Scenario) is not { } model)
        {
            return [];
        }

        const string Advice = "Give the size of yours with --model-size.";
        var opening = $"With compare's model of {ScenarioWork.FormatModelSize(model.Parameters)}";
        if (result.SecondsWithEnvironmentModel is not { } seconds)
        {
            return Caveat.From(CaveatKind.AssumedModel, $"{opening} ({model.Options}), it takes far longer. {Advice}");
        }

        var delay = EstimateText.WithUnit(seconds, "s", digits: 2);
        var state = PlanWords.NameState(study, result.Judged) is { } sites ? $" with {sites}" : string.Empty;
        return Caveat.From(CaveatKind.AssumedModel, $"{opening}, an episode takes about {delay}{state}. {Advice}");
    }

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
