using TwoLayerChainSim.Scenarios.Files.Inputs;
using TwoLayerChainSim.Scenarios.Options;
using TwoLayerChainSim.Studies.Tables;

namespace TwoLayerChainSim.Commands;

/// <summary>The combinations of flags that a command refuses or cannot use.</summary>
internal static class FlagRules
{
    /// <exception cref="InputException">The question has such a combination.</exception>
    public static void Check(Question question, CommandTerms terms)
    {
        // Plan keeps its sizes in keys of its own, and a scenario's other values never contradicted them.
        // Crashed sites are added to the other faults.
        var flags = Flag.All.Remove(Flag.Crashed)
            .Where(flag => !terms.Plans || flag.IsLiteral || flag.Form == FlagForm.Word);
        foreach (var flag in flags.Where(question.Has))
        {
            if (flag.Keys.FirstOrDefault(question.Sets) is { } key)
            {
                throw new InputException($"{flag.Option} and --set {key} set the same key; keep one");
            }
        }

        var list = new OptionLists(question, hasSeveralTasks: true).Flags
            .FirstOrDefault(flag => !(terms.Plans && flag == Flag.Shards));
        if (list is not null && terms.Lists == ListUse.Refused)
        {
            throw Question.Reject(list, question.Flags[list], "one value; compare takes a list, and so does sweep");
        }

        // As a value of the key, 0 means that there is no common budget.
        if (question.ListValues(Flag.Budget).Any(text => CsvNumbers.TryParse(text) == 0))
        {
            throw Question.Reject(Flag.Budget, question.Flags[Flag.Budget], "tokens above 0, such as 0.5, or enough");
        }

        var listsIncentives = question.Keys.Any(key => key.Option == "--incentive" && key.Value.Contains(','));
        if (listsIncentives && terms.Lists != ListUse.Comparison)
        {
            throw new InputException("--incentive: give one name; compare takes a list");
        }

        if (terms.DesignsKey == DesignNames.Key && question.Designs.Length + question.AllVariants.Length > 1)
        {
            throw new InputException("this command takes one design; compare takes several");
        }
    }

    public static void WarnOfOmittedTarget(Question question, CommandTerms terms, ScenarioLayers layers)
    {
        if (!terms.OmitsTimeToAccuracy || !question.Has(Flag.TargetAccuracy) || !layers.Draft.Trains)
        {
            return;
        }

        if (!layers.Draft.Settings.Plan.Targets.Any(target => target.Contains("to_accuracy", StringComparison.Ordinal)))
        {
            const string Problem = "has no effect on this answer; run, compare and sweep give the time to a target";
            layers.Diagnostics.Add(new(Severity.Warning, new(Flag.TargetAccuracy.Option), Key: "", Problem));
        }
    }
}
