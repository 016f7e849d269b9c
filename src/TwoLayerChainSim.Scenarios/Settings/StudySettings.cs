using TwoLayerChainSim.Engine.Settings;
using TwoLayerChainSim.Model.Consensus.Misbehaviour;
using TwoLayerChainSim.Model.Incentives;
using TwoLayerChainSim.Model.Learning;
using TwoLayerChainSim.Model.Schemes;
using TwoLayerChainSim.Model.Schemes.BlockFl;
using TwoLayerChainSim.Model.Schemes.FlChain;
using TwoLayerChainSim.Model.Schemes.TwoLayer;
using TwoLayerChainSim.Model.Schemes.Vanilla;

namespace TwoLayerChainSim.Scenarios.Settings;

/// <summary>The check that the compared schemes apply to model updates.</summary>
internal enum CompareDefence
{
    [Choice("Each uses its own check: two-layer.quality-check or aggregation.check", "[P]")]
    Own,

    [Choice(
        "All use two-layer.quality-check, unless aggregation.check is set",
        "[P] so that designs are compared and not defences")]
    Same,

    [Choice("No scheme checks updates, unless its own key asks for it", "[P] ablation")]
    None,
}

/// <summary>The subject of a comparison's verdict.</summary>
internal enum CompareAnswer
{
    [Choice("The accuracies, and the entries of compare.studies with stated delays by devices", "Feng 2022, Fig. 5")]
    Paper,

    [Choice("The scenario's own deployment, city or trade-off", "[P]")]
    Deployment,
}

/// <summary>
/// The settings of the command <c>compare</c>, which draws the accuracy and delay figures of Feng et al. 2022.
/// </summary>
/// <remarks>
/// In this file, an attribute gives a key's meaning, source ([P] marks a decision of this project), minimum and
/// maximum.
/// </remarks>
internal sealed record CompareSettings
{
    public const string DesignsKey = "compare.designs";
    public const string AxesKey = "compare.axes";
    public const string OverridesKey = "compare.overrides";
    public const string DelayNodesKey = "compare.delay-mec-nodes";
    public const string SizesKey = "compare.delay-devices";
    public const string DelayAttackersKey = "compare.delay-attackers";
    public const string SharesKey = "compare.malicious-fractions";
    public const string TargetsKey = "compare.target-accuracy";
    public const string StudiesKey = "compare.studies";
    public const string TradeOffKey = "compare.trade-off";
    public const string AblationKey = "compare.ablation";
    public const int MaxDelayEpisodes = 10_000;

    [SchemeSetting(
        "Schemes of a plain comparison, which has one figure and times the scenario around its own size; [] draws the "
            + "figures of Feng et al.",
        "[P]")]
    public ImmutableArray<string> Designs { get; init; } =
        [TwoLayerScheme.Entry.Name, FlChainScheme.Entry.Name, BlockFlPow.Entry.Name, VanillaFl.Plain.Name];

    [SchemeSetting("Schemes in the accuracy figure", "Feng 2022, Fig. 5a")]
    public ImmutableArray<string> AccuracySchemes { get; init; } =
        [VanillaFl.Ideal.Name, TwoLayerScheme.Entry.Name, FlChainScheme.Entry.Name, BlockFlPow.Entry.Name];

    [SchemeSetting("Schemes in the delay figure", "Feng 2022, Fig. 5b")]
    public ImmutableArray<string> DelaySchemes { get; init; } =
    [
        TwoLayerScheme.Entry.Name, TwoLayerScheme.Capped.Name, FlChainScheme.Entry.Name, BlockFlBft.Entry.Name,
        VanillaFl.Ideal.Name,
    ];

    [IncentiveSetting(
        "Incentives to compare; two or more replace both figures and run compare.accuracy-schemes under each",
        "[P]")]
    public ImmutableArray<string> Incentives { get; init; } = ["none"];

    [Setting("How the designs check updates before using them, in every command", "[P]")]
    public CompareDefence Defence { get; init; } = CompareDefence.Own;

    [Setting(
        "Accuracies such as 80% for which each training run reports time_to_accuracy; if set, so does the answer",
        "[P]", 0, 1, When = "learning.mode=real")]
    public ImmutableArray<double> TargetAccuracy { get; init; } = [0.85];

    [Setting("Size of the local (LMUC) committee in two-layer-capped", "[P]", 1, 10_000)]
    public int CappedCommittee { get; init; } = new SchemeOptions().CappedCommittee;

