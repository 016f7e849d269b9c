using TwoLayerChainSim.Scenarios.Keys;
using TwoLayerChainSim.Scenarios.Settings;

namespace TwoLayerChainSim.Scenarios;

/// <summary>The lines and comments with which the command <c>new</c> begins a scenario.</summary>
internal static class ScenarioTemplate
{
    /// <summary>The keys and their comments. A starter is written even if no option sets it.</summary>
    private static readonly (string Key, bool IsStarter, string Comment)[] Lines =
    [
        ("environment", true, "measured links and devices; auto is metro-5g"),
        (Shorthands.Devices, true, "devices at all sites; auto is 10 at each"),
        (Shorthands.Attackers, true, "malicious devices, such as 20% or 3; auto is none"),
        ("episodes", true, "rounds of federated learning; auto is usually 8"),
        ("replications", true, "more give narrower intervals; auto is usually 4"),
        ("network.mec-nodes", true, "sites; auto is 4, or those of your files"),
        ("network.devices-per-mec", false, "devices at each site"),
        ("gmuc.shards", false, "groups of sites, each with its own chain"),
        ("load.tasks", false, "models that all shards train"),
        ("load.task-cells", false, "sites of each task; 0 for all"),
        ("two-layer.lmuc-committee", false, "voters at each site"),
        ("learning.program", false, "trains and scores the model"),
        ("learning.parameters", false, "model size for transfers and training times"),
        ("learning.mode", false, "real also measures accuracy"),
        ("attacks.malicious-fraction", false, "share of the devices that attack"),
        ("attacks.malfunctioning-mec-nodes", false, "sites that add noise"),
        ("attacks.malicious-mec-nodes", false, "compromised sites"),
        (CompareSettings.DesignsKey, true, "names in brackets; see list designs"),
    ];

    /// <summary>Gives a line with auto to each starter that the scenario states in no way.</summary>
    public static ImmutableArray<ResolvedValue> AddStarters(ResolvedScenario scenario)
    {
        bool IsMissing(string key) => Lines.Any(line => line.Key == key && line.IsStarter)
            && Shorthands.ListReplaced(key).Append(key).All(one => scenario[one].Stated is null);
        return ImmutableArray.CreateRange(
            scenario.Values, value => IsMissing(value.Key.Path) ? value with { Stated = ScenarioValue.Auto } : value);
    }

    /// <param name="command">The program that the comments name.</param>
    public static string WriteHead(string name, string command) =>
        $"{ScenarioSchema.Modeline}\n# Run it:     {command} compare {name}.yaml\n"
        + $"# Other keys: {command} list --keys\n";

    public static string GetComment(string key) => Array.Find(Lines, line => line.Key == key).Comment ?? "";
}
