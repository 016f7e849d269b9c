using System.Text;
using TwoLayerChainSim.Experiments.Scenario;
using TwoLayerChainSim.Experiments.Scenario.Environments;

namespace TwoLayerChainSim.Experiments.Measurements;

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

    private const string OldMetricComment = "# Drawn";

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
    /// <remarks>The version number is ignored. A separate check compares the builds of the simulator.</remarks>
    public static IReadOnlyList<string> DescribeDifferences(string earlierBasis, string basis)
    {
        var isSameRevision = GetRevision(earlierBasis) == GetRevision(basis);
        var earlier = ReadEntries(earlierBasis, marksDefaults: isSameRevision);
        var current = ReadEntries(basis, marksDefaults: isSameRevision);

        // Older revisions stored the options of a sweep only as comments. All revisions have the comments on the axes.
        string[] ignored = isSameRevision ? [VersionKey] : [VersionKey, OldMetricComment, .. SweepKeys];
        var differences = new List<string>();
        foreach (var key in earlier.Keys.Union(current.Keys).Except(ignored))
        {
            var earlierValue = earlier.GetValueOrDefault(key) ?? GetFormerValue(key, earlier);
            var value = current.GetValueOrDefault(key) ?? GetFormerValue(key, earlier);

            // A key is new if the earlier basis lacks it. Two kinds of new key are not reported:
            // - The lists of input files and overrides, because the study fills them in.
            // - A key at its default. HasChangedDefaults tests whether that default changes the results.
            var isFilledIn = key is InputFiles.Key or CompareSettings.OverridesKey;
            var isNewKeyAtDefault = !earlier.ContainsKey(key) && (isFilledIn || value == GetDefault(key));
            if (!isNewKeyAtDefault && !AreSameValue(key, earlierValue, value))
            {
                differences.Add($"{key} was {earlierValue}, is {value}");
            }
        }

        return isSameRevision && differences is [] ? DescribeOtherChoices(earlierBasis, basis) : differences;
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
    /// Returns true if a key is missing from the earlier basis and now differs from its former value. The former value
    /// is the one with which the simulator ran before the key existed.
    /// </summary>
    public static bool HasChangedDefaults(string earlierBasis, string basis)
    {
        var earlier = ReadEntries(earlierBasis);
        return ReadEntries(basis).Any(entry => !earlier.ContainsKey(entry.Key)
            && ScenarioKeys.IsKey(entry.Key) && !RecordedKeys.Contains(entry.Key)
            && entry.Value != GetFormerValue(entry.Key, earlier));
    }

    /// <summary>
    /// Returns true if a stored config.yaml is of this revision and has exactly the settings of a scenario. The
    /// <see cref="RecordedKeys"/> are ignored, because a scenario that has not run yet lacks their values.
    /// </summary>
    public static bool HasSameSettings(string storedYaml, ResolvedScenario scenario)
    {
        var stored = ReadEntries(storedYaml);
        return GetRevision(storedYaml) == ModelRevision.Current
            && ReadEntries(scenario.ToYaml())
                .All(entry => RecordedKeys.Contains(entry.Key) || stored.GetValueOrDefault(entry.Key) == entry.Value);
    }

    /// <summary>Returns the stored axes and metrics of a sweep, which options may have added to its scenario.</summary>
    public static IEnumerable<ScenarioOverride> ListSweepKeys(string storedYaml) => ReadEntries(storedYaml)
        .Where(entry => SweepKeys.Contains(entry.Key) && entry.Value != GetDefault(entry.Key))
        .Select(entry => new ScenarioOverride(entry.Key, entry.Value));

    private static int? GetRevision(string basis) => StoredConfig.Find(basis)?.Revision;

    /// <summary>Returns the value with which a version without this key ran.</summary>
    /// <remarks>Before they were keys, the choices that an environment presets followed from its name.</remarks>
    private static string GetFormerValue(string key, Dictionary<string, string> earlier) =>
        (ScenarioKeys.IsKey(key) ? ScenarioKeys.Get(key).Before : null)
        ?? FormerValue.All.FirstOrDefault(former => former.Key == key && SetsRelatedKey(former, earlier))?.Value
        ?? EnvironmentCatalog.Entries.FirstOrDefault(entry => entry.Name == earlier.GetValueOrDefault("environment"))
            ?.Find(key)?.Value
        ?? GetDefault(key);

    private static bool SetsRelatedKey(FormerValue former, Dictionary<string, string> entries) =>
        (entries.TryGetValue(former.RelatedKey, out var value) && value != GetDefault(former.RelatedKey))
        || entries.Values.Any(former.IsRelatedSetIn);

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
                var key = ScenarioKeys.GetCurrentName(isInSection ? $"{section}.{leaf}" : isDefault ? leaf : name);
                value = key == SweptKeysKey ? RenameKeys(value) : ScenarioKeys.GetCurrentValue(key, value);
                entries[key] = isDefault switch
                {
                    true when marksDefaults => $"{value} by default",

                    // Earlier releases did not derive these values, although the user wrote the same keys.
                    true when key is "compare.delay-devices" or "attacks.malfunctioning-mec-nodes" => GetDefault(key),
                    _ => value,
                };
            }
        }

        return entries;
    }

    private static string RenameKeys(string list) =>
        $"[{string.Join(", ", list.Trim('[', ']').Split(", ").Select(ScenarioKeys.GetCurrentName))}]";
}