    [Setting(
        "Independent runs per point of the delay figure; 0 switches the delay study off. Beside compare.trade-off, "
            + "the stated delays get ten times as many, up to 40",
        "[P]", 0, 100_000)]
    public int DelayReplications { get; init; } = 30;

    [Setting("Episodes per run of the delay figure", "[P]", 1, MaxDelayEpisodes)]
    public int DelayEpisodes { get; init; } = 1;

    [Setting(
        "Further episodes with which each of these runs begins; its means leave them out", "[P] reputations must form",
        0, 10_000)]
    public int WarmUp { get; init; }

    [Setting("Devices per MEC node on the x axis of the delay figure", "Feng 2022, Fig. 5b", 1, 10_000)]
    public ImmutableArray<int> DelayDevices { get; init; } = [2, 5, 10, 15, 20, 30, 40, 50];

    [Setting(
        "Malicious devices at every size of compare.delay-devices; 0 keeps their share", "[P]", 0, 1_000_000)]
    public int DelayAttackers { get; init; }

    // The delay figure can use another total of MEC nodes, while the task's shard keeps its size. With 0, the figure
    // uses network.mec-nodes.
    [Setting("Total MEC nodes in the delay figure, while a task keeps its size; 0 adds none",
        "[P] not given by Feng 2022 for Fig. 5b", 0, 1000)]
    public int DelayMecNodes { get; init; }

    [Setting(
        "Numbers of sites of a growing city, which gets the verdict unless the network has a size of its own; "
            + "flchain-edge runs beside flchain; [] for no city",
        "[P]", 1, 1000)]
    public ImmutableArray<int> CitySites { get; init; } = [];

    [Setting("Devices at each site of that city", "[P]", 1, 10_000, When = "compare.city-sites!=none")]
    public int CityDevices { get; init; } = 20;

    [Setting("Whether to add a delay figure that counts only the delays the paper states (delays: stated)",
        "Feng 2022, Fig. 5b")]
    public bool StatedDelays { get; init; }

    [Setting(
        "Named curves that replace the lists of schemes in compare, sweep, stress, map and why", "[P]")]
    public ImmutableArray<Variant> Variants { get; init; } = [];

    [Setting(
        "Whether compare takes the last variant apart: it runs without each of its keys, and each rival with them",
        "[P]")]
    public bool Ablation { get; init; }

    // The "paper's conditions", here and below, are the setup of Feng et al. 2022 in the environment feng2022.
    [Setting(
        "Split of the training data that compare uses in place of iid; the paper's conditions keep learning.partition",
        "[P]")]
    public PartitionKind Partition { get; init; } = PartitionKind.Iid;

    [Setting(
        "Maximum episodes of an extra accuracy figure under the paper's conditions, in which each design has only its "
            + "own defence; the stated delays then have those conditions too; 0 for no such figure",
        "Feng 2022, Fig. 5a", 0, 10_000)]
    public int PaperEpisodes { get; init; }

    [Setting(
        "Named changes that compare tries one by one, to say which of them change the winner", "[P]")]
    public ImmutableArray<Variant> WhatIf { get; init; } = [];

    [Setting(
        "Further studies by name. Each may have designs, an axis (key=a,b,c), a metric and keys to change", "[P]")]
    public ImmutableArray<Variant> Studies { get; init; } = [];

    [Setting(
        "Named designs for one table, which gives the verdict; its columns are the entries of compare.studies that "
        + "have no designs and no axis", "[P]", When = "compare.studies!=none")]
    public ImmutableArray<Variant> TradeOff { get; init; } = [];

    [Setting(
        "Malicious members that a chain of MEC nodes should tolerate; compare says how many validators that takes, and "
            + "tries stress.misbehaviours on them; 0 does not ask",
        "[P]", 0, 333)]
    public int MaliciousValidators { get; init; }

    [Setting(
        "Shares of malicious devices, each with a panel of accuracy; [] for only attacks.malicious-fraction", "[P]",
        0, 1, When = "learning.mode=real")]
    public ImmutableArray<double> MaliciousFractions { get; init; } = [];

    [Setting(
        "Options or keys with several values, each as sites=4,8; they are compared as the lists of options are",
        "[P]")]
    public ImmutableArray<string> Axes { get; init; } = [];

