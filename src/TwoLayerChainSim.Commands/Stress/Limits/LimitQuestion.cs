using TwoLayerChainSim.Commands.Stress.Suite;
using TwoLayerChainSim.Commands.Stress.Trials;
using TwoLayerChainSim.Engine.Numerics;
using TwoLayerChainSim.Model.Schemes.Vanilla;
using TwoLayerChainSim.Scenarios.Options;
using TwoLayerChainSim.Scenarios.Settings;
using TwoLayerChainSim.Studies.Grids.Forecasts;

namespace TwoLayerChainSim.Commands.Stress.Limits;

/// <summary>Who attacks, and what is to break.</summary>
internal enum LimitKind
{
    DevicesModel,
    DevicesLedger,
    SitesModel,
    SitesLedger,
}

/// <summary>An attack by a number of devices or sites.</summary>
/// <param name="Attack">Null for the runs without attackers.</param>
/// <param name="IsLong">True for a confirmation, which has more episodes and other random numbers.</param>
internal sealed record AttackTrial(LimitAttack? Attack, int Count, bool IsLong = false)
{
    /// <summary>The factor by which a confirmation is longer.</summary>
    public const int LongFactor = 5;

    public static AttackTrial Unattacked { get; } = new(Attack: null, Count: 0);

    /// <summary>For runs without attackers, the number of sites if not all are simulated; otherwise null.</summary>
    public int? Sites { get; init; }

    /// <summary>For runs without attackers, true if they confirm a ledger's limit with training.</summary>
    public bool AddsTraining { get; init; }
}

