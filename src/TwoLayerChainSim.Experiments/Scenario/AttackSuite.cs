namespace TwoLayerChainSim.Experiments.Scenario;

/// <summary>The version of the attack suite that the command <c>stress</c> runs.</summary>
internal enum SuiteVersion
{
    [Choice("No suite: consensus trials, and accuracy under the scenario's own attack", "[P]")]
    None,

    [Choice("Version 1: finds the smallest share of attackers with which each attack breaks each design", "[P]")]
    V1,
}

/// <summary>One attack of the suite, defined by the scenario keys that it sets.</summary>
/// <param name="Name">The word in <c>stress.attacks</c> and in result files.</param>
/// <param name="Label">The short name in charts and sentences.</param>
/// <param name="Meaning">The description in the list of keys.</param>
/// <param name="Settings">The keys that define the attack, each as <c>key=value</c>.</param>
internal sealed record SuiteAttack(string Name, string Label, string Meaning, params ImmutableArray<string> Settings)
{
    /// <summary>Whether the share of attackers applies to the devices. Default: true.</summary>
    public bool UsesDevices { get; init; } = true;

    /// <summary>Whether the share of attackers applies to the MEC nodes. Default: false.</summary>
    public bool UsesMecNodes { get; init; }

    /// <summary>
    /// A setting of the system without which the attack has no effect; null for none. The attack-free run with which
    /// the attack is compared gets this setting too.
    /// </summary>
    public ScenarioOverride? Precondition { get; init; }
}

/// <summary>The attacks of version 1 of the suite.</summary>
/// <remarks>
/// Published breaking points refer to this list. To change an attack or to add one, add a <see cref="SuiteVersion"/>.
/// </remarks>
internal static class AttackSuite
{
    /// <summary>The key that selects the suite. Messages name it as the origin of the attacks' settings.</summary>
    public const string Key = "stress.suite";

    /// <summary>The names of all attacks as a YAML list, for stored results that have no such key.</summary>
    public const string AllNames = "[label-flip, backdoor, replacement, alie, ipm-weak, ipm-strong, min-max, "
        + "within-bounds, on-off, whitewashing, sybils, arrive-first, mec-nodes, collusion]";

    private const string FlipLabels = "attacks.label-attack=flip";
    private const string PlantBackdoor = "attacks.label-attack=backdoor";
    private const string KeepLabels = "attacks.label-attack=none";
    private const string KeepUpdate = "attacks.update-attack=none";
    private const string InnerProduct = "attacks.update-attack=ipm";
    private const string Collude = "attacks.mec-attack=collude";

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
            FlipLabels, "attacks.update-attack=within-bounds"),
        new("on-off", "On-off", "Devices flip labels only while their reputation is at least 0.7",
            FlipLabels, KeepUpdate, "attacks.strike-reputation=0.7"),
        new("whitewashing", "Whitewash", "Devices flip labels and return with a new identity once excluded",
            FlipLabels, KeepUpdate, "attacks.whitewashing=true"),
        new("sybils", "Sybils", "Devices flip labels, and each holds 3 identities",
            FlipLabels, KeepUpdate, "attacks.sybil-identities=3"),
        new("arrive-first", "Arrive first", "Devices flip labels and skip training time; half of the updates are used",
            FlipLabels, KeepUpdate, "attacks.skip-training=true")
        {
            Precondition = new ScenarioOverride("collection.share", "0.5", Key),
        },
        new("mec-nodes", "MEC nodes", "MEC nodes lie, poison the reference and vote for poisoned blocks", Collude)
        {
            UsesDevices = false,
            UsesMecNodes = true,
        },
        new("collusion", "Collusion", "The attack mec-nodes, joined by the same share of label-flipping devices",
            Collude, FlipLabels, KeepUpdate)
        {
            UsesMecNodes = true,
        },
    ];
}

/// <summary>A setting that names attacks of the suite.</summary>
internal sealed class SuiteAttackSettingAttribute(string meaning, string source) : SettingAttribute(meaning, source)
{
    public override ImmutableArray<KeyChoice> Choices { get; } =
        [.. AttackSuite.Attacks.Select(attack => new KeyChoice(attack.Name, attack.Meaning, "[P] docs/stress.md"))];
}