    [Setting(
        "Keys that keep the scenario's value in a named design such as two-layer-robust, and in the columns of "
            + "compare.trade-off; --voters and --replications add their keys",
        "[P]")]
    public ImmutableArray<string> Overrides { get; init; } = [];

    [Setting("What the verdict of compare is about", "[P]")]
    public CompareAnswer Answer { get; init; } = CompareAnswer.Deployment;

    public bool HasDesigns => !Designs.IsEmpty;

    /// <summary>Returns whether <c>compare.delay-mec-nodes</c> has room for the shards, whose size stays.</summary>
    public bool CanAddMecNodes(WorldOptions world) =>
        world.Load.Tasks == 0 && DelayMecNodes >= world.Shards * world.ShardSize;

    /// <summary>True if the figures of the paper have its conditions, beside those of the deployment.</summary>
    public bool RepeatsPaper => PaperEpisodes > 0;
}

/// <summary>The settings of the command <c>sweep</c>: the keys to vary and the metrics to plot.</summary>
internal sealed record SweepSettings
{
    [Setting("Keys to sweep, each as key=a,b,c; the first is the x axis", "[P]")]
    public ImmutableArray<string> Axes { get; init; } = [];

    [Setting("Metrics to plot; [] plots delay, and accuracy if devices train", "[P]")]
    public ImmutableArray<string> Metrics { get; init; } = [];
}

/// <summary>The criterion by which the command <c>map</c> picks the winner at each point of its grid.</summary>
internal enum MapGoal
{
    [Choice("Shortest mean episode", "[P]")]
    Delay,

    [Choice("Highest final accuracy; devices train", "[P]")]
    Accuracy,

    [Choice("Lowest total device energy per episode", "[P]")]
    Energy,

    [Choice("Lowest total payment per episode; needs an incentive", "[P]")]
    Cost,
}

/// <summary>The settings of the command <c>map</c>: its two axes and the competitors.</summary>
internal sealed record MapSettings
{
    [Setting("Key and values of the horizontal axis: key=a,b,c", "[P]", Form = TextForm.Line)]
    public string X { get; init; } = "";

    [Setting("Key and values of the vertical axis", "[P]", Form = TextForm.Line)]
    public string Y { get; init; } = "";

    [Setting("The competitors: any key with two or more values", "[P]", Form = TextForm.Line)]
    public string Between { get; init; } =
        $"scheme={TwoLayerScheme.Entry.Name},{FlChainScheme.Entry.Name},{BlockFlBft.Entry.Name}";

    [Setting("What decides the winner", "[P]")]
    public MapGoal By { get; init; }
}

/// <summary>The settings of the command <c>stress</c>: the numbers of faulty nodes and their misbehaviours.</summary>
internal sealed record StressSettings
{
    public const string SchemesKey = "stress.schemes";
    public const string TrialsKey = "stress.trials";

    private const string InSuite = "stress.suite!=none";
    private const string InSearch = $"{InSuite} or compare.designs!=none";

    /// <summary>The keys of the consensus trials, which the search for limits does not read.</summary>
    public static ImmutableArray<string> KeysOfTrials { get; } =
    [
        TrialsKey, "stress.misbehaviours", "stress.byzantine-mec-nodes", "stress.malicious-devices", "stress.targets",
        "stress.taken",
    ];

    [Setting("Numbers of Byzantine MEC nodes to try; those above network.mec-nodes are skipped", "[P]", 0, 1000)]
    public ImmutableArray<int> ByzantineMecNodes { get; init; } = [0, 1, 2, 3, 4, 5];

    [Setting("Percentages of malicious devices to try; they tamper with labels and misbehave as local validators",
        "[P]", 0, 100)]
    public ImmutableArray<int> MaliciousDevices { get; init; } = [0, 20, 40, 60];

    [TrialSetting("What Byzantine validators do; each gets its own figure", "[P]")]
    public ImmutableArray<string> Misbehaviours { get; init; } = ["silent", "equivocate", "collude"];

    // A full run simulates the whole scheme with training, whereas a trial simulates one decision of a committee. The
    // key faults.on has the same choices of groups.
    [Setting("Groups to corrupt in full runs of the first scheme, as in faults.on; one figure per misbehaviour",
        "[P]")]
    public ImmutableArray<FaultTarget> Targets { get; init; } = [];

