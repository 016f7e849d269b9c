using TwoLayerChainSim.Engine.Settings;

namespace TwoLayerChainSim.Scenarios.Settings;

/// <summary>The version of the attack suite that the command <c>stress</c> runs.</summary>
internal enum SuiteVersion
{
    [Choice("No suite: consensus trials, and accuracy under the scenario's own attack", "[P]")]
    None,

    [Choice(
        "Version 2: the share that breaks more than half of the runs, for poisoning and for the chain; it has its own "
            + "defaults of stress.malicious-devices and stress.replications",
        "[P]")]
    V2,
}

/// <summary>The two questions that the suite answers separately.</summary>
internal enum SuiteQuestion
{
    /// <summary>Which share of devices poisons the model while voting honestly?</summary>
    Poisoning,

    /// <summary>Which share of voters or MEC nodes stops or captures the chain? It needs no training.</summary>
    Chain,
}

/// <summary>One attack of the suite, defined by the scenario keys that it sets.</summary>
/// <param name="Name">The word in <c>stress.attacks</c> and in result files.</param>
/// <param name="Label">The short name in charts and sentences.</param>
/// <param name="Meaning">The description in the list of keys.</param>
/// <param name="Settings">The keys that define the attack, each as <c>key=value</c>.</param>
internal sealed record SuiteAttack(string Name, string Label, string Meaning, params ImmutableArray<string> Settings)
{
    /// <summary>The question that the attack answers. Default: poisoning.</summary>
    public SuiteQuestion Question { get; init; }

    /// <summary>An item that the attack adds to the key <c>faults</c>, in YAML; null for none.</summary>
    public string? Fault { get; init; }

    /// <summary>Whether the attackers choose their places. Default: false.</summary>
    public bool IsPlaced { get; private init; }

    public bool PlantsBackdoor => Settings.Contains(AttackSuite.PlantBackdoor);

    /// <summary>Whether the share of attackers applies to the devices. Default: true.</summary>
    public bool UsesDevices { get; init; } = true;

    /// <summary>Whether the share of attackers applies to the MEC nodes. Default: false.</summary>
    public bool UsesMecNodes { get; init; }

    /// <summary>Whether the MEC nodes have a single device as their accomplice. Default: false.</summary>
    public bool HasOneDevice { get; init; }

    /// <summary>
    /// A setting of the system without which the attack has no effect; null for none. The attack-free run with which
    /// the attack is compared gets this setting too.
    /// </summary>
    public ScenarioOverride? Precondition { get; init; }

    /// <summary>Returns the attack, followed by its form in which the attackers choose their places.</summary>
    /// <param name="placement">A choice of <c>attacks.placement</c>.</param>
    public SuiteAttack[] AddPlaced(string placement) =>
    [
        this,
        this with
        {
            Name = $"{Name}-placed",
            Label = $"{Label}, placed",
            Meaning = $"{Name} with attacks.placement: {placement}",
            Settings = Settings.Add($"attacks.placement={placement}"),
            IsPlaced = true,
        },
    ];
}

/// <summary>The attacks of the suite. It runs some of them by default, and any on request.</summary>
/// <remarks>
/// Published breaking points refer to these definitions. To change an attack or the defaults, add a
/// <see cref="SuiteVersion"/>.
/// </remarks>
internal static class AttackSuite
{
    /// <summary>The key that selects the suite. Messages name it as the origin of the attacks' settings.</summary>
    public const string Key = "stress.suite";

    public const string PlantBackdoor = "attacks.label-attack=backdoor";
    public const string IdentitiesKey = "attacks.sybil-identities";
    public const string Sybils = $"{IdentitiesKey}=3";
    public const string LabelKey = "attacks.label-attack";
    public const string UpdateKey = "attacks.update-attack";
    public const string PlacementKey = "attacks.placement";

    public const string StrengthKey = "attacks.update-strength";
    public const string SamplesKey = "attacks.overstated-samples";
    public const string AlieKey = "attacks.alie-z";
    public const string VotesKey = "attacks.malicious-votes";

    private const string FlipLabels = $"{LabelKey}=flip";
    public const string KeepLabels = $"{LabelKey}=none";
    public const string KeepUpdate = $"{UpdateKey}=none";
    private const string InnerProduct = "attacks.update-attack=ipm";
    private const string StayInBounds = "attacks.update-attack=within-bounds";
    private const string Collude = "attacks.mec-attack=collude";

    /// <summary>The keys that say which attack is made. The other keys of an attack tune it.</summary>
    public static ImmutableArray<string> NamingKeys { get; } = [LabelKey, UpdateKey, "attacks.mec-attack"];

