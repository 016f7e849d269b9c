using TwoLayerChainSim.Experiments.Scenario.Reading;

namespace TwoLayerChainSim.Experiments.Scenario;

/// <summary>Who decided the value of a key. Unlike a <see cref="ValueOrigin"/>, it is the same in a rerun.</summary>
internal enum Setter
{
    /// <summary>A scenario file, an option, an axis or a variant gave the value, or it follows from one.</summary>
    User,

    /// <summary>The key has its default, or the value of the environment.</summary>
    Default,

    /// <summary>The user left the value open, or an option's list may replace it. A rerun reads it.</summary>
    Assumption,

    /// <summary>A command computed the value from other keys. A rerun computes it again.</summary>
    Derivation,
}

/// <summary>The comments of config.yaml that record each key's <see cref="Setter"/>.</summary>
internal static class ChosenKeys
{
    private const string Prefix = "# Chosen ";
    private const int KeysPerLine = 3;

    public static string WriteComments(IEnumerable<ResolvedValue> values)
    {
        var keys = values.ToLookup(value => value.SetBy, value => value.Key.Path);
        var chosen = keys[Setter.User].Chunk(KeysPerLine).Select(line => Prefix + string.Join(", ", line));
        var assumed = keys[Setter.Assumption].Select(FormatAssumption);
        return string.Concat(chosen.Concat(assumed).Select(line => $"{line}\n"));
    }

    public static HashSet<string> Read(StoredConfig stored) =>
        [.. stored.FindComments(Prefix).SelectMany(line => line.Split(", ")).Select(ScenarioKeys.GetCurrentName)];

    /// <summary>Returns the setter of each key of a config.yaml.</summary>
    /// <remarks>
    /// A value that does not follow from the recorded keys is the user's too. Its line was edited, or the file is from
    /// a release without the record.
    /// </remarks>
    public static Func<string, Setter> Restore(StoredConfig stored, IEnumerable<ResolvedValue> lines)
    {
        var chosen = Read(stored);
        bool IsAssumed(string key) => stored.Comments.Contains(FormatAssumption(key));
        var needed = Reduce([.. lines], isKept: key => chosen.Contains(key) || IsAssumed(key));
        return key => IsAssumed(key) ? Setter.Assumption : needed[key].SetBy;
    }

    /// <summary>Returns the scenario that sets only the kept keys, and those that its defaults would miss.</summary>
    /// <param name="values">Written values, which the result repeats.</param>
    public static ResolvedScenario Reduce(ResolvedValue[] values, Predicate<string> isKept)
    {
        var layers = ScenarioLayers.CreateEmpty(FormerBehaviour.None);
        layers.Set(values.Where(value => isKept(value.Key.Path)));
        while (ListMissing(layers, values) is [var first, ..] missing)
        {
            // Each added key may move dependent defaults, so those are added last, and one by one.
            var independent = missing.Where(value => !DependentDefaults.Keys.Contains(value.Key.Path));
            layers.Set(independent.DefaultIfEmpty(first));
        }

        return layers.Draft;
    }

    private static ResolvedValue[] ListMissing(ScenarioLayers layers, ResolvedValue[] values)
    {
        var draft = DependentDefaults.Apply(layers.Draft, FormerBehaviour.None);
        return Array.FindAll(
            values, one => !draft.IsWritten(one.Key.Path) && draft[one.Key.Path].Value.Yaml != one.Value.Yaml);
    }

    private static string FormatAssumption(string key) => $"# The {key} was assumed.";
}
