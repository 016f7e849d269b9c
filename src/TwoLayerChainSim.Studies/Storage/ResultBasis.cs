using TwoLayerChainSim.Scenarios.Keys;
using TwoLayerChainSim.Scenarios.Migrating;

namespace TwoLayerChainSim.Studies.Storage;

/// <summary>
/// The basis of a result: a text with everything that determines its numbers. It has one line with the tool's version,
/// one with the keys that the command varies, and then config.yaml. <c>--resume</c> compares the stored basis with the
/// current one.
/// </summary>
internal static class ResultBasis
{
    private const string VersionKey = "version";

    /// <summary>The label of the second line. A "verb" is a command of the program.</summary>
    private const string SweptKeysKey = "keys that the verb sweeps";

    private const string Absent = "absent";

    private static readonly string[] SweepKeys = ["sweep.axes", "sweep.metrics"];

    /// <summary>Keys that a study fills in when it starts, from the files and programs that it reads.</summary>
    private static readonly string[] RecordedKeys =
        [InputFiles.Key, "learning.data-name", "learning.data-sha256", "learning.program-sha256"];

    /// <param name="sweptKeys">Names of the swept columns; they differ between commands.</param>
    /// <param name="configYaml">The resolved configuration.</param>
    public static string Create(string version, IEnumerable<string> sweptKeys, string configYaml) =>
        $"{VersionKey}: {version}\n{SweptKeysKey}: [{string.Join(", ", sweptKeys)}]\n{configYaml}";

    public static string GetConfigYaml(string basis) => basis.Split('\n', 3)[^1];

    public static string GetVersion(string basis) => ReadEntries(basis).GetValueOrDefault(VersionKey, Absent);

    /// <summary>Returns the swept keys, under their current names.</summary>
    public static string[] GetSweptKeys(string basis) =>
    [
        .. ReadEntries(basis).GetValueOrDefault(SweptKeysKey, "").Trim('[', ']')
            .Split(", ", StringSplitOptions.RemoveEmptyEntries).Select(ScenarioKeys.GetCurrentName),
    ];

    /// <summary>Describes each key that has another value now, such as "seed was 9, is 1".</summary>
    public static IReadOnlyList<string> DescribeDifferences(string earlierBasis, string basis)
    {
        var (earlier, current) = (ReadEntries(earlierBasis), ReadEntries(basis));
        return
        [
            .. from key in earlier.Keys.Union(current.Keys)
               let earlierValue = earlier.GetValueOrDefault(key, Absent)
               let value = current.GetValueOrDefault(key, Absent)
               where earlierValue != value
               select $"{key} was {Describe(earlierValue)}, is {Describe(value)}",
        ];

        static string Describe(string value) =>
            value.Split(StoredConfig.UsedValuePrefix) is [var stated, var used] ? $"{stated} ({used})" : value;
    }

    /// <summary>
    /// Returns true if a stored config.yaml has exactly the settings of a scenario. The
    /// <see cref="RecordedKeys"/> are ignored, because a scenario that has not run yet lacks their values.
    /// </summary>
    public static bool HasSameSettings(string storedYaml, ResolvedScenario scenario)
    {
        // Each command chooses for itself what is auto.
        static string? GetStated(string? value) => value?.Split(StoredConfig.UsedValuePrefix)[0];
        var stored = ReadEntries(storedYaml);
        return ReadEntries(scenario.ToYaml()).All(entry => RecordedKeys.Contains(entry.Key)
            || GetStated(stored.GetValueOrDefault(entry.Key)) == GetStated(entry.Value));
    }

    /// <summary>Returns the stored axes and metrics of a sweep, which options may have added to its scenario.</summary>
    public static IEnumerable<ScenarioOverride> ListSweepKeys(string storedYaml) => ReadEntries(storedYaml)
        .Where(entry => SweepKeys.Contains(entry.Key))
        .Where(entry => entry.Value != ResolvedScenario.Default[entry.Key].Value.Yaml)
        .Select(entry => new ScenarioOverride(entry.Key, entry.Value));

    /// <summary>Reads the dotted keys and their values.</summary>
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
                entries[section] = entries.GetValueOrDefault(section) + line;
            }
            else if (line.Split(": ", 2) is [var name, var value] && name.Length > 0)
            {
                entries[name[0] == ' ' ? $"{section}.{name.Trim()}" : name] = value;
            }
        }

        return entries;
    }
}
