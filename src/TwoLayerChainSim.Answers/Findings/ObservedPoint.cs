using TwoLayerChainSim.Engine.Numerics;
using TwoLayerChainSim.Model.Consensus;
using TwoLayerChainSim.Model.Consensus.Misbehaviour;
using TwoLayerChainSim.Model.Schemes.Learning;
using TwoLayerChainSim.Scenarios.Settings;
using TwoLayerChainSim.Studies.Grids;
using TwoLayerChainSim.Studies.Results;
using TwoLayerChainSim.Studies.Running;
using TwoLayerChainSim.Studies.Statistics;
using TwoLayerChainSim.Studies.Storage;

namespace TwoLayerChainSim.Answers.Findings;

/// <summary>One point of a study, with the attacks and defences that were counted in its finished runs.</summary>
/// <param name="Label">The display name of the scheme or variant.</param>
/// <param name="Run">Any run of the point.</param>
/// <param name="Counts">What acted in each finished run; empty if only the settings are described.</param>
internal sealed record ObservedPoint(string Label, PlannedRun Run, ImmutableArray<RunActivity> Counts)
{
    public ScenarioSettings Settings => Run.Scenario.Settings;

    public SchemeEntry Scheme => SchemeCatalog.Find(Settings.Scheme);

    public AttackOptions Attacks => Settings.World.Attacks;

    /// <summary>True if a ledger failed in every run, which may have kept updates from being processed.</summary>
    public bool HasStalled { get; init; }

    /// <summary>The mean share of the bytes by radio that D2D carried; null if no run measured it.</summary>
    public double? D2dShare { get; init; }

    public DesignStatus Status { get; init; }

    /// <summary>The share of the honest devices that were excluded, as a mean over episodes and runs.</summary>
    public double ExcludedHonest { get; init; }

    /// <summary>For each run, the share of malicious devices, whether or not they were selected to train.</summary>
    /// <remarks>A run counts each sybil identity as a device, but the share refers to physical devices.</remarks>
    public IEnumerable<double> MaliciousPercentages => Counts.IsEmpty
        ? [100.0 * Rounding.Nearest(Attacks.MaliciousFraction * Devices) / Devices]
        : from run in Counts
          let physical = (double)run.MaliciousDevices / Attacks.SybilIdentities
          select 100 * physical / (run.Devices - run.MaliciousDevices + physical);

    /// <summary>True if a device attacked. Without counts, the settings decide.</summary>
    public bool HasAttackingDevices => Counts.IsEmpty
        ? HasLabelAttack || HasUpdateAttack || HasTimedAttack
        : Counts.Any(run => Run.Trains ? run.LabelTamperers + run.UpdateFalsifiers > 0 : run.Attackers > 0)
            || (Counts.Any(run => run.MaliciousDevices > 0) && (Attacks.SkipTraining || LeavesAttackToProgram));

    /// <summary>True if the user's program learns who is malicious, and no built-in attack acts.</summary>
    private bool LeavesAttackToProgram =>
        Run.ReportsScores && !Attacks.SpoilsUpdates && Settings.World.Learning.ProgramFacts is { HasOnlyRules: false };

    /// <summary>The MEC nodes that corrupt data in an episode. Without counts, the settings decide.</summary>
    public int MalfunctioningNodes => Counts.IsEmpty
        ? (HasMalfunction ? Attacks.MalfunctioningMecNodes : 0)
        : Counts.Max(run => run.MalfunctioningNodes);

    /// <summary>True if the last aggregation gets one result per site, and not the devices' updates.</summary>
    public bool CombinesAtSites => Run.Scenario.Uses("aggregation.cell-rule")
        && (!Scheme.Reads("two-layer.cross-chain") || Settings.Schemes.TwoLayer.SendsMeans(Settings.World));

    /// <summary>True if the user's training program ignores the simulator's samples and labels.</summary>
    public bool ProgramLoadsOwnData => Settings.World.Learning.ProgramFacts is { LoadsOwnData: true };

    /// <summary>True if the scenario asks malicious devices to train on changed labels.</summary>
    public bool HasLabelAttack => Run.Trains && Attacks.MaliciousFraction > 0 && IsAttack(Attacks.LabelAttack);

    /// <summary>True if the scenario asks malicious devices to change their trained updates.</summary>
    public bool HasUpdateAttack =>
        Run.Trains && Attacks is { MaliciousFraction: > 0, UpdateStrength: > 0 } && IsAttack(Attacks.UpdateAttack);

    /// <summary>True if the scenario asks for attackers in a timing-only ("timed") run.</summary>
    /// <remarks>
    /// Such a run has no real updates, so whether an update check catches an attacker is drawn at random, with the
    /// scenario's detection rates. If these rates are all 0, nobody attacks in such a run.
    /// </remarks>
    public bool HasTimedAttack
    {
        get
        {
            var hasLabelOrUpdateAttack = Attacks.MaliciousFraction > 0 && Attacks.SpoilsUpdates;
            var attacksApplyWithoutTraining = Attacks.StrikesUntrained;
            return !Run.Trains && hasLabelOrUpdateAttack && attacksApplyWithoutTraining;
        }
    }