    // These are the numbers of nodes that the attacker takes over in each group of stress.targets.
    [Setting(
        "How many to corrupt: in total for devices and MEC nodes, per cell on average for malicious devices, otherwise "
            + "per committee",
        "[P]", 0, 1000)]
    public ImmutableArray<int> Taken { get; init; } = [0, 1, 2, 3];

    [Setting(
        "Simulated committees per point of the failure probability; in suite v2, the most runs without training per "
            + "share",
        "[P]", 1, 1e6)]
    public int Trials { get; init; } = 400;

    [SchemeSetting("Schemes in the accuracy figure; the first also gets the heat map; [] for only the variants", "[P]")]
    public ImmutableArray<string> Schemes { get; init; } =
        [TwoLayerScheme.Entry.Name, FlChainScheme.Entry.Name, VanillaFl.Plain.Name];

    [Setting("Independent training runs per point; in suite v2, the most per share", "[P]", 1, 10_000)]
    public int Replications { get; init; } = 3;

    [Setting(
        "Whether longer runs confirm the limits; false (--quick) makes few, and ends each curve at its break", "[P]",
        When = "compare.designs!=none and stress.suite=none")]
    public bool Confirm { get; init; } = true;

    [Setting(
        "Attack suite to run on stress.schemes and the variants, at the shares of stress.malicious-devices", "[P]")]
    public SuiteVersion Suite { get; init; }

    [SuiteAttackSetting(
        "Attacks of the suite to run", "[P]", When = InSuite)]
    public ImmutableArray<string> Attacks { get; init; } =
    [
        "alie", "bounded-backdoor", "bounded-backdoor-placed", "overstated", "sybil-backdoor", "fang", "voters",
        "voters-placed", "sybil-voters", "equivocation", "equivocation-placed", "mec-nodes", "mec-nodes-placed",
    ];

    [Setting(
        "Splits of the training data on which the suite runs; they replace learning.partition", "[P]", When = InSuite)]
    public ImmutableArray<PartitionKind> Partitions { get; init; } = [PartitionKind.Iid, PartitionKind.Dirichlet];

    [Setting(
        "A design is inaccurate if the worst of its last 5 episodes loses more accuracy than this to an attack", "[P]",
        0, 1, When = $"{InSuite} or learning.mode=real")]
    public double MaxAccuracyLoss { get; init; } = 0.05;

    [Setting(
        "A design is backdoored if the backdoor adds more than this to backdoor_success in one of its last 5 episodes",
        "[P]", 0, 1, When = InSearch)]
    public double MaxBackdoorSuccess { get; init; } = 0.2;

    [Setting(
        "A design is stalled if a larger share of its episodes adds no update to the model", "[P]", 0, 1,
        When = InSearch)]
    public double MaxUndecided { get; init; } = 0.1;

    [Setting(
        "A design is also stalled if an attack multiplies its mean delay by more than this", "[P]", 1, 1e6,
        When = InSearch)]
    public double MaxSlowdown { get; init; } = 3;
}

/// <summary>A setting that names schemes of the catalogue.</summary>
internal sealed class SchemeSettingAttribute(string meaning, string source) : SettingAttribute(meaning, source)
{
    public override ImmutableArray<KeyChoice> Choices { get; } =
        [.. SchemeCatalog.Entries.Select(entry => new KeyChoice(entry.Name, entry.Description, entry.Source))];
}

/// <summary>A setting that names the misbehaviours of Byzantine members in simulated committees.</summary>
internal sealed class TrialSettingAttribute(string meaning, string source) : SettingAttribute(meaning, source)
{
    public override ImmutableArray<KeyChoice> Choices { get; } =
        [.. MisbehaviourCatalog.OfTrials.Select(entry => new KeyChoice(entry.Verb, entry.Meaning, "[P]"))];
}

/// <summary>A setting that names incentives of the catalogue.</summary>
internal sealed class IncentiveSettingAttribute(string meaning, string source) : SettingAttribute(meaning, source)
{
    public override ImmutableArray<KeyChoice> Choices { get; } =
        [.. IncentiveCatalog.Entries.Select(entry => new KeyChoice(entry.Name, entry.Description, entry.Source))];
}

/// <summary>A setting that names a set of rules for devices.</summary>
internal sealed class DeviceRulesSettingAttribute(string meaning, string source) : SettingAttribute(meaning, source)
{
    public override ImmutableArray<KeyChoice> Choices { get; } =
        [.. DeviceRulesEntry.All.Select(entry => new KeyChoice(entry.Name, entry.Description, "[P]"))];
}
