using TwoLayerChainSim.Scenarios.Environments;
using TwoLayerChainSim.Scenarios.Keys;
using TwoLayerChainSim.Scenarios.Options;
using TwoLayerChainSim.Scenarios.Settings;

namespace TwoLayerChainSim.Scenarios;

/// <summary>The plain scenario of a question without a file, which the command <c>new</c> also writes.</summary>
internal static class ScenarioTemplate
{
    public const string Designs = "[two-layer, flchain, blockfl-pow, vanilla-plain]";

    /// <summary>The keys and their comments. One without a value is written only if an option sets it.</summary>
    private static readonly (string Key, string? Value, string Comment)[] Lines =
    [
        ("environment", EnvironmentCatalog.Metro.Name, "measured links, devices and model size"),
        ("episodes", "8", "rounds of federated learning"),
        ("replications", "4", "more give narrower intervals"),
        ("network.mec-nodes", "4", "sites"),
        ("network.devices-per-mec", "10", "devices at each site"),
        ("gmuc.shards", null, "groups of sites, each with its own chain"),
        ("load.tasks", null, "models that all shards train"),
        ("load.task-cells", null, "sites of each task; 0 for all"),
        ("two-layer.lmuc-committee", null, "voters at each site"),
        ("consensus.leader", null, "Raft keeps its leader, and so does PBFT under a load"),
        ("learning.program", null, "trains and scores the model"),
        ("learning.parameters", null, "model size for transfers and training times"),
        ("learning.mode", null, "real also measures accuracy"),
        ("attacks.malicious-fraction", "0", "share of the devices that attack"),
        ("attacks.malfunctioning-mec-nodes", "0", "sites that add noise"),
        ("attacks.malicious-mec-nodes", null, "compromised sites"),
        (CompareSettings.DesignsKey, Designs, ""),
    ];

    public static string Write(string name) => WriteHead(name, "twolayerchain") + ScenarioWriter.Format(
        Lines.Where(line => line.Value is not null).Select(line => (line.Key, line.Value!, line.Comment))
            .Prepend(("name", name, "")));

    /// <param name="command">The program that the comments name.</param>
    public static string WriteHead(string name, string command) =>
        $"{ScenarioSchema.Modeline}\n# Run it:     {command} compare {name}.yaml\n"
        + $"# Other keys: {command} list --keys\n";

    /// <summary>Writes the comments that end a saved question. The template's other values count as chosen.</summary>
    public static string WriteMarks(ImmutableArray<ResolvedValue> values)
    {
        var marks = ChosenKeys.WriteTemplateMark(values[ScenarioKeys.IndexOf(Flag.Environment.Key)])
            + ChosenKeys.WriteMarks(values);
        const string Heading = "# Values that you did not choose. A line that you edit above counts as chosen.";
        return marks is "" ? "" : $"\n{Heading}\n{marks}";
    }

    public static string GetComment(string key) => Array.Find(Lines, line => line.Key == key).Comment ?? "";
}
