using TwoLayerChainSim.Commands.Plan.Questions;
using TwoLayerChainSim.Scenarios.Files.Inputs;
using TwoLayerChainSim.Scenarios.Keys;
using TwoLayerChainSim.Scenarios.Options;
using TwoLayerChainSim.Studies.Tables;

namespace TwoLayerChainSim.Commands;

/// <summary>The combinations of flags that a command refuses or cannot use.</summary>
internal static class FlagRules
{
    /// <exception cref="InputException">The question has such a combination.</exception>
    public static void Check(Question question, CommandTerms terms)
    {
        // Crashed sites are added to the other faults.
        foreach (var flag in Flag.All.Where(question.Has))
        {
            string?[] keys = [.. flag == Flag.Crashed ? [] : flag.Keys, flag.Shorthand, flag.PlanKey];
            if (keys.OfType<string>().FirstOrDefault(question.Sets) is { } key)
            {
                throw new InputException($"{flag.Option} and --set {key} set the same key; keep one");
            }
        }

        var list = new OptionLists(question, hasSeveralTasks: true).Flags
            .FirstOrDefault(flag => !(terms.Plans && (flag == Flag.Shards || PlanGrowth.Flags.Contains(flag))));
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

        if (terms.TakesOneDesign && question.Designs.Length + question.AllVariants.Length > 1)
        {
            throw new InputException("this command takes one design; compare takes several");
        }
    }

    /// <exception cref="InputException">The file of the question is invalid, or leaves no link to its rate.</exception>
    public static void CheckNetwork(Question question, ResolvedScenario draft)
    {
        // The count reads the file, so an invalid network is refused here even without a rate.
        var namesLinks = question.Has(Flag.Network) || question.Has(Flag.Backhaul);
        if (namesLinks && BackboneFile.CountUnratedLinks(draft) == 0 && question.Has(Flag.Backhaul))
        {
            throw new InputException(
                $"--backhaul has no effect, because {Path.GetFileName(draft.Settings.World.BackboneFile)} gives every "
                + "link its own rate; remove the rates from the file, or leave the option out");
        }
    }

    /// <summary>Warns of the values that the study does not take as they were given.</summary>
    public static void Warn(Question question, CommandTerms terms, ScenarioLayers layers)
    {
        var draft = layers.Draft;
        void Add(ValueOrigin origin, string problem) =>
            layers.Diagnostics.Add(new(Severity.Warning, origin, Key: "", problem));

        if (question.MayHaveSeparators)
        {
            Add(new(Flag.Devices.Option), "this is a list of sizes; write a single number without commas");
        }

        var attackers = draft[Shorthands.Attackers];
        var hasOneValue = attackers.IsSet && question.Attackers.Length < 2 && !draft.HasAxis(Flag.Attackers.Key);
        if (hasOneValue && draft[Flag.Attackers.Key].Origin != attackers.Origin && draft.IsSet(Shorthands.Compromised))
        {
            Add(attackers.Origin, "raised to one malicious device for each compromised site");
        }

        WarnOfOmittedTarget(question, terms, layers);
    }

    private static void WarnOfOmittedTarget(Question question, CommandTerms terms, ScenarioLayers layers)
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
