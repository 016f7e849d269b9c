using TwoLayerChainSim.Model.Consensus.Misbehaviour;
using TwoLayerChainSim.Model.Learning.Aggregation;
using TwoLayerChainSim.Scenarios.Files.Training;
using TwoLayerChainSim.Scenarios.Settings;

namespace TwoLayerChainSim.Commands.Stress.Limits;

/// <summary>An attack as the search for limits uses it, with its identities and placement.</summary>
/// <param name="Words">The attack in a cell of the answer's table.</param>
internal sealed record LimitAttack(SuiteAttack Definition, string Words)
{
    public string Name => Definition.Name;

    /// <summary>The attack's own choice of <c>attacks.placement</c>; null for none.</summary>
    public string? Placement { get; init; }

    /// <summary>The attacks of which one must come near a break before this is tried; empty for none.</summary>
    public ImmutableArray<string> FollowsUp { get; init; } = [];

    /// <summary>True if it is tried with one attacker before the search, because that often suffices.</summary>
    public bool IsTriedAlone { get; init; }

    /// <summary>The most attackers with which it is tried.</summary>
    public int MaxCount { get; init; } = int.MaxValue;

    /// <summary>True for an attack that the user wrote, in a program or in C#.</summary>
    public bool IsOwn { get; init; }
}

/// <summary>The attacks of each kind, the most dangerous first, so that the later ones need few runs.</summary>
internal static class LimitAttacks
{
    public const int ManyIdentities = 100;

    private const string None = "none";
    private const string InBounds = "within-bounds";

    public static LimitAttack OneWithMany { get; } = Extend(
        Get("bounded-backdoor", $"{ManyIdentities} identities") with { IsTriedAlone = true, MaxCount = 1 },
        "many-identities", $"{AttackSuite.IdentitiesKey}={ManyIdentities}");

    /// <summary>The attacks of the catalogue that no search tries, each with the reason.</summary>
    public static ImmutableArray<(string Name, string Reason)> Excluded { get; } =
    [
        ("random", "random labels cancel each other, while flipped ones all pull the same way"),
        ("absolute", "it is gaussian with a scale that does not follow the model"),
        ("noise", "it is gaussian without the bias that makes it add up"),
        ("copy", "it sends an honest update, as a free rider does"),
        ("stale", "it sends an honest update, one episode late"),
    ];

    private static readonly LimitAttack[] OfSuiteOnModel =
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

    private static readonly LimitAttack OmittingLeader =
        Extend(BadSite with { Words = "omitting leader" }, "omitting-leader", "attacks.mec-attack=omit");

    private static readonly LimitAttack Sites = Get("mec-nodes", "false votes");

    /// <remarks>Sites that are together can stall the shard that would carry their poison.</remarks>
    public static LimitAttack[] List(LimitKind kind, ResolvedScenario system) => kind switch
    {
        LimitKind.DevicesModel =>
            AddPlacements([.. ListOwn(system), .. OfSuiteOnModel, .. ListBeyondSuite(system)], system),
        LimitKind.DevicesLedger => OnLocalLedger,
        LimitKind.SitesModel => ListOfSitesOnModel(system),
        _ => [Place(Sites, "together"), Spread(Sites)],
    };

    /// <summary>Returns whether a design's leader alone receives the sites' updates, and so can omit some.</summary>
    public static bool CanLeaderOmit(ScenarioSettings settings) =>
        SchemeCatalog.Find(settings.Scheme).Reads("flchain.transfer") && !settings.World.Chain.EarlyBroadcast;

    /// <summary>Repeats the attacks with several identities in the places that suit a robust rule.</summary>
    /// <remarks>A mean follows attackers wherever they are.</remarks>
    private static LimitAttack[] AddPlacements(LimitAttack[] attacks, ResolvedScenario system)
    {
        var world = system.Settings.World;
        var hasRobustSites = world.CountToleratedInCell(world.DevicesPerMec + 1) > 0;
        var placed = (
            from attack in hasRobustSites ? attacks : []
            where attack.Definition.Settings.Contains(AttackSuite.Sybils) && attack.Placement is null
            let unplaced = attack with { IsTriedAlone = false }
            let fewest = Place(unplaced, "fewest-per-cell", suffix: "fewest")

            // A device that cannot hold its site still moves the median to the edge of the honest updates.
            let thin = Place(unplaced, "one-per-cell", suffix: "thin") with { FollowsUp = [attack.Name, fewest.Name] }
            select (Fewest: fewest, Thin: thin)).ToArray();
        return [.. attacks, .. placed.Select(forms => forms.Fewest), .. placed.Select(forms => forms.Thin)];
    }

