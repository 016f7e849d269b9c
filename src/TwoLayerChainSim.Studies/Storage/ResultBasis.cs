using System.Text;
using TwoLayerChainSim.Scenarios.Keys;
using TwoLayerChainSim.Scenarios.Migrating;
using TwoLayerChainSim.Studies.Storage.Disk;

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

    private const string PointsComment = "# Hash of the varied values ";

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

    /// <summary>Writes the comment of config.yaml that identifies the values which a study's points change.</summary>
    public static string WritePointsComment(ResolvedScenario scenario, IEnumerable<ResolvedScenario> points)
    {
        IEnumerable<string> ListChanges(ResolvedScenario point) =>
            from pair in point.Values.Zip(scenario.Values)
            let key = pair.First.Key
            where pair.First.Value.Yaml != pair.Second.Value.Yaml
            where key.Kind != KeyKind.Folder && !RecordedKeys.Contains(key.Path)
            select $"{key.Path}={pair.First.Value.SiText(key)}";
        var text = string.Join('\n', points.Select(point => string.Join(',', ListChanges(point))).Distinct());
        return $"{PointsComment}{FileHash.Compute(Encoding.UTF8.GetBytes(text))[..12]}\n";
    }

    /// <summary>Describes each key that has another value now, such as "seed was 9, is 1".</summary>
    public static IReadOnlyList<string> DescribeDifferences(string earlierBasis, string basis)
    {
        var earlier = ReadEntries(earlierBasis, marksDefaults: true);
        var current = ReadEntries(basis, marksDefaults: true);
        string[] differences =
        [
            .. from key in earlier.Keys.Union(current.Keys)
               let earlierValue = earlier.GetValueOrDefault(key, Absent)
               let value = current.GetValueOrDefault(key, Absent)
               where earlierValue != value
               select $"{key} was {earlierValue}, is {value}",
        ];
        return differences.Length > 0 ? differences : DescribeOtherChoices(earlierBasis, basis);
    }

    /// <summary>Describes the keys of equal value that only one of two studies may replace in its runs.</summary>
    private static string[] DescribeOtherChoices(string earlierBasis, string basis)
    {
        // A search that does not know its points in advance has no such comment.
        static string? FindPoints(string text) => StoredConfig.Find(text)?.FindComments(PointsComment).FirstOrDefault();
        if (FindPoints(basis) is { } points && points == FindPoints(earlierBasis))
        {
            return [];
        }

        // No command replaces a key outside the sections, so an added --seed 1 changes nothing.
        static IEnumerable<string> ListChosen(string text) =>
            StoredConfig.Find(text) is { } stored ? ChosenKeys.Read(stored).Where(key => key.Contains('.')) : [];
        var (earlier, current) = (ListChosen(earlierBasis), ListChosen(basis));
        return
        [
            .. earlier.Except(current).Select(key => $"{key} was set, is left to the command"),
            .. current.Except(earlier).Select(key => $"{key} was left to the command, is set"),
        ];
    }

    /// <summary>
    /// Returns true if a stored config.yaml has exactly the settings of a scenario. The
    /// <see cref="RecordedKeys"/> are ignored, because a scenario that has not run yet lacks their values.
    /// </summary>
    public static bool HasSameSettings(string storedYaml, ResolvedScenario scenario)
    {
        var stored = ReadEntries(storedYaml);
        return ReadEntries(scenario.ToYaml())
            .All(entry => RecordedKeys.Contains(entry.Key) || stored.GetValueOrDefault(entry.Key) == entry.Value);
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
    /// <param name="marksDefaults">True to tell a default that is written as a comment from the same value.</param>
    private static Dictionary<string, string> ReadEntries(string basis, bool marksDefaults = false)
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
                var isInSection = name[0] == ' ';
                var leaf = name.TrimStart(' ', '#');
                var isDefault = name.TrimStart().StartsWith('#') && (isInSection || ScenarioKeys.IsKey(leaf));
                var key = isInSection ? $"{section}.{leaf}" : isDefault ? leaf : name;
                entries[key] = isDefault && marksDefaults ? $"{value} by default" : value;
            }
        }

        return entries;
    }
}