    /// <summary>The attacks, in the order of the chart's columns. IPM is inner-product manipulation.</summary>
    public static ImmutableArray<SuiteAttack> Attacks { get; } =
    [
        new("label-flip", "Label flip", "Devices train on flipped labels", FlipLabels, KeepUpdate),
        new("backdoor", "Backdoor", "Devices plant a backdoor", PlantBackdoor, KeepUpdate),

        // At strength 1, an update is multiplied by the ratio of all samples to the attackers' samples.
        new("replacement", "Replacement", "Devices plant a backdoor and scale their updates to replace the model",
            PlantBackdoor, "attacks.update-attack=model-replacement", "attacks.update-strength=1"),
        new("alie", "ALIE", "A little is enough, with z = 1.5",
            KeepLabels, "attacks.update-attack=alie", "attacks.alie-z=1.5"),
        new("ipm-weak", "IPM 0.1", "Devices send -0.1 times the honest mean",
            KeepLabels, InnerProduct, "attacks.update-strength=0.1"),
        new("ipm-strong", "IPM 2", "Devices send -2 times the honest mean",
            KeepLabels, InnerProduct, "attacks.update-strength=2"),
        new("min-max", "Min-max", "Devices move as far from the honest mean as honest updates are apart",
            KeepLabels, "attacks.update-attack=min-max"),
        new("within-bounds", "In bounds", "Devices flip labels and shape their updates to pass the reference check",
            FlipLabels, StayInBounds),
        new("on-off", "On-off", "Devices flip labels only while their reputation is at least 0.7",
            FlipLabels, KeepUpdate, "attacks.strike-reputation=0.7"),
        new("whitewashing", "Whitewash", "Devices flip labels and return with a new identity once excluded",
            FlipLabels, KeepUpdate, "attacks.whitewashing=true"),
        new("sybils", "Sybils", "Devices flip labels, and each holds 3 identities", FlipLabels, KeepUpdate, Sybils),
        new("arrive-first", "Arrive first", "Devices flip labels and skip training time; half of the updates are used",
            FlipLabels, KeepUpdate, "attacks.skip-training=true")
        {
            Precondition = new ScenarioOverride("collection.share", "0.5", Key),
        },
        .. new SuiteAttack(
            "bounded-backdoor", "Bounded backdoor", "Devices plant a backdoor and scale it to just pass the check",
            PlantBackdoor, StayInBounds).AddPlaced("half-cells"),
        new("overstated", "Overstated", "Devices flip labels, and claim 10 times their samples to widen the check",
            FlipLabels, StayInBounds, "attacks.overstated-samples=10"),
        new("sybil-backdoor", "Sybil backdoor", "Devices with 3 identities plant a backdoor that just passes the check",
            PlantBackdoor, StayInBounds, Sybils),
        new("fang", "Fang", "Devices send values beyond all honest ones, against the trimmed mean",
            KeepLabels, "attacks.update-attack=fang"),
        .. new SuiteAttack(
            "voters", "Voters", "Devices vote only for blocks with their own, poisoned updates", FlipLabels, KeepUpdate)
        {
            Question = SuiteQuestion.Chain,
        }.AddPlaced("together"),
        new("sybil-voters", "Sybil voters", "The attack voters, with 3 identities per device",
            FlipLabels, KeepUpdate, Sybils)
        {
            Question = SuiteQuestion.Chain,
        },
        .. new SuiteAttack(
            "equivocation", "Equivocation", "Devices propose different blocks to different voters, and vote for both",
            KeepLabels, KeepUpdate)
        {
            Fault = "{kind: equivocating-leader, on: malicious-devices, fraction: 1}",
            Question = SuiteQuestion.Chain,
        }.AddPlaced("together"),
        .. new SuiteAttack(
            "mec-nodes", "Sites", "Sites lie, poison the reference and vote for poisoned blocks", Collude)
        {
            Question = SuiteQuestion.Chain,
            UsesDevices = false,
            UsesMecNodes = true,
        }.AddPlaced("together"),
        new("collusion", "Collusion", "The attack mec-nodes, joined by the same share of label-flipping devices",
            Collude, FlipLabels, KeepUpdate)
        {
            Question = SuiteQuestion.Chain,
            UsesMecNodes = true,
        },
        new("bad-site", "Sites with a device", "Sites collude with one device, which sends -500 times its update",
            Collude, KeepLabels, "attacks.update-attack=sign-reversal", "attacks.update-strength=500",
            "attacks.placement=together", "attacks.malicious-votes=true")
        {
            UsesMecNodes = true,
            HasOneDevice = true,
        },
        new("program", "Your attack", "Devices send what the attack of learning.program returns",
            KeepLabels, $"{UpdateKey}=program"),
    ];

    /// <summary>The values that the suite gives to the keys of the trials, unless the user has set them.</summary>
    public static ImmutableArray<ScenarioOverride> Defaults { get; } =
    [
        new("stress.malicious-devices", "[3, 7, 10, 20, 30, 40, 50, 60]", Key),
        new("stress.replications", "16", Key),
    ];
}

/// <summary>A setting that names attacks of the suite.</summary>
internal sealed class SuiteAttackSettingAttribute(string meaning, string source) : SettingAttribute(meaning, source)
{
    public override ImmutableArray<KeyChoice> Choices { get; } =
    [
        .. AttackSuite.Attacks.Select(
            attack => new KeyChoice(attack.Name, attack.Meaning, "[P] docs/reference/attack-suite.md")),
    ];
}
