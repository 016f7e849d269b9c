using TwoLayerChainSim.Commands.Sweep;
using TwoLayerChainSim.Scenarios.Options;
using TwoLayerChainSim.Scenarios.Settings;

namespace TwoLayerChainSim.Commands;

/// <summary>The options of a saved question that must act again, because other options or edits change it.</summary>
internal static class SavedOptions
{
    /// <summary>Adds these options to a question, as if the user had typed them again.</summary>
    /// <param name="file">The scenario file without the question's options.</param>
    public static Question Restore(Question question, ResolvedScenario file, bool isComparison)
    {
        question = isComparison ? RestoreShards(RestoreDevices(question, file), file) : question;
        return RestoreCrash(question, file);
    }

    /// <summary>Adds the saved lists of devices and attackers, whose own studies a grid of other lists lacks.</summary>
    public static Question RestoreLists(Question question, ResolvedScenario file)
    {
        (Flag Flag, string Key)[] lists =
            [(Flag.Devices, CompareSettings.SizesKey), (Flag.Attackers, CompareSettings.SharesKey)];
        bool IsOpen(Flag flag) => !question.Has(flag) && !question.Sets(flag.Key);
        var restored =
            from list in lists
            join axis in SavedLists.Read(file) on list.Flag.Name equals axis.Key
            where file[list.Key].ImpliedBy == list.Flag && IsOpen(list.Flag) && !question.Sets(list.Key)
            let values = new ScenarioOverride(axis.Key, string.Join(',', axis.Values))
            from option in axis.Fixed.Select(ScenarioOverride.Parse).Append(values)
            where IsOpen(Flag.Find(option.Key)!)
            select option;
        return question.WithFlags(restored);
    }

    /// <summary>Restores the total of devices of an axis that the options replace.</summary>
    private static Question RestoreDevices(Question question, ResolvedScenario file)
    {
        if (question.Has(Flag.Devices) || question.Sets(Flag.Devices.Key))
        {
            return question;
        }

        var replaced = Axis.FromSweep(file, CompareSettings.AxesKey).Where(axis => question.Flags.Keys.Any(axis.Sets));
        var totals = replaced.SelectMany(axis => axis.Fixed).Select(ScenarioOverride.Parse);
        return question.WithFlags(totals.Where(total => total.Key == Flag.Devices.Name));
    }

    /// <summary>Restores a list of shards if the designs are no longer those that it was applied to.</summary>
    private static Question RestoreShards(Question question, ResolvedScenario file)
    {
        var listed = file[Variant.Key];
        if (listed.ImpliedBy != Flag.Shards || question.Has(Flag.Shards))
        {
            return question;
        }

        bool HasShards(string design) =>
            file.With(new ScenarioOverride(DesignNames.Key, design)).Scenario?.Settings.HasAreaShards == true;
        var hasOtherDesigns = question.Designs.Length > 0
            ? question.Designs.Any(HasShards)
            : !question.Variants.IsEmpty || HasEditedDesigns(file);
        var counts = listed.Value.Variants.SelectMany(variant => variant.Flags)
            .Where(flag => flag.Key == Flag.Shards.Name).Select(flag => flag.Value);
        return hasOtherDesigns ? question.With(Flag.Shards, string.Join(',', counts.Distinct())) : question;
    }

    private static bool HasEditedDesigns(ResolvedScenario file)
    {
        var (listed, compare) = (file[Variant.Key], file.Settings.Compare);
        if (!compare.HasDesigns || !listed.Source.Replaced!.Value.Variants.IsEmpty)
        {
            return false;
        }

        var expanded = compare.Variants.Select(variant => DesignNames.FindId(variant.Family));
        return !expanded.Distinct().SequenceEqual(compare.Designs);
    }

    /// <summary>Restores the number of crashed sites, because the layout decides which sites crash first.</summary>
    private static Question RestoreCrash(Question question, ResolvedScenario file)
    {
        var key = Flag.Crashed.Key;
        if (file[key].ImpliedBy != Flag.Crashed || question.Flags.IsEmpty || question.Has(Flag.Crashed))
        {
            return question;
        }

        var crash = file.Settings.Faults.First(fault => fault.Spec.Name == Flag.Crashed.Name);
        return question.With(Flag.Crashed, $"{crash.Spec.Select.Nodes.Length}");
    }
}
