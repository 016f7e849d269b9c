using TwoLayerChainSim.Experiments.Scenario.Environments;

namespace TwoLayerChainSim.Experiments.Scenario;

/// <summary>The plain scenario of a question without a file, which the command <c>new</c> also writes.</summary>
internal static class ScenarioTemplate
{
    private const int CommentColumn = 30;

    /// <summary>The keys in the order of the file. One without a value is written only if an option sets it.</summary>
    private static readonly (string Key, string? Value, string Comment)[] Lines =
    [
        ("environment", EnvironmentCatalog.Metro.Name, "measured links, devices and model size"),
        ("episodes", "8", "rounds of federated learning"),
        ("replications", "4", "more give narrower intervals"),
        ("network.mec-nodes", "4", "sites"),
        ("network.devices-per-mec", "10", "devices at each site"),
        ("gmuc.shards", null, "groups of sites, each with its own chain"),
        ("gmuc.chains", null, ""),
        ("gmuc.shared-sending", null, ""),
        ("load.tasks", null, "all shards train one model ..."),
        ("load.task-cells", null, "... at all sites"),
        ("learning.program", null, "trains and scores the model"),
        ("learning.parameters", null, "model size for transfers and training times"),
        ("learning.mode", null, "real also measures accuracy"),
        ("attacks.malicious-fraction", "0", "share of the devices that flip labels"),
        ("attacks.malfunctioning-mec-nodes", "0", "sites that add noise; for hacked ones, see the scenario bad-sites"),
        (CompareSettings.DesignsKey, "[two-layer, flchain, blockfl-pow, vanilla-plain]", ""),
    ];

    /// <summary>Returns the YAML of the plain scenario.</summary>
    /// <param name="command">The command name to show in the usage comments.</param>
    /// <param name="changes">Values that replace those of the template; the last one of a key counts.</param>
    public static string Write(
        string name, string command = "twolayerchain", params IEnumerable<ScenarioOverride> changes)
    {
        List<string> text =
        [
            ScenarioSchema.Modeline, $"# Run it:     {command} compare {name}.yaml",
            $"# Other keys: {command} list --keys", $"name: {name}",
        ];
        var sections =
            from line in Lines
            let key = ScenarioKeys.Get(line.Key)
            let value = changes.LastOrDefault(change => change.Key == line.Key).Value ?? line.Value
            where value is not null
            let entry = $"{(key.Section.Length == 0 ? "" : "  ")}{key.Leaf}: {value}"
            group line.Comment.Length == 0 ? entry : $"{entry,-CommentColumn} # {line.Comment}" by key.Section;
        foreach (var section in sections)
        {
            text.AddRange(section.Key.Length == 0 ? section : ["", $"{section.Key}:", .. section]);
        }

        return string.Join('\n', text) + "\n";
    }
}
