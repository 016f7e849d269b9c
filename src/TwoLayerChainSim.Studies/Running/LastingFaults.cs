using MathNet.Numerics;
using TwoLayerChainSim.Model.Consensus;
using TwoLayerChainSim.Model.Consensus.Misbehaviour;
using TwoLayerChainSim.Model.Schemes.World.Shards;

namespace TwoLayerChainSim.Studies.Running;

/// <summary>The faults that keep certain sites from leading for good, and the period of their delays.</summary>
internal static class LastingFaults
{
    /// <summary>The timed episodes per episode of warm-up, which is the first fifth of a run on shared sites.</summary>
    public const int TimedPerWarmUp = 4;

    /// <summary>The most episodes that are timed to cover more than one rotation of the leaders.</summary>
    private const int MaxRepeatedTurns = 256;

    /// <summary>The rotations that are timed if leaders are drawn, or if the length of one is unknown.</summary>
    private const int UnevenRotations = 4;

    public static IEnumerable<FaultSpec> List(ResolvedScenario scenario) =>
        scenario.Settings.World.Faults.ListLasting(scenario.Settings.World.MecNodes);

    /// <summary>Returns whether any of them can act on the design. Without a committee, only an outage can.</summary>
    public static bool AreNoticed(ResolvedScenario scenario) =>
        List(scenario).Any(fault => fault.IsOutage || scenario.ConsensusKey is not null);

    /// <summary>Lists the faults of sites that end. Their cost comes once, and so is in no long operation.</summary>
    public static IEnumerable<FaultSpec> ListPassing(ResolvedScenario scenario) =>
        scenario.Settings.World.Faults.Faults
            .Where(fault => fault.Ends && fault.HitsSites(scenario.Settings.World.MecNodes));

    /// <summary>Lists the faults that keep no site from leading, such as slow devices.</summary>
    public static IEnumerable<FaultSpec> ListOthers(ResolvedScenario scenario) =>
        scenario.Settings.World.Faults.Faults.Where(fault => !fault.HitsSites(scenario.Settings.World.MecNodes));

    /// <summary>Returns the lasting faults alone, which all begin with an episode.</summary>
    public static FaultPlan Settle(ResolvedScenario scenario)
    {
        return new(ImmutableArray.CreateRange(scenario.Settings.World.Faults.Faults, SettleOne));

        // A fault keeps its place in the list, which names its random streams.
        FaultSpec SettleOne(FaultSpec fault) => List(scenario).Contains(fault)
            ? MakeLasting(fault, beginsAtOnce: fault.FirstEpisode == 1 && fault.Window.Start == SimTime.Zero)
            : fault with { LastEpisode = 0 };
    }

    /// <summary>Returns a fault that begins with the first or the second episode, and never ends.</summary>
    public static FaultSpec MakeLasting(FaultSpec fault, bool beginsAtOnce) => fault with
    {
        Window = FaultWindow.Always,
        FirstEpisode = beginsAtOnce ? 1 : 2,
        LastEpisode = FaultSpec.MaxEpisode,
    };

    /// <summary>Counts the episodes in which each leader has its share of the turns; 1 if the leader stays.</summary>
    /// <param name="isDown">Tells the sites that the outages have hit in a run; null before a run.</param>
    public static int CountRotation(ResolvedScenario scenario, Func<int, bool>? isDown = null)
    {
        if (!scenario.RotatesLeaders)
        {
            return 1;
        }

        var world = scenario.Settings.World;
        var protocol = scenario[scenario.ConsensusKey!].Value.Text;
        var committee = ConsensusCatalog.FindCommittee(protocol);
        var hasKnownVictims = List(scenario).All(
            fault => isDown is null ? fault.Kind == MecOutage.Entry && !fault.Select.Nodes.IsEmpty : fault.IsOutage);
        isDown ??= site => List(scenario).Any(fault => fault.Select.Nodes.Contains(site));
        int[] periods =
        [
            .. from sites in ShardLayout.ListSites(world)
               let members = ShardLayout.SelectValidators(sites, world.Gmuc.CountValidators(sites.Length))
               let faulty = hasKnownVictims ? members.Count(isDown) : CountFaulty()
               where faulty > 0
               select CountPeriod(members.Length, faulty),
        ];

        // An episode waits for all of its shards, whose rotations can differ.
        var longest = periods.DefaultIfEmpty(1).Max();
        var common = periods.Distinct().Aggregate(
            1L, (multiple, period) => Math.Min(int.MaxValue, Euclid.LeastCommonMultiple(multiple, period)));
        return !hasKnownVictims ? longest
            : common <= MaxRepeatedTurns ? (int)common
            : longest * Math.Max(1, MaxRepeatedTurns / longest);

        int CountFaulty() => List(scenario).Sum(fault => fault.CountFaultySites(world.MecNodes));

        int CountPeriod(int members, int faulty)
        {
            var uneven = members * Math.Clamp(MaxRepeatedTurns / members, 1, UnevenRotations);
            if (!world.FollowsProposer(protocol))
            {
                return committee.DrawsLeaders ? uneven : members;
            }

            // A failed leader shares its block with the one that succeeds it.
            var isCounted = hasKnownVictims || !List(scenario).Any(fault => fault.CutsBackhaul);
            return isCounted ? members - Math.Min(faulty, committee.Faults(members)) : uneven;
        }
    }
}
