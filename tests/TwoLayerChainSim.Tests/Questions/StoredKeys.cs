using System.Text.RegularExpressions;

namespace TwoLayerChainSim.Tests.EndToEnd;

/// <summary>The keys of a config.yaml, read from its text so that a fault of the program's reader shows.</summary>
internal sealed class StoredKeys
{
    private const string NoDeployment =
        @"^(name|replications|total-devices|attackers|attack|compromised|crashed)$|^(compare|sweep|map|plan|stress)\.";

    private readonly Dictionary<string, (string Stated, string Used)> _values = [];

    public StoredKeys(string yaml)
    {
        var section = "";
        foreach (Match line in Regex.Matches(yaml, "(?m)^ *([a-z0-9-]+): ?(.*?)(?:  # = (.*))?$"))
        {
            var (name, stated, used) = (line.Groups[1].Value, line.Groups[2].Value, line.Groups[3]);
            if (stated == "")
            {
                section = $"{name}.";
            }
            else
            {
                _values.Add(section + name, (stated, used.Success ? used.Value : stated));
            }
        }
    }

    /// <summary>The value that the runs used.</summary>
    public string this[string key] => _values[key].Used;

    public bool IsAuto(string key) => _values[key].Stated == "auto";

    /// <summary>Lists the keys with other values, except those that only arrange a command's study.</summary>
    public IEnumerable<string> ListDifferences(StoredKeys other) =>
        _values.Keys.Where(key => !Regex.IsMatch(key, NoDeployment) && this[key] != other[key]);
}
