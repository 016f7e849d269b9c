using TwoLayerChainSim.Experiments.Scenario;

namespace TwoLayerChainSim.Experiments.Measurements;

/// <summary>
/// The basis of a result: a text with everything that determines its numbers. It has one line with the tool's version,
/// one with the keys that the command varies (sweeps), and then config.yaml. <c>--resume</c> compares the stored basis
/// with the current one.
/// </summary>
internal static class ResultBasis
{
    private const string VersionKey = "version";

    /// <summary>The label of the second line. A "verb" is a command of the program.</summary>
    private const string SweptKeysKey = "keys that the verb sweeps";

    /// <summary>The value shown in messages for an entry that one of the two texts lacks.</summary>
    private const string Absent = "absent";

    /// <summary>Keys that a study fills in when it starts, from the files and programs that it reads.</summary>
    private static readonly string[] RecordedKeys =
        [InputFiles.Key, "learning.data-name", "learning.data-sha256", "learning.program-sha256"];

    /// <param name="sweptKeys">Names of the swept columns; they differ between commands.</param>
    /// <param name="configYaml">The resolved configuration.</param>
    public static string Create(string version, IEnumerable<string> sweptKeys, string configYaml) =>
        $"{VersionKey}: {version}\n{SweptKeysKey}: [{string.Join(", ", sweptKeys)}]\n{configYaml}";

    public static string GetConfigYaml(string basis) => basis.Split('\n', 3)[^1];

    /// <summary>Describes each key that has another value now, such as "seed was 9, is 1".</summary>
    /// <remarks>The version number is ignored. A separate check compares the builds of the simulator.</remarks>
    public static IReadOnlyList<string> DescribeDifferences(string earlierBasis, string basis)
    {
        var earlier = ReadEntries(earlierBasis);
        var current = ReadEntries(basis);
        var differences = new List<string>();
        foreach (var key in earlier.Keys.Union(current.Keys).Where(key => key != VersionKey))
        {
            var earlierValue = earlier.GetValueOrDefault(key) ?? GetFormerValue(key);
            var value = current.GetValueOrDefault(key) ?? GetFormerValue(key);

            // A key is new if the earlier basis lacks it. Two kinds of new key are not reported:
            // - The list of input files, because the study fills it in.
            // - A key at its default. HasChangedDefaults tests whether that default changes the results.
            var isNewKeyAtDefault = !earlier.ContainsKey(key) && (key == InputFiles.Key || value == GetDefault(key));
            if (!isNewKeyAtDefault && !AreSameValue(key, earlierValue, value))
            {
                differences.Add($"{key} was {earlierValue}, is {value}");
            }
        }

        return differences;
    }

    /// <summary>
    /// Returns true if a key is missing from the earlier basis and now differs from its former value. The former value
    /// is the one with which the simulator ran before the key existed.
    /// </summary>
    public static bool HasChangedDefaults(string earlierBasis, string basis)
    {
        var earlier = ReadEntries(earlierBasis);
        return ReadEntries(basis).Any(entry => !earlier.ContainsKey(entry.Key)
            && ScenarioKeys.IsKey(entry.Key) && !RecordedKeys.Contains(entry.Key)
            && entry.Value != GetFormerValue(entry.Key));
    }

    /// <summary>
    /// Returns true if a scenario has exactly the settings of a stored config.yaml. The <see cref="RecordedKeys"/> are
    /// ignored, because a scenario that has not run yet lacks their values.
    /// </summary>
    public static bool HasSameSettings(string storedYaml, ResolvedScenario scenario)
    {
        var stored = ReadEntries(storedYaml);
        return ReadEntries(scenario.ToYaml()).All(entry => RecordedKeys.Contains(entry.Key)
            || AreSameValue(entry.Key, stored.GetValueOrDefault(entry.Key) ?? GetFormerValue(entry.Key), entry.Value));
    }

    /// <summary>Returns the value with which a version without this key ran.</summary>
    private static string GetFormerValue(string key) =>
        ScenarioKeys.IsKey(key) && ScenarioKeys.Get(key).Before is { } before ? before : GetDefault(key);

    private static string GetDefault(string key) =>
        ScenarioKeys.IsKey(key) ? ResolvedScenario.Default[key].Value.Yaml : Absent;

    private static bool AreSameValue(string key, string earlierValue, string value)
    {
        if (earlierValue == value)
        {
            return true;
        }

        // The first release stored the whole path of a file; later ones store its name.
        var earlierPath = earlierValue.Trim('"');
        return ScenarioKeys.IsKey(key) && ScenarioKeys.Get(key).Kind == KeyKind.File
            && Path.IsPathRooted(earlierPath) && Path.GetFileName(earlierPath) == Path.GetFileName(value.Trim('"'));
    }

    /// <summary>
    /// Reads the dotted keys and their values. Keys and choices that have been renamed get their current names.
    /// </summary>
    /// <remarks>
    /// It needs only three forms of line: "section:", a list item "- ...", and "key: value", which is indented inside
    /// a section.
    /// </remarks>
    private static Dictionary<string, string> ReadEntries(string basis)
    {
        var entries = new Dictionary<string, string>();
        var section = string.Empty;
        foreach (var line in basis.Split('\n'))
        {
            if (line.EndsWith(':'))
            {
                section = line[..^1];
            }
            else if (line.StartsWith('-'))
            {
                // The items of a list together are the value of its key.
                entries[section] = entries.GetValueOrDefault(section) + line;
            }
            else if (line.Split(": ", 2) is [var name, var value] && name.Length > 0)
            {
                var isInSection = name[0] == ' ';
                var key = ScenarioKeys.GetCurrentName(isInSection ? $"{section}.{name.Trim()}" : name);
                entries[key] = key == SweptKeysKey ? RenameKeys(value) : ScenarioKeys.GetCurrentValue(key, value);
            }
        }

        return entries;
    }

    private static string RenameKeys(string list) =>
        $"[{string.Join(", ", list.Trim('[', ']').Split(", ").Select(ScenarioKeys.GetCurrentName))}]";
}
