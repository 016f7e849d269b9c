using System.Collections.Frozen;
using TwoLayerChainSim.Model.World;
using TwoLayerChainSim.Scenarios.Environments;
using TwoLayerChainSim.Scenarios.Settings;

namespace TwoLayerChainSim.Scenarios.Keys;

/// <summary>The keys whose default is auto: their value follows from other keys, or a command chooses it.</summary>
/// <remarks>If neither happens, such a key has its ordinary value, the initial one of its property.</remarks>
internal static class AutoKeys
{
    public const string Word = "auto";

    private static readonly string[] OfDeployment =
    [
        "environment", "network.mec-nodes", "network.devices-per-mec", "network.hot-spot-radius",
        "network.min-distance", "network.hot-spot-distance-min", "network.hot-spot-distance-max", "radio.fading",
        "devices.cpu-min", "devices.cpu-max", BackboneOptions.TransferKey, BackboneOptions.RoutesKey, "backbone.sites",
        "backbone.server-site", "backbone.largest-component", "backbone.missing-position", "consensus.views-max",
        "consensus.entry-processing", "gmuc.batch-count", "gmuc.batch-time", "transactions.arrivals",
        "blade-fl.block-time", "backbone.rate",
    ];

    private static readonly string[] OfLearning =
    [
        "learning.partition", "learning.samples-per-device", "learning.validation-samples", "learning.train-samples",
        "reputation.success-probability-min", "reputation.success-probability-max", "stackelberg.pace",
        "stackelberg.margin", "stackelberg.mining-budget", "contract.frequency-unit", "aggregation.check",
        "two-layer.quality-check",
    ];

    private static readonly string[] OfAttacks =
    [
        "attacks.malicious-fraction", "attacks.malicious-mec-nodes", "attacks.target-from", "attacks.target-to",
        "collection.share", AttackSuite.LabelKey, AttackSuite.UpdateKey, AttackSuite.IdentitiesKey,
        AttackSuite.PlacementKey, AttackSuite.SamplesKey, AttackSuite.StrengthKey, AttackSuite.AlieKey,
        AttackSuite.VotesKey, "attacks.whitewashing", "attacks.strike-reputation", "attacks.skip-training",
    ];

    /// <summary>The length and number of runs, whether and what they train, and what a command searches.</summary>
    private static readonly string[] OfCommands =
    [
        "scheme", "episodes", ScenarioSettings.ReplicationsKey, "learning.mode", "learning.model", "consensus.patience",
        "gmuc.chains", "gmuc.shared-sending", "load.task-cells", CompareSettings.DesignsKey,
        "compare.accuracy-schemes", "compare.delay-schemes", CompareSettings.SizesKey, "compare.delay-episodes",
        "compare.delay-replications", CompareSettings.TargetsKey, "compare.what-if",
        "plan.byzantine-mec-nodes", StressSettings.SchemesKey, "stress.malicious-devices", "stress.replications",
    ];

    private static readonly FrozenSet<string> All =
    [
        .. OfDeployment, .. OfLearning, .. OfAttacks, .. OfCommands, .. Shorthands.Keys,
        .. EnvironmentCatalog.Entries.SelectMany(entry => entry.Values, (_, value) => value.Key),
    ];

    public static bool Contains(string key) => All.Contains(key);
}
