using TwoLayerChainSim.Answers.Formatting;
using TwoLayerChainSim.Commands.Plan.Advice;
using TwoLayerChainSim.Commands.Plan.Questions;
using TwoLayerChainSim.Model.Schemes.TwoLayer;
using TwoLayerChainSim.Scenarios.Options;

namespace TwoLayerChainSim.Commands.Plan.Answer;

/// <summary>The words on a planned variant: which of its keys a change keeps, and which must be set in it.</summary>
internal sealed class VariantText(Variant variant)
{
    /// <summary>The keys whose changes are named after a design. <c>--designs</c> would drop the variant.</summary>
    private static readonly string[] DesignKeys = [DesignNames.Key, TwoLayerOptions.CrossChainKey];

    /// <summary>The words for the keys that another design inherits; empty if the variant has only a scheme.</summary>
    public string OtherKeys => Settings.Length == 0 ? string.Empty : $"the other keys of {variant.Name}";

    private (string Key, string Value)[] Settings => field ??=
    [
        .. variant.Changes.Where(change => change.Key.Path != DesignNames.Key)
            .Select(change => (change.Key.Path, change.Value.Yaml)),
        .. variant.Flags.Select(flag => (flag.Key, flag.Value)),
    ];

    /// <returns>Null unless the plan is for a variant that the user wrote.</returns>
    public static VariantText? Find(PlanStudy study)
    {
        if (study.Scenario.Settings.Compare.Variants is not [.., var last])
        {
            return null;
        }

        // A user's variant may have the name of a scheme.
        var text = new VariantText(last);
        var isBuiltIn = DesignNames.FindVariant(last.Name) is not null || text.Settings.Length == 0;
        return last.IsOwn || !isBuiltIn ? text : null;
    }

    /// <summary>Says how to make the changes of an answer; empty without any.</summary>
    public string Describe(PlanVariation[] changes)
    {
        if (changes.Length == 0)
        {
            return string.Empty;
        }

        var pairs = Phrases.JoinFirst(
            from setting in Settings
            where !changes.All(change => change.Changes.Select(GetKey).Contains(Flag.GetKey(setting.Key)))
            select $"{setting.Key}={setting.Value}");
        var kept = pairs.Length == 0 ? string.Empty : $"Each change keeps {OtherKeys} ({pairs}).";
        string[] steps = [.. changes.Where(IsMadeInVariant).Select(DescribeStep)];
        return steps.Length == 0
            ? kept
            : $"{kept} In the variant {variant.Name}, set {string.Join("; or ", steps)}.".TrimStart();
    }

    /// <summary>Returns true if an option cannot make a change, or would drop the variant's keys.</summary>
    public bool IsMadeInVariant(PlanVariation change) =>
        change.Changes.Select(GetKey).Any(key => DesignKeys.Contains(key) || variant.Sets(key));

    private static string GetKey(ScenarioOverride change) => Flag.GetKey(Flag.Rename(change.Key));

    private string DescribeStep(PlanVariation change) =>
        $"{Phrases.Join(change.Changes.Select(DescribeKey))} for {change.Words}";

    /// <remarks>A variant must not have both a flag and its key.</remarks>
    private string DescribeKey(ScenarioOverride change)
    {
        // The bare key would give each shard a model of its own.
        var isByArea = change.Key == Flag.Shards.Key && !variant.Changes.Any(own => own.Key.Path == change.Key);
        var key = isByArea ? Flag.Shards.Name : change.Key;
        var flags = variant.Flags.Select(flag => flag.Key).Where(name => Flag.GetKeys(name).Contains(GetKey(change)));
        var replaced = flags.Where(name => name != key).Select(name => $" (in place of {name})");
        return $"{key}={change.Value}{replaced.FirstOrDefault()}";
    }
}
