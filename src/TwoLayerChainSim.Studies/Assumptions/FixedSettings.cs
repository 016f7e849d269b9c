using TwoLayerChainSim.Scenarios.Files.Inputs;
using TwoLayerChainSim.Scenarios.Files.Training;
using TwoLayerChainSim.Scenarios.Keys;
using TwoLayerChainSim.Scenarios.Options;
using TwoLayerChainSim.Scenarios.Settings;

namespace TwoLayerChainSim.Studies.Assumptions;

/// <summary>The settings that a review of assumptions does not vary, grouped by the reason.</summary>
/// <remarks>
/// Most define what is being compared, so they are not assumptions. Every scenario key is here or in
/// <see cref="AssumptionCatalog"/>.
/// </remarks>
internal static class FixedSettings
{
    /// <summary>The groups. Each reason completes a sentence that starts with "The setting".</summary>
    public static ImmutableArray<(string Reason, string[] Keys)> Groups { get; } =
    [
        ("is a label or a record, and changes no result",
        [
            "name", "description", "input-files", "learning.data-name", "learning.data-sha256",
            "learning.program-sha256", "learning.program-timeout", "expect.verdicts", "device-table",
        ]),
        ("sets the length and the random numbers of a study",
        [
            "seed", "episodes", "replications", "learning.mode", "learning.train-samples", "learning.test-samples",
        ]),
        ("says what a command compares, measures or searches",
        [
            .. Shorthands.Keys,
            "scheme", "incentive", "delays", "time-unit", "compare.accuracy-schemes", "compare.partition",
            "compare.paper-episodes", "compare.delay-schemes", "compare.warm-up", "compare.city-sites",
            CompareSettings.SharesKey, CompareSettings.OverridesKey,
            "compare.city-devices", "compare.malicious-validators", "compare.designs", "compare.studies",
            "compare.trade-off", CompareSettings.DelayAttackersKey,
            "compare.incentives", CompareSettings.TargetsKey, "compare.delay-replications", "compare.delay-episodes",
            "compare.delay-devices", "compare.delay-mec-nodes", "compare.stated-delays", "compare.variants",
            "compare.what-if", "compare.axes", "compare.answer", "compare.ablation",
            "sweep.axes", "sweep.metrics", "map.x", "map.y", "map.between", "map.by",
            "plan.devices", "plan.sites", "plan.deadline", "plan.outages", "plan.model-size", "plan.vary",
            "plan.prices", "plan.targets", "plan.byzantine-mec-nodes", "plan.runs", "plan.confirm", "plan.growth",
            "stress.byzantine-mec-nodes",
            "stress.malicious-devices", "stress.misbehaviours", "stress.targets", "stress.taken", "stress.trials",
            "stress.suite", "stress.attacks", "stress.partitions", "stress.max-accuracy-loss",
            "stress.max-backdoor-success", "stress.max-undecided", "stress.max-slowdown", "stress.confirm",
            "stress.schemes", "stress.replications", "consensus.client", "consensus.replies",
        ]),
        ("describes the user's own network, devices, data or model",
        [
            "backbone.file", "backbone.sites", "backbone.site-names", "backbone.cells-at-sites", LinkChanges.Key,
            ServerSite.Key, "backbone.largest-component", "backbone.missing-position", "backbone.regions",
            "backbone.round-trips", "backbone.transfer", "backbone.routes",
            LoadAssumptions.HotShareKey, LoadAssumptions.WeightsKey,
            "devices.cpu-shares", "movement.trace-file", "movement.trace-offset", "learning.data",
            "learning.program-directory",
            "learning.data-directory", "learning.split", "learning.program", "learning.model", "learning.hidden-units",
            "network.device-file", "devices.trace-file", "device-rules", "learning.validation-source",
            DataFiles.LabelKey, DataFiles.DeviceKey, DataFiles.SiteKey, DataFiles.IgnoreKey,
            DataFiles.CategoriesKey, ScenarioSettings.ColumnsKey, Flag.Validators.Key,
        ]),
        ("changes the work that an episode does, so that delays would not be comparable",
        [
            "load.parameters", "load.task-episodes", "attacks.first-episode",
            "load.tasks", "load.task-cells", "gmuc.shards", "gmuc.strategy", "learning.deadline",
            "two-layer.selected-devices", "flchain.mode", "flchain.block-share", "blade-fl.clients",
            "consensus.views-max", "consensus.patience", "crowdsensing.datum-samples",
            "crowdsensing.submission-deadline", "crowdsensing.max-rounds", "smart-contract.scorers",
            "collection.sample", "collection.share", "collection.deadline", "collection.minimum", "collection.drop-out",
        ]),
        ("states a privacy requirement",
        [
            "privacy.noise", "privacy.epsilon", "privacy.delta", "privacy.protects", "privacy.formula", "privacy.decay",
            "privacy.group", "privacy.threshold", "privacy.budgets", "privacy.probe",
        ]),
        ("defines a specific attack; the command stress varies attacks",
        [
            "faults", "attacks.target-from", "attacks.target-to", "blockfl.attacker-share",
            TargetedClasses.ByPositionKey,
            "network.servers-fail", "crowdsensing.forged-submissions", "crowdsensing.replayed-submissions",
            "attacks.backdoor-share", "attacks.trigger-size", "attacks.knowledge", "attacks.alie-z",
            "attacks.min-max-direction", "attacks.sybil-identities", "attacks.whitewashing",
            "attacks.whitewashing-wait", "attacks.malicious-mec-nodes", "attacks.mec-attack", "attacks.skip-training",
            "attacks.placement", "attacks.overstated-samples",
        ]),
        ("defends against a specific attack",
        [
            "reputation.max-gain", "reputation.rejection-weight", "two-layer.newcomer-probation",
            "aggregation.cell-rule", "aggregation.program-rule",
        ]),
        ("scales together with its mean",
        [
            "backbone.delay-deviation", "radio.access-deviation", "d2d.delay-deviation",
        ]),
        ("acts like radio.noise-density", ["radio.bs-noise-figure", "radio.device-noise-figure"]),
        ("acts like consensus.device-processing", ["devices.consensus-cpu"]),
        ("varies with the environment, whose bandwidths are tuned to it", ["radio.rate-model"]),
        ("is set by compare.defence", ["aggregation.check"]),
        ("refines a model whose main parameter is varied",
        [
            "network.min-distance", "network.device-spacing", "network.hot-spot-distance-min", "backbone.truncation",
            "movement.speed-spread", "movement.pause", "movement.memory", "reputation.kappa",
            "reputation.slot-interactions", "reputation.success-probability-min", "reputation.success-probability-max",
        ]),
        ("decides whether a model fits into a block", ["smart-contract.gas-limit", "smart-contract.payload"]),
        ("describes the user's contract", ["smart-contract.update-gas", "smart-contract.round-gas"]),
        ("changes whom a design must trust", ["aggregation.at-edge"]),
        ("changes energy, which is not ranked", ["devices.energy-coefficient", "devices.power"]),
        ("defines the incentive mechanism under study",
        [
            "blade-fl.stake", "blade-fl.sample-cost", "blade-fl.block-reward", "blade-fl.deposit",
            "crowdsensing.reward", "crowdsensing.leakage-slope", "crowdsensing.leakage-constant",
            "crowdsensing.max-value", "crowdsensing.max-profit", "crowdsensing.sensing-cost",
            "crowdsensing.loss-per-value", "crowdsensing.value-weight", "crowdsensing.solution",
            "crowdsensing.server-capital", "payment-game.leader", "payment-game.chi", "payment-game.phi",
            "payment-game.requestor", "payment-game.adaptation-rate", "payment-game.first-q1", "payment-game.first-q2",
            "payment-game.defection-share", "payment-game.budget", "payment-game.learning-reward",
            "payment-game.aggregation-reward", "payment-game.block-reward", "stackelberg.leader", "stackelberg.client",
            "stackelberg.rho", "stackelberg.budget", "stackelberg.mining-budget", "stackelberg.xi",
            "stackelberg.model-value", "stackelberg.model-value-devices", "stackelberg.deadline", "stackelberg.pace",
            "stackelberg.margin", "stackelberg.shapley-reading", "stackelberg.contribution-target",
            "stackelberg.work-share-min", "contract.types", "contract.clustering", "contract.rounds",
            "contract.reputation-min", "contract.accuracy-low", "contract.accuracy-high", "contract.logarithm",
            "contract.longest-time", "contract.budget-per-device", "contract.satisfaction", "contract.reward-cost",
            "contract.energy-coefficient", "contract.frequency-unit", "contract.reward-unit", "contract.patience",
            "contract.block-reward", "contract.relay-reward", "plain-deadline.share", "pay-for", "budget", "hiring",
        ]),
    ];
}
