using TwoLayerChainSim.Model.Consensus.Misbehaviour;
using TwoLayerChainSim.Model.Learning.Aggregation;
using TwoLayerChainSim.Model.Schemes.BlockFl;
using TwoLayerChainSim.Model.Schemes.Chains;
using TwoLayerChainSim.Studies.Statistics;

namespace TwoLayerChainSim.Answers.Findings.Failures;

internal enum FailureCause
{
    /// <summary>The design worked, or the counts of its runs show no cause.</summary>
    None,
    ServerDown,
    ShortTimeout,
    WaitLimit,
    TooManyFaultySites,
    CompromisedServer,
    CompromisedMiner,
    HugeUpdate,
    NobodyHired,
    LateDevices,
}

/// <summary>Finds why a design failed at a point, from what its runs counted.</summary>
internal static class FailureCauses
{
    /// <summary>The least factor of an update that is called huge.</summary>
    private const double HugeFactor = 10;

    public static FailureCause FindCause(this ObservedPoint point) => point.Status switch
    {
        DesignStatus.Idle when HasHiredNobody(point) => FailureCause.NobodyHired,
        DesignStatus.Idle when AreMostLate(point) => FailureCause.LateDevices,
        DesignStatus.Stopped => ExplainStop(point),
        DesignStatus.Captured => ExplainCapture(point),
        DesignStatus.LearnedNothing when HasAveragedHugeUpdates(point) => FailureCause.HugeUpdate,
        _ => FailureCause.None,
    };

    /// <summary>Returns whether a design counts as stopped, although some of its shards usually went on.</summary>
    public static bool HasStoppedPartly(this ObservedPoint point) =>
        point.Status == DesignStatus.Stopped && IsUsual(point, point.Counts.Count(run => run.PartialStop is not null));

    /// <summary>Lists, for each run that has one, the vote at which too many faulty sites broke a chain.</summary>
    public static IEnumerable<SiteVote> ListBrokenVotes(this ObservedPoint point)
    {
        var runs = point.Counts.Select(run => run.SiteVotes).OfType<SiteVotes>();
        if (point.Status == DesignStatus.Stopped)
        {
            return runs.Select(run => run.AtStop).OfType<SiteVote>().Where(vote => vote.Excess > 0);
        }

        // Sites that are down cannot choose a block.
        return runs.Select(run => run.Worst).Where(vote => vote.Faulty - vote.Down > vote.Tolerated);
    }

    /// <summary>Returns whether all runs had faulty sites in a vote, within the bound and without harm.</summary>
    /// <remarks>A malfunctioning site may vote for a wrong model without being counted as faulty.</remarks>
    public static bool HasToleratedSites(this ObservedPoint point) =>
        point is { Counts.IsEmpty: false, MalfunctioningNodes: 0 }
        && point.Status is not (DesignStatus.Stopped or DesignStatus.Captured)
        && point.Counts.All(run => run.SiteVotes is { HasHeld: true, Worst.Excess: <= 0 });

    /// <summary>Returns whether the only attackers are compromised sites, each with one of its devices.</summary>
    public static bool IsAttackedOnlyBySites(this ObservedPoint point) =>
        HasColludingSites(point)
        && point.Attacks.Placement
            is AttackerPlacement.WithSites or AttackerPlacement.Spread or AttackerPlacement.SpareServer
        && point.Counts.All(run => run.MaliciousDevices <= point.Attacks.MaliciousMecNodes);

    private static FailureCause ExplainStop(ObservedPoint point)
    {
        if (point.Counts.Any(run => run.Outages is { HasServerStopped: true }))
        {
            return FailureCause.ServerDown;
        }

        if (point.Counts.Any(run => run.ShortTimeout is not null))
        {
            return FailureCause.ShortTimeout;
        }

        if (IsUsual(point, point.ListBrokenVotes().Count()))
        {
            return FailureCause.TooManyFaultySites;
        }

        if (AreMostLate(point))
        {
            return FailureCause.LateDevices;
        }

        var impatientRuns = point.Counts.Count(run => run.ReachedLimit is not null);
        return IsUsual(point, impatientRuns) ? FailureCause.WaitLimit : FailureCause.None;
    }

    private static FailureCause ExplainCapture(ObservedPoint point)
    {
        // A site that only malfunctions counts as faulty, but chooses no block for the attackers.
        var canSitesLie = point.Attacks.MaliciousMecNodes > 0
            || point.Settings.World.Faults.Faults.Any(fault => fault.Kind.Lies);
        if (canSitesLie && IsUsual(point, point.ListBrokenVotes().Count()))
        {
            return FailureCause.TooManyFaultySites;
        }

        if (!HasColludingSites(point))
        {
            return FailureCause.None;
        }

        if (point.Settings.Trust is { HasServer: true })
        {
            return FailureCause.CompromisedServer;
        }

        return point.Scheme == BlockFlPow.Entry ? FailureCause.CompromisedMiner : FailureCause.None;
    }

    /// <summary>Returns whether reversed updates entered a plain mean, and outweighed all honest ones.</summary>
    private static bool HasAveragedHugeUpdates(ObservedPoint point)
    {
        var attacks = point.Attacks;
        var isHuge =
            attacks.UpdateAttack == LearningAttacks.ReversedUpdate.Name && attacks.UpdateStrength >= HugeFactor;

        // Privacy noise comes with clipping, and can ruin a model by itself.
        var isPlainMean = point is { AskedNoise: "none", Settings.HasOwnRules: false }
            && point.Settings.World.Aggregation is { Rule: AggregationCatalog.Mean, Mixing: UpdateMixing.None };
        bool IsOutweighed(RunActivity run) =>
            attacks.UpdateStrength * run.AttackersUsed * run.UpdateFalsifiers > run.Devices - run.MaliciousDevices;
        return isHuge && isPlainMean && IsUsual(point, point.Counts.Count(IsOutweighed));
    }

    private static bool HasHiredNobody(ObservedPoint point) =>
        IsUsual(point, point.Counts.Count(run => run.Pay is { Hired: 0 }));

    private static bool AreMostLate(ObservedPoint point) => IsUsual(point, point.Counts.Count(run => run.AreMostLate));

    private static bool HasColludingSites(ObservedPoint point) =>
        point.Attacks is { MaliciousMecNodes: > 0, MecAttack: MecAttack.Collude };

    /// <summary>A status is that of at least half of the runs, so its cause must show in as many.</summary>
    private static bool IsUsual(ObservedPoint point, int runs) => runs > 0 && 2 * runs >= point.Counts.Length;
}
