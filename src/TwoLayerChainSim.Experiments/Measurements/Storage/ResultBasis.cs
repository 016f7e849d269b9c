using TwoLayerChainSim.Experiments.Scenario;

namespace TwoLayerChainSim.Experiments.Measurements;

/// <summary>What results follow from, a line each, and how that of two runs differs.</summary>
internal static class ResultBasis
{
    private const string VersionKey = "version";
    private const string SweptKeysKey = "keys that the verb sweeps";

    /// <summary>What keys have that nobody wrote, and that were not there when an earlier version wrote its results.</summary>
    private static readonly Lazy<Dictionary<string, string>> Defaults = new(() =>
        ScenarioReader.ReadText("{}", "defaults.yaml").Scenario!.Values.ToDictionary(value => value.Key.Path, value => value.Value.Yaml));

    /// <param name="sweptKeys">Names of the swept columns; they tell verbs apart.</param>
    /// <param name="configYaml">The resolved configuration.</param>
    public static string Of(string version, IEnumerable<string> sweptKeys, string configYaml) =>
        $"{VersionKey}: {version}\n{SweptKeysKey}: [{string.Join(", ", sweptKeys)}]\n{configYaml}";

    /// <summary>
    /// The keys with another value, a phrase each. The version is none of them: what differs between builds is compared elsewhere, and an
    /// earlier one may have had fewer keys, or other names for them.
    /// </summary>
    public static IReadOnlyList<string> Differences(string before, string now)
    {
        var (was, isNow) = (Entries(before), Entries(now));
        return
        [
            .. from key in was.Keys.Union(isNow.Keys)
               where key != VersionKey && !(key == InputFiles.Key && !was.ContainsKey(key))
               let change = (Was: Value(was, key), Is: Value(isNow, key))
               where change.Was != change.Is && !AreOneFile(key, change.Was, change.Is)
               select $"{key} was {change.Was}, is {change.Is}",
        ];
    }

    private static string Value(Dictionary<string, string> entries, string key) =>
        entries.GetValueOrDefault(key) ?? Defaults.Value.GetValueOrDefault(key, "absent");

    /// <summary>The first results had the whole path of a file.</summary>
    private static bool AreOneFile(string key, string was, string now) =>
        ScenarioKeys.IndexOf(key) is >= 0 and var index && ScenarioKeys.All[index].Kind == KeyKind.File
        && Path.IsPathRooted(was.Trim('"')) && Path.GetFileName(was.Trim('"')) == Path.GetFileName(now.Trim('"'));

    /// <summary>Dotted keys with their values, by the names that they have now; the items of a list are the value of its key.</summary>
    private static Dictionary<string, string> Entries(string basis)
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
            else if (line.IndexOf(": ", StringComparison.Ordinal) is > 0 and var end)
            {
                var key = ScenarioKeys.NameOf(line[0] == ' ' ? $"{section}.{line[..end].Trim()}" : line[..end]);
                entries[key] = key == SweptKeysKey
                    ? $"[{string.Join(", ", line[(end + 3)..^1].Split(", ").Select(ScenarioKeys.NameOf))}]"
                    : ScenarioKeys.WordOf(key, line[(end + 2)..]);
            }
        }

        return entries;
    }
}