    /// <summary>True if the scenario asks MEC nodes to corrupt the data that pass through them.</summary>
    /// <remarks>
    /// Malfunctioning nodes are drawn anew in each episode. Malicious nodes stay the same for the whole run, and count
    /// here only if their attack is to corrupt data.
    /// </remarks>
    public bool HasMalfunction
    {
        get
        {
            var hasCorruptingNodes = Attacks.MalfunctioningMecNodes > 0
                || (Attacks.MaliciousMecNodes > 0 && Attacks.MecAttack == MecAttack.Corrupt);
            return hasCorruptingNodes && Attacks.MalfunctionStrength > 0 && IsAttack(Attacks.Malfunction);
        }
    }

    /// <summary>Whose updates the attackers of an informed attack know, in words; null for any other attack.</summary>
    public string? KnownScope
    {
        get
        {
            var isInformed =
                HasUpdateAttack && MisbehaviourCatalog.FindAttack(Attacks.UpdateAttack).InformedUpdate is not null;
            var scope = Attacks.Knowledge == AttackerScope.Cell ? "their cell" : "the whole task";
            return isInformed ? scope : null;
        }
    }

    /// <summary>The word of <c>privacy.noise</c>, which the settings of a baseline may have dropped.</summary>
    public string AskedNoise => Run.Scenario["privacy.noise"].Value.Text;

    /// <summary>True if the scenario asks for privacy noise, but the runs trained without it.</summary>
    public bool LacksAskedNoise => Run.ReportsScores && AskedNoise != "none" && !Counts.IsEmpty
        && !Counts.Any(run => run.HasAddedNoise == true);

    /// <summary>The mean share of honest updates that the check kept out, and the main ground; null for none.</summary>
    public HonestRejections? HonestRejections
    {
        get
        {
            var byGround = Counts.Select(run => run.HonestRejections).OfType<HonestRejections>()
                .AggregateBy(run => run.Ground, seed: 0.0, (sum, run) => sum + (run.Share / Counts.Length))
                .ToArray();
            return byGround.Length == 0
                ? null
                : new(byGround.Sum(ground => ground.Value), byGround.MaxBy(ground => ground.Value).Key);
        }
    }

    /// <summary>The faults that should act in the runs.</summary>
    public IEnumerable<FaultSpec> Faults =>
        Scheme.IgnoresAttacks ? [] : Settings.World.Faults.Faults.Where(fault => !fault.IsNothing);

    private int Devices => Settings.World.DeviceCount;

    /// <summary>Returns the points from which the study's conclusions are drawn and that have a finished run.</summary>
    /// <remarks>
    /// These are the points that train a model, or else all. Consensus trials are left out.
    /// </remarks>
    /// <param name="planned">At least one run of each point.</param>
    public static ImmutableArray<ObservedPoint> Collect(
        IEnumerable<PlannedRun> planned, IEnumerable<ReplicationResult> results, Legend legend,
        PointStatuses? statuses = null)
    {
        PlannedRun[] points = [.. planned.Where(run => run.Trials is null).DistinctBy(run => run.Key.Point)];
        var anyTrains = points.Any(point => point.ReportsScores);
        var finished = results.Where(result => result.IsFinished).ToLookup(result => result.Run.Point);
        return
        [
            .. from point in points
               let runs = finished[point.Key.Point]
               where point.ReportsScores == anyTrains && runs.Any()
               let counts = runs.Select(result => result.Activity).OfType<RunActivity>()
               select new ObservedPoint(legend.Label(point.Key.Scheme), point, [.. counts])
               {
                   Status = statuses?[point.Key] ?? DesignStatus.Worked,
                   ExcludedHonest = runs.Average(PointStatuses.MeasureExcludedHonest) ?? 0,
                   D2dShare = runs.Average(result => TrafficMetrics.ComputeD2dShare(result.Measurements)),
                   HasStalled = runs.All(result => result.Ledgers.Any(ledger => ledger.Problem is not null)),
               },
        ];
    }

    /// <summary>Returns what a fault hit in each run; empty if the runs did not count that.</summary>
    public FaultHits[] ListHits(FaultSpec fault) =>
        [.. Counts.SelectMany(run => run.Faults?.Where(hits => hits.Name == fault.Name).Take(1) ?? [])];

    /// <summary>Returns whether the runs counted a fault's hits, and found none.</summary>
    public bool IsMissedBy(FaultSpec fault)
    {
        var runs = ListHits(fault);
        return runs.Length > 0 && runs.All(run => run.FirstEpisode == 0);
    }

    public ConsensusEntry GetProtocol(CommitteeOf committee) =>
        ConsensusCatalog.Find(Run.Scenario[committee.Consensus].Value.Text);

    public int CountMembers(CommitteeOf committee) => committee
        .Sizes(new EpisodePlan(Settings.World, Settings.Schemes, ParameterCount: 0, SamplesPerDevice: 0)).Members;

    private static bool IsAttack(string name) => name != LearningAttack.None.Name;
}