/// <summary>The question of how many attackers of one kind a design takes, and the runs that can answer it.</summary>
/// <remarks>The runs have the columns of <see cref="StressPlan"/>, and a prefix before the design.</remarks>
/// <param name="System">The design in the user's deployment.</param>
/// <param name="Given">The scenario's attackers. Those of the other kind help against the model.</param>
internal sealed record LimitQuestion(
    string Design, LimitKind Kind, ResolvedScenario System, (int Devices, int Sites) Given)
{
    private const string Together = "together";

    public LimitAttack[] Attacks { get; init; } = [];

    /// <summary>The numbers of attackers to try, in increasing order.</summary>
    public int[] Counts { get; init; } = [];

    /// <summary>The fewest sites that break the ledger by its protocol; null if only runs can tell.</summary>
    public int? Bound { get; init; }

    /// <summary>The counts, also beyond the limit, that show when a few validators take a ledger over.</summary>
    public int[] CaptureCounts { get; init; } = [];

    /// <summary>True for a ledger whose miners cannot forge updates, but leave them out of their own blocks.</summary>
    public bool IsCensored { get; init; }

    /// <summary>The number of runs of which most must break.</summary>
    public int Replications { get; init; }

    /// <summary>The same question about a design that learns alike, and whose runs can count here too.</summary>
    public LimitQuestion? Guide { get; init; }

    /// <summary>True if an attack on single local chains needs no run of the whole deployment.</summary>
    public bool HasIndependentSites { get; init; }

    /// <summary>The design with training, for a ledger whose confirmations need it; otherwise null.</summary>
    /// <remarks>Late in training, the check excludes honest voters, and a smaller committee tolerates less.</remarks>
    public ResolvedScenario? TrainedSystem { get; init; }

    /// <summary>True if longer runs confirm the limit.</summary>
    public bool Confirms => System.Settings.Stress.Confirm;

    public int LongEpisodes => AttackTrial.LongFactor * System.Settings.Episodes;

    public bool IsOfModel => Kind is LimitKind.DevicesModel or LimitKind.SitesModel;

    public bool IsOfServer => System.Settings.Scheme == VanillaFl.Plain.Name;

    public bool TakesMean => System.HasDefault("aggregation.rule");

    public bool IsOfSites => Kind >= LimitKind.SitesModel;

    /// <summary>True if compromised sites take part beside the counted devices.</summary>
    public bool HasHelpingSites => !IsOfSites && CountHelpers(count: 1) > 0;

    /// <summary>The trial that stands for the whole search before it starts.</summary>
    public AttackTrial FirstTrial => new(Attacks[0], Count: 1);

    /// <summary>The same question about only the user's attacks; null if there are none.</summary>
    public LimitQuestion? OwnPart => Attacks.Any(attack => attack.IsOwn)
        ? this with { Attacks = [.. Attacks.Where(attack => attack.IsOwn)] }
        : null;

    public LimitQuestion BuiltInPart => this with { Attacks = [.. Attacks.Where(attack => !attack.IsOwn)] };

    /// <summary>The questions that get a search each. Their runs together answer this one.</summary>
    public LimitQuestion[] Parts => OwnPart is { } own ? [own, BuiltInPart] : [this];

    /// <summary>The user's values that replace those of the attacks.</summary>
    public ChosenAttackKeys Chosen => new(System, IsOfSites, HasGivenSites: Given.Sites > 0);

    /// <summary>Returns the question without the attacks that the user's settings rule out or make equal.</summary>
    public LimitQuestion FitAttacksToChoices()
    {
        var attacks = Attacks.Where(attack => !Chosen.RulesOut(attack))
            .DistinctBy(attack => string.Join(' ', ListSettings(attack.Definition)));
        return this with { Attacks = [.. attacks.Select(Chosen.AddToMeaning)] };
    }

    public PlannedRun PlanBaseline() => Plan(AttackTrial.Unattacked);

    /// <summary>Returns the trial without attackers against which another is judged.</summary>
    public AttackTrial GetPartner(AttackTrial trial) => AttackTrial.Unattacked with
    {
        IsLong = trial.IsLong,
        Sites = CountSimulatedSites(trial),
        AddsTraining = AddsTraining(trial),
    };

    /// <summary>Returns whether a trial's runs train, although they are about a ledger.</summary>
    /// <remarks>Attackers that are together come nearest to a committee's bound, and need the fewest sites.</remarks>
    public bool AddsTraining(AttackTrial trial) =>
        trial.AddsTraining || (TrainedSystem is not null && trial is { IsLong: true, Attack.Placement: Together });

    /// <summary>Returns the number of sites in a trial's runs; null if they have all.</summary>
    public int? CountSimulatedSites(AttackTrial trial)
    {
        if (!HasIndependentSites || HasHelpingSites || Chosen.KeepsPlacement || trial.Attack?.Placement != Together)
        {
            return trial.Sites;
        }

        // One more site keeps the global chain going while the attacked ones stall.
        var world = System.Settings.World;
        var sites = Rounding.Up((double)trial.Count / world.DevicesPerMec) + 1;
        return sites < world.MecNodes ? sites : null;
    }

    /// <summary>Lists the settings that keep only some sites, each with as many devices as before.</summary>
    public static string[] ListKeysOfFewerSites(ResolvedScenario system, int sites) =>
    [
        $"{Flag.Sites.Key}={sites}", $"{Flag.Devices.Key}={system.Settings.World.DevicesPerMec}",
        "gmuc.shard-mec-nodes=all",
    ];

    /// <summary>Returns the attackers of the other kind that help a number of devices or sites.</summary>
    /// <remarks>A compromised site controls its own local chain anyway, and has no vote in the others.</remarks>
    public int CountHelpers(int count) => Kind switch
    {
        LimitKind.SitesLedger or LimitKind.DevicesLedger => 0,
        LimitKind.SitesModel => Math.Max(count, Given.Devices),
        _ => Given.Sites,
    };

    /// <summary>Returns the key of a trial's first run.</summary>
    public RunKey GetKey(AttackTrial trial)
    {
        var (share, sites) = CountAttackers(trial);
        var trains = System.Trains || trial.AddsTraining;
        var name = trial.Attack?.Name ?? SuitePlan.NoAttack + (trains ? "" : "-without-training");
        name += trial.Sites is { } fewer ? $"-{fewer}-sites" : "";
        SweptValue[] swept =
        [
            new(TrialPoint.MisbehavioursKey, trial.IsLong ? $"{name}-long" : name),
            new(StressPlan.ByzantineMecNodes, $"{sites}"),
            new(StressPlan.MaliciousDevices, $"{100 * share:0.######}"),
        ];
        return new(System.Name, DesignNames.LimitPrefix + Design, swept, trial.IsLong ? Replications : 0, System.Seed);
    }

    /// <summary>Plans a trial's first run.</summary>
    public PlannedRun Plan(AttackTrial trial)
    {
        var (share, sites) = CountAttackers(trial);
        var episodes = trial.IsLong ? LongEpisodes : System.Settings.Episodes;
        var placement = Chosen.KeepsPlacement ? System[AttackSuite.PlacementKey].Value.Yaml : "random";
        string[] size = [];
        if (CountSimulatedSites(trial) is { } fewer)
        {
            share = (double)trial.Count / (fewer * System.Settings.World.DevicesPerMec);
            size = ListKeysOfFewerSites(System, fewer);
        }

        // The first two undo the attack that --compromised brings. A later setting replaces an earlier one.
        string[] settings =
        [
            $"{AttackSuite.PlacementKey}={placement}", "attacks.update-strength=1", $"episodes={episodes}",
            $"{Flag.Attackers.Key}={share}", $"{Flag.Compromised.Key}={sites}", .. size,
            .. trial.Attack is null ? [] : ListSettings(trial.Attack.Definition),
        ];
        var changes = settings.Select(ScenarioOverride.Parse).Reverse().DistinctBy(change => change.Key);
        var point = SelectSystem(trial).Changed(changes.Select(change => change with { Option = AttackSuite.Key }));
        return new(GetKey(trial), point, WorkEstimate.EstimateRun(point))
        {
            SkipsSetUp = true,
            StopsWhenRuined = trial.Attack is not null && !AddsTraining(trial),
        };
    }

    private ResolvedScenario SelectSystem(AttackTrial trial) => AddsTraining(trial) ? TrainedSystem! : System;

    /// <remarks>Poisoners vote honestly, so that a stall does not hide their harm.</remarks>
    private string[] ListSettings(SuiteAttack attack)
    {
        var faults = System.Settings.Faults.Select(one => one.Yaml).Append(attack.Fault).OfType<string>();
        string[] votes = SchemeCatalog.Find(System.Settings.Scheme).Reads(AttackSuite.VotesKey)
            ? [$"{AttackSuite.VotesKey}={(System.Trains ? "false" : "true")}"]
            : [];
        string[] settings = [.. votes, $"faults=[{string.Join(", ", faults)}]", .. attack.Settings];
        return Chosen.Apply(settings, attack);
    }

    private (double DeviceShare, int Sites) CountAttackers(AttackTrial trial)
    {
        var helpers = trial.Attack is null ? 0 : CountHelpers(trial.Count);
        var (devices, sites) = IsOfSites ? (helpers, trial.Count) : (trial.Count, helpers);
        return (Math.Min(1, (double)devices / System.Settings.World.DeviceCount), sites);
    }
}
