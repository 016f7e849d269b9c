using TwoLayerChainSim.Model.Consensus.Misbehaviour;
using TwoLayerChainSim.Model.Incentives;
using TwoLayerChainSim.Model.Schemes;
using TwoLayerChainSim.Model.Schemes.BlockFl;
using TwoLayerChainSim.Model.Schemes.FlChain;
using TwoLayerChainSim.Model.Schemes.TwoLayer;
using TwoLayerChainSim.Model.Schemes.Vanilla;

namespace TwoLayerChainSim.Experiments.Scenario;

/// <summary>How the compared schemes judge updates.</summary>
internal enum CompareDefence
{
    [Choice("Each by its own check: two-layer.quality-check or aggregation.check", "[P]")]
    Own,

    [Choice("All by two-layer.quality-check, where aggregation.check is none", "[P] so that designs are compared and not defences")]
    Same,

    [Choice("None at all", "[P] ablation")]
    None,
}

/// <summary>The verb compare: the two figures of Feng et al. 2022.</summary>
internal sealed record CompareSettings
{
    [SchemeSetting("Schemes of the figure of accuracy against episode", "Feng 2022, Fig. 5a")]
    public ImmutableArray<string> AccuracySchemes { get; init; } =
        [VanillaFl.Ideal.Name, TwoLayerScheme.Entry.Name, FlChainScheme.Entry.Name, BlockFlPow.Entry.Name];

    [SchemeSetting("Schemes of the figure of delay against devices", "Feng 2022, Fig. 5b")]
    public ImmutableArray<string> DelaySchemes { get; init; } =
    [
        TwoLayerScheme.Entry.Name, TwoLayerScheme.Capped.Name, FlChainScheme.Entry.Name, BlockFlBft.Entry.Name, VanillaFl.Ideal.Name,
    ];

    [IncentiveSetting("Two or more: the schemes of accuracy run under each, instead of both figures; with one the key incentive counts",
        "[P]")]
    public ImmutableArray<string> Incentives { get; init; } = ["none"];

    [Setting("How the compared schemes judge updates before they use them", "[P]", Before = "own")]
    public CompareDefence Defence { get; init; } = CompareDefence.Same;

    [Setting("Accuracies; every run that trains says after which time it reaches each (time_to_accuracy)", "[P]", 0, 1, Before = "[0.85]")]
    public ImmutableArray<double> TargetAccuracy { get; init; } = [0.85];

    [Setting("LMUC committee of the scheme two-layer-capped", "[P]", 1, 10_000)]
    public int CappedCommittee { get; init; } = new SchemeOptions().CappedCommittee;

    [Setting("Independent runs of each point of the figure of delay", "[P]", 1, 100_000)]
    public int DelayReplications { get; init; } = 30;

    [Setting("Episodes of each of these runs", "[P]", 1, 10_000)]
    public int DelayEpisodes { get; init; } = 1;

    [Setting("Devices per MEC node on the x axis of the figure of delay", "Feng 2022, Fig. 5b", 1, 10_000)]
    public ImmutableArray<int> DelayDevices { get; init; } = [2, 5, 10, 15, 20, 30, 40, 50];

    [Setting("All MEC nodes in the figure of delay, where a task uses as many as without this key; 0 for no others",
        "[P] not given by Feng 2022 for Fig. 5b", 0, 1000)]
    public int DelayMecNodes { get; init; }

    [Setting("Whether a second figure of delay shows what is left when only stated delays count (delays: stated)",
        "Feng 2022, Fig. 5b")]
    public bool StatedDelays { get; init; }
}

/// <summary>The verb sweep: what varies.</summary>
internal sealed record SweepSettings
{
    [Setting("Keys with their values, each as in --axis: key=a,b,c; the first one is drawn as x", "[P]")]
    public ImmutableArray<string> Axes { get; init; } = [];

    [Setting("Metrics that are drawn; [] for delay, and accuracy where devices train", "[P]")]
    public ImmutableArray<string> Metrics { get; init; } = [];
}

/// <summary>What the verb map calls best.</summary>
internal enum MapGoal
{
    [Choice("The shortest episode on average", "[P]")]
    Delay,

    [Choice("The most accurate global model at the end; devices train", "[P]")]
    Accuracy,

