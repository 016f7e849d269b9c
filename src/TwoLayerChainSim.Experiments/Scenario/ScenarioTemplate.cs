using System.Text;
using TwoLayerChainSim.Experiments.Scenario.Environments;

namespace TwoLayerChainSim.Experiments.Scenario;

/// <summary>
/// The starter scenario for a new study: the keys that most studies change, with their defaults and meanings.
/// </summary>
internal static class ScenarioTemplate
{
    private static readonly ImmutableArray<string> Keys =
    [
        "environment", "seed", "episodes", "replications",
        "network.mec-nodes", "network.devices-per-mec",
        "learning.partition", "learning.samples-per-device",
        "attacks.malicious-fraction", "attacks.malfunctioning-mec-nodes",
        "compare.accuracy-schemes", "compare.delay-schemes", "compare.delay-devices",
    ];

    /// <summary>Returns the YAML of a starter scenario.</summary>
    /// <param name="name">Name of the study.</param>
    /// <param name="command">The command name to show in the usage comments.</param>
    /// <param name="program">The user's training command as a YAML list; null for the built-in model.</param>
    /// <param name="scheme">A scheme to add to the default lists of compared schemes; null for none.</param>
    public static string Write(
        string name, string command = "twolayerchain", string? program = null, string? scheme = null)
    {
        var text = new StringBuilder($"""
            {ScenarioSchema.Modeline}
            # {command} compare {name}.yaml      draws accuracy and delay of the schemes
            # {command} validate {name}.yaml     lists everything that is wrong
            # All other keys and their defaults: {command} list --keys
            name: {name}

            """);
        var section = "";
        foreach (var key in Keys.Select(path => ScenarioKeys.All[ScenarioKeys.IndexOf(path)]))
        {
            if (key.Section != section)
            {
                section = key.Section;
                text.Append(CultureInfo.InvariantCulture, $"\n{section}:\n");

                if (section == "learning" && program is not null)
                {
                    text.Append(CultureInfo.InvariantCulture, $"  # What trains and scores\n  program: {program}\n");
                }
            }

            var indent = section.Length == 0 ? "" : "  ";
            text.Append(CultureInfo.InvariantCulture, $"{indent}# {key.Description}: {key.Allowed}\n");
            var value = key.Path switch
            {
                "compare.accuracy-schemes" or "compare.delay-schemes" when scheme is not null =>
                    key.Default.Replace("]", $", {scheme}]", StringComparison.Ordinal),

                // A new study starts with the measured values of a city with 5G, not with the default environment.
                "environment" => EnvironmentCatalog.Metro.Name,
                _ => key.Default,
            };
            text.Append(CultureInfo.InvariantCulture, $"{indent}{key.Leaf}: {value}\n");
        }

        return text.ToString();
    }
}
