using TwoLayerChainSim.Experiments.Scenario;

namespace TwoLayerChainSim.Experiments.Studies;

/// <summary>An attack of the suite, or a stronger form of one, as the search for limits uses it.</summary>
/// <param name="Words">The attack in a cell of the answer's table.</param>
internal sealed record LimitAttack(SuiteAttack Definition, string Words)
{
    public string Name => Definition.Name;

    /// <summary>True if it is tried with one attacker before the search, because that often suffices.</summary>
    public bool IsTriedAlone { get; init; }

    /// <summary>The most attackers with which it is tried.</summary>
    public int MaxCount { get; init; } = int.MaxValue;
}

/// <summary>The attacks of each kind, the most dangerous first, so that the later ones need few runs.</summary>
internal static class LimitAttacks
{
    public const int ManyIdentities = 100;

    public static LimitAttack OneWithMany { get; } = Extend(
        Get("bounded-backdoor", $"{ManyIdentities} identities") with { IsTriedAlone = true, MaxCount = 1 },
        "many-identities", $"{AttackSuite.IdentitiesKey}={ManyIdentities}");

    private static readonly LimitAttack[] OnModel =
    [
        Get("sybil-backdoor", "hidden backdoor") with { IsTriedAlone = true },
        Get("replacement", "scaled backdoor") with { IsTriedAlone = true },
        Get("overstated", "overstated samples") with { IsTriedAlone = true },
        OneWithMany,
        AddSybils(Get("within-bounds", "hidden label flips")),
        AddSybils(Get("alie", "small shifts")),
        AddSybils(Get("fang", "extreme values")),
        AddSybils(Get("min-max", "distant updates")),
        AddSybils(Get("ipm-strong", "reversed updates")),
        Get("sybils", "flipped labels"),
        Place(Get("sybil-backdoor", "hidden backdoor"), "half-cells"),
        Place(Get("bounded-backdoor", "hidden backdoor"), "half-cells"),
        Get("alie", "small shifts"),
    ];

    private static readonly LimitAttack[] OnLocalLedger =
    [
        Place(Get("equivocation", "double votes"), "together"),
        Get("sybil-voters", "fake voters"),
        Place(Get("sybil-voters", "fake voters"), "together"),
        Place(Get("voters", "false votes"), "together"),
    ];

    private static readonly LimitAttack BadSite =
        Extend(Get("bad-site", "huge update"), "bad-site", "attacks.placement=with-sites");

    /// <summary>A site that averages can pass the huge update on. A colluding one only reverses its mean.</summary>
    private static readonly LimitAttack LyingSite =
        Extend(BadSite with { Words = "lying site" }, "lying-site", "attacks.mec-attack=lie");

    private static readonly LimitAttack Sites = Get("mec-nodes", "false votes");

    /// <remarks>Sites that are together can stall the shard that would carry their poison.</remarks>
    public static LimitAttack[] List(LimitKind kind, ResolvedScenario system) => kind switch
    {
        LimitKind.DevicesModel => OnModel,
        LimitKind.DevicesLedger => OnLocalLedger,
        LimitKind.SitesModel => [BadSite, Place(BadSite, "spread", suffix: "spread"), .. ListLies(system)],
        _ => [Place(Sites, "together"), Place(Sites, "spread", suffix: "spread")],
    };

    /// <remarks>Where the sites do not average, a colluding site lies too.</remarks>
    private static LimitAttack[] ListLies(ResolvedScenario system) =>
        system.Settings.AveragesAtSites && !system.Former.StressOmitsLyingSite ? [LyingSite] : [];

    private static LimitAttack Get(string name, string words) =>
        new(AttackSuite.Attacks.First(attack => attack.Name == name), words);

    private static LimitAttack Place(LimitAttack attack, string placement, string suffix = "placed") =>
        Extend(attack, $"{attack.Name}-{suffix}", $"attacks.placement={placement}");

    private static LimitAttack AddSybils(LimitAttack attack) =>
        Extend(attack, $"sybil-{attack.Name}", AttackSuite.Sybils);

    private static LimitAttack Extend(LimitAttack attack, string name, string setting) => attack with
    {
        Definition = attack.Definition with
        {
            Name = name,
            Meaning = $"{attack.Definition.Meaning} ({setting})",
            Settings = attack.Definition.Settings.Add(setting),
        },
    };
}