    [Choice("The least energy of all devices in an episode", "[P]")]
    Energy,

    [Choice("The least payment to all devices in an episode; needs an incentive", "[P]")]
    Cost,
}

/// <summary>The verb map: what competes, and over which keys.</summary>
internal sealed record MapSettings
{
    [Setting("Key of the horizontal axis with its values: key=a,b,c", "[P]", Form = TextForm.Line)]
    public string X { get; init; } = "";

    [Setting("Key of the vertical axis with its values", "[P]", Form = TextForm.Line)]
    public string Y { get; init; } = "";

    [Setting("What competes: any key with two values or more", "[P]", Form = TextForm.Line)]
    public string Between { get; init; } =
        $"scheme={TwoLayerScheme.Entry.Name},{FlChainScheme.Entry.Name},{BlockFlBft.Entry.Name}";

    [Setting("What is best", "[P]")]
    public MapGoal By { get; init; }
}

/// <summary>The verb plan: what may vary, and what the answer must keep.</summary>
internal sealed record PlanSettings
{
    [Setting("Keys that may vary with their values, each as in --axis: key=a,b,c; of what costs the same the first is cheaper",
        "[P]")]
    public ImmutableArray<string> Vary { get; init; } = [];

    [Setting("What one of something costs, as key=price with a key that has a number (a quantity in SI units)", "[P]")]
    public ImmutableArray<string> Prices { get; init; } = ["network.mec-nodes=1"];

    [Setting("What the answer must keep, such as delay p95 <= 5 s or throughput >= 2; docs/planning.md has all", "[P]")]
    public ImmutableArray<string> Targets { get; init; } = [];

    [Setting("Byzantine MEC nodes, drawn among all, that the target capture is about", "[P]", 0, 1000)]
    public int ByzantineMecNodes { get; init; } = 1;

    [Setting("Runs at most; what is not certain by then is said to be open", "[P]", 1, 1_000_000)]
    public int Runs { get; init; } = 2000;
}

/// <summary>The verb stress: how many misbehave, and how.</summary>
internal sealed record StressSettings
{
    [Setting("Byzantine MEC nodes, drawn among all; numbers above network.mec-nodes are left out", "[P]", 0, 1000)]
    public ImmutableArray<int> ByzantineMecNodes { get; init; } = [0, 1, 2, 3, 4, 5];

    [Setting("Malicious devices in percent of all: they tamper with labels, and misbehave as validators of their LMUC",
        "[P]", 0, 100)]
    public ImmutableArray<int> MaliciousDevices { get; init; } = [0, 20, 40, 60];

    [TrialSetting("What Byzantine validators do; each has a figure of its own", "[P]")]
    public ImmutableArray<string> Misbehaviours { get; init; } = ["silent", "equivocate", "collude"];

    [Setting("Whom these misbehaviours take in whole runs of the first scheme, as faults.on; each misbehaviour has a figure with them",
        "[P]")]
    public ImmutableArray<FaultTarget> Targets { get; init; } = [];

    [Setting("How many of them: of devices and MEC nodes among all, of malicious devices on average in a cell, else in each committee",
        "[P]", 0, 1000)]
    public ImmutableArray<int> Taken { get; init; } = [0, 1, 2, 3];

    [Setting("Committees simulated for each point of the failure probability", "[P]", 1, 1e6)]
    public int Trials { get; init; } = 400;

    [SchemeSetting("Schemes of the figure of accuracy; the first one also has the heat map", "[P]")]
    public ImmutableArray<string> Schemes { get; init; } =
        [TwoLayerScheme.Entry.Name, FlChainScheme.Entry.Name, VanillaFl.Plain.Name];

    [Setting("Independent training runs of each point", "[P]", 1, 10_000)]
    public int Replications { get; init; } = 3;
}

/// <summary>A setting that names schemes of the catalogue.</summary>
internal sealed class SchemeSettingAttribute(string meaning, string source) : SettingAttribute(meaning, source)
{
    public override ImmutableArray<KeyChoice> Choices { get; } =
        [.. SchemeCatalog.Entries.Select(entry => new KeyChoice(entry.Name, entry.Description, entry.Source))];
}

/// <summary>A setting that names what Byzantine members of tried committees do.</summary>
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
