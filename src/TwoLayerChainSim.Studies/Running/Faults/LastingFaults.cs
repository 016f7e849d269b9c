using MathNet.Numerics;
using TwoLayerChainSim.Model.Consensus;
using TwoLayerChainSim.Model.Consensus.Misbehaviour;
using TwoLayerChainSim.Model.Schemes.World.Shards;

namespace TwoLayerChainSim.Studies.Running.Faults;

/// <summary>The faults that begin once and never end, and the period of their delays.</summary>
internal static class LastingFaults
{
    /// <summary>The timed episodes per episode of warm-up, which is the first fifth of a run on shared sites.</summary>
    public const int TimedPerWarmUp = 4;

    /// <summary>The fewest timed episodes of concurrent tasks, whose queues and turns settle slowly.</summary>
    public const int MinConcurrentEpisodes = 16;

    /// <summary>The most episodes that are timed to cover more than one rotation of the leaders.</summary>
    private const int MaxRepeatedTurns = 256;

    /// <summary>The rotations that are timed if leaders are drawn, or if the length of one is unknown.</summary>
    private const int UnevenRotations = 4;

    public static IEnumerable<FaultSpec> List(ResolvedScenario scenario) =>
        scenario.Settings.World.Faults.ListLasting(scenario.Settings.World.MecNodes);

    /// <summary>Lists those that keep certain sites from leading.</summary>
    public static IEnumerable<FaultSpec> ListOfSites(ResolvedScenario scenario) =>
        List(scenario).Where(fault => fault.HitsSites(scenario.Settings.World.MecNodes));

    /// <summary>Lists those that keep certain devices from leading.</summary>
    public static IEnumerable<FaultSpec> ListOfDevices(ResolvedScenario scenario) =>
        List(scenario).Where(fault => CountDeviceTurns(scenario, fault) > 1);

    /// <summary>Returns whether any of them can act on the design. Most act on the votes of sites.</summary>
    public static bool AreNoticed(ResolvedScenario scenario) => Recur(scenario) || List(scenario).Any(fault =>
        fault.IsOutage || fault.Kind.LastsEpisodes || fault.PartitionsDevices || scenario.ConsensusKey is not null);

    /// <summary>Returns whether faulty sites or devices lead in turn.</summary>
    public static bool Recur(ResolvedScenario scenario) => RecurAtSites(scenario) || ListOfDevices(scenario).Any();

    /// <summary>Lists the faults of sites that end.</summary>
    public static IEnumerable<FaultSpec> ListEndingOfSites(ResolvedScenario scenario) =>
        scenario.Settings.World.Faults.Faults
            .Where(fault => fault.Ends && fault.HitsSites(scenario.Settings.World.MecNodes));

    /// <summary>Returns the faults of a long operation, in which the lasting ones begin with an episode.</summary>
    /// <param name="keep">Returns any other fault as that operation has it.</param>
    public static FaultPlan Settle(ResolvedScenario scenario, Func<FaultSpec, FaultSpec> keep) =>
        Change(scenario, fault => MakeLasting(fault, beginsAtOnce: !fault.BeginsLater), keep);

    /// <summary>Returns the faults of a long operation, of which the lasting ones spare the votes of sites.</summary>
    /// <remarks>An outage stays whole, because a site that is down also leaves its devices to others.</remarks>
    public static FaultPlan SpareVotes(ResolvedScenario scenario, bool beginAtOnce, Func<FaultSpec, FaultSpec> keep)
    {
        return Change(scenario, fault => Spare(beginAtOnce ? MakeLasting(fault, beginAtOnce) : fault), keep);

        FaultSpec Spare(FaultSpec fault) => fault.IsOutage || !fault.HitsSites(scenario.Settings.World.MecNodes)
            ? fault
            : fault with { Layers = fault.Layers & ~ChainLayers.Global };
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
        int[] ofDevices = [.. List(scenario).Select(fault => CountDeviceTurns(scenario, fault)), 1];
        if (!RecurAtSites(scenario))
        {
            return ofDevices.Max();
        }

        var world = scenario.Settings.World;
        var protocol = scenario[scenario.ConsensusKey!].Value.Text;
        var committee = ConsensusCatalog.FindCommittee(protocol);
        var hasKnownVictims = ListOfSites(scenario).All(
            fault => isDown is null ? fault.Kind == MecOutage.Entry && !fault.Select.Nodes.IsEmpty : fault.IsOutage);
        isDown ??= site => ListOfSites(scenario).Any(fault => fault.Select.Nodes.Contains(site));
        int[] periods =
        [
            .. from sites in ShardLayout.ListSites(world)
               let members = ShardLayout.SelectValidators(sites, world.Gmuc.CountValidators(sites.Length))
               let faulty = hasKnownVictims ? members.Count(isDown) : CountFaulty()
               where faulty > 0
               select CountPeriod(members.Length, faulty),
        ];

        // An episode waits for all of its shards and local chains, whose rotations can differ.
        periods = [.. hasKnownVictims ? periods : [periods.DefaultIfEmpty(1).Max()], .. ofDevices];
        var longest = periods.Max();
        var common = periods.Distinct().Aggregate(
            1L, (multiple, period) => Math.Min(int.MaxValue, Euclid.LeastCommonMultiple(multiple, period)));
        return common <= MaxRepeatedTurns ? (int)common : longest * Math.Max(1, MaxRepeatedTurns / longest);

        int CountFaulty() => ListOfSites(scenario).Sum(fault => fault.CountFaultySites(world.MecNodes));

        int CountPeriod(int members, int faulty)
        {
            var uneven = members * Math.Clamp(MaxRepeatedTurns / members, 1, UnevenRotations);
            if (!world.FollowsProposer(protocol))
            {
                return committee.DrawsLeaders ? uneven : committee.CountLeaders(members);
            }

            // A failed leader shares its block with the one that succeeds it.
            var isCounted = hasKnownVictims || !ListOfSites(scenario).Any(fault => fault.CutsBackhaul);
            return isCounted ? members - Math.Min(faulty, committee.Faults(members)) : uneven;
        }
    }

    private static bool RecurAtSites(ResolvedScenario scenario) =>
        scenario.RotatesLeaders && ListOfSites(scenario).Any();

    /// <summary>Counts the devices that take turns with those that a fault names; 1 if none of these votes.</summary>
    /// <remarks>Random victims have their turns at random, so any episodes are a fair sample.</remarks>
    private static int CountDeviceTurns(ResolvedScenario scenario, FaultSpec fault)
    {
        var world = scenario.Settings.World;
        var turns =
            from committee in SchemeCatalog.Find(scenario.Settings.Scheme).Committees
            where committee.Members.Contains(FaultTarget.Devices)
            let voters = committee.Layer == ChainLayers.Local
                ? scenario.FewerVoters ?? world.MostDevicesPerMec
                : world.DeviceCount / world.Tasks
            where fault.NamesVotingDevices(committee.Layer, voters)
            select voters;
        return turns.Append(1).Max();
    }

    private static FaultPlan Change(
        ResolvedScenario scenario, Func<FaultSpec, FaultSpec> changeLasting, Func<FaultSpec, FaultSpec> changeOther)
    {
        var lasting = List(scenario).ToHashSet();
        return scenario.Settings.World.Faults.Change(
            fault => lasting.Contains(fault) ? changeLasting(fault) : changeOther(fault));
    }
}
