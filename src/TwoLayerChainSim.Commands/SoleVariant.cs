using TwoLayerChainSim.Scenarios.Options;

namespace TwoLayerChainSim.Commands;

/// <summary>The rule that options change a variant without rivals, since they could act on nothing else.</summary>
/// <remarks>Beside other designs, an option is for those, and a variant keeps its keys.</remarks>
internal static class SoleVariant
{
    /// <summary>Removes the keys that the options set from the last variant, also for the result files.</summary>
    public static void Apply(Question typed, ScenarioLayers layers)
    {
        if (FileDesigns.ListVariants(layers.Draft) is not [.. var others, var last])
        {
            return;
        }

        var changed = YieldTo(typed, last, layers.Draft);
        string[] replaced =
        [
            .. last.Changes.Except(changed.Changes).Select(change => $"{change.Key.Path}={change.Value.Yaml}"),
            .. last.Flags.Except(changed.Flags).Select(flag => $"{flag.Key}={flag.Value}"),
        ];
        if (replaced.Length == 0)
        {
            return;
        }

        var listed = layers.Draft[Variant.Key];
        var note = $"the options replace {string.Join(" and ", replaced)} in '{last.Name}'";
        layers.Diagnostics.Add(new(Severity.Warning, listed.Origin, Key: "", note) { IsNote = true });
        layers.Set([ResolvedValue.State(listed.Key, Variant.ToValue([.. others, changed]), listed.Origin)]);
    }

    /// <summary>Returns a variant without the keys and flags that the options set.</summary>
    /// <remarks>It keeps its scheme, and a built-in design all keys, because their names promise them.</remarks>
    public static Variant YieldTo(Question typed, Variant variant, ResolvedScenario scenario)
    {
        var ownScheme = variant.Changes.FirstOrDefault(change => change.Key.Path == DesignNames.Key);
        var scheme = SchemeCatalog.Find(ownScheme?.Value.Text ?? scenario.Settings.Scheme);
        var isBuiltIn = DesignNames.FindVariant(variant.Name) is not null;
        return variant with
        {
            Changes = variant.Changes.RemoveAll(
                change => !isBuiltIn && change != ownScheme && ReplacesKey(typed, change.Key.Path)),
            Flags = variant.Flags.RemoveAll(flag => ReplacesFlag(typed, Flag.Find(flag.Key)!, scheme)),
        };
    }

    /// <remarks>Crashed sites are added to the other faults, so neither replaces the other.</remarks>
    private static bool ReplacesKey(Question typed, string key) =>
        key == Flag.Crashed.Key ? typed.Sets(key) : typed.Names(key) || typed.AxisKeys.Contains(key);

    private static bool ReplacesFlag(Question typed, Flag flag, SchemeEntry scheme)
    {
        if (typed.Has(flag) || (flag.Shorthand is { } shorthand && typed.Sets(shorthand)))
        {
            return true;
        }

        return flag != Flag.Crashed && ReplacesKey(typed, flag.Keys.FirstOrDefault(scheme.Reads, flag.Key));
    }
}