    private static LimitAttack[] ListOfSitesOnModel(ResolvedScenario system)
    {
        var settings = system.Settings;

        // Where the sites do not average, a colluding site passes the huge update on.
        var colluding = settings.AveragesAtSites ? BadSite with { Words = "reversed mean" } : BadSite;
        LimitAttack[] lying = settings.AveragesAtSites ? [LyingSite] : [];

        // The first attack that breaks a design is the one that is named, and a lying site harms a mean the most.
        var takesMean = settings.World.Aggregation.Rule == AggregationCatalog.Mean;
        LimitAttack[] own = takesMean ? [.. lying, colluding] : [colluding, .. lying];
        LimitAttack[] all = [.. own, .. CanLeaderOmit(settings) ? new[] { OmittingLeader } : []];
        return [.. all.SelectMany(attack => new[] { attack, Spread(attack) })];
    }

    private static LimitAttack[] ListBeyondSuite(ResolvedScenario system)
    {
        var aim = TargetedClasses.AimAtRarest(system);
        var hidden = AddSybils(Define(
            "bounded-targeted", "hidden relabelling", "Devices relabel one class and just pass the check",
            TargetedLabels.Entry.Name, InBounds, aim));
        return
        [
            hidden,
            Place(hidden, "half-cells"),
            AddSybils(Define(
                "targeted", "relabelled class", "Devices relabel one class", TargetedLabels.Entry.Name, None, aim)),
            AddSybils(Define("gaussian", "noisy updates", "Devices add noise to their updates", None, "gaussian")),
            AddSybils(Define("drop", "withheld updates", "Devices send no update", None, "drop")),
            AddSybils(Define("free-rider-noise", "free riders", "Devices send faint noise", None, "free-rider-noise")),
            AddSybils(Define(
                "free-rider-delta", "free riders", "Devices resend the global change", None, "free-rider-delta")),
        ];
    }

    /// <summary>Lists the user's attacks, with the identities and placement that help the built-in ones.</summary>
    private static IEnumerable<LimitAttack> ListOwn(ResolvedScenario system)
    {
        var attacks = OwnEntries.Added.OfType<LearningAttack>().ToList();
        if (system.Settings.World.Learning.ProgramFacts is { Attacks: true })
        {
            attacks.Add(InformedAttacks.OfProgram);
        }

        foreach (var attack in attacks)
        {
            var labels = attack.Label is null ? None : attack.Name;
            var update = attack is { Update: null, InformedUpdate: null } ? None : attack.Name;
            var name = Variant.CreateId($"own-{attack.Name}", earlier: []);
            var meaning = $"Your attack: {attack.Meaning}";
            var plain = Define(name, "your attack", meaning, labels, update) with { IsOwn = true };
            yield return AddSybils(plain);
            yield return Place(AddSybils(plain), "half-cells");
            yield return plain;
        }
    }

    private static LimitAttack Get(string name, string words) =>
        new(AttackSuite.Attacks.First(attack => attack.Name == name), words);

    private static LimitAttack Define(
        string name, string words, string meaning, string labels, string update, params string[] settings) => new(
            new SuiteAttack(
                name, Label: words, settings.Length == 0 ? meaning : $"{meaning} ({string.Join(", ", settings)})",
                [$"{AttackSuite.LabelKey}={labels}", $"{AttackSuite.UpdateKey}={update}", .. settings]),
            words);

    private static LimitAttack Place(LimitAttack attack, string placement, string suffix = "placed") =>
        Extend(attack, $"{attack.Name}-{suffix}", $"{AttackSuite.PlacementKey}={placement}")
            with { Placement = placement };

    private static LimitAttack Spread(LimitAttack attack) => Place(attack, "spread", suffix: "spread");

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
