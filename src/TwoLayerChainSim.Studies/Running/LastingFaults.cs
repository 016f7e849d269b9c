using TwoLayerChainSim.Model.Consensus;
using TwoLayerChainSim.Model.Consensus.Misbehaviour;
using TwoLayerChainSim.Model.Schemes.World.Shards;

namespace TwoLayerChainSim.Studies.Running;

/// <summary>The faults that keep certain sites from leading for good, and the period of their delays.</summary>
internal static class LastingFaults
{
    /// <summary>The longest rotation of the leaders that a run is lengthened to cover.</summary>
    public const int MaxRotation = 256;

    /// <summary>The rotations that are timed if leaders are drawn, since each has its own number of failures.</summary>
    private const int DrawnRotations = 4;

    public static IEnumerable<FaultSpec> List(ResolvedScenario scenario) =>
        from fault in scenario.Settings.World.Faults.Faults
        where fault is { IsNothing: false, Ends: false, On: not FaultTarget.Leaders }
        where fault.Layers.HasFlag(ChainLayers.Global) && fault.CountFaultySites(scenario.Settings.World.MecNodes) > 0
        select fault;

    /// <summary>Counts the episodes in which each leader has its share of the turns; 1 if the leader stays.</summary>
    public static int CountRotation(ResolvedScenario scenario)
    {
        if (!scenario.RotatesLeaders)
        {
            return 1;
        }

        var world = scenario.Settings.World;
        var protocol = scenario[scenario.ConsensusKey!].Value.Text;
        var committee = ConsensusCatalog.FindCommittee(protocol);
        var members = world.Gmuc.CountValidators(ShardLayout.ListSites(world).Max(sites => sites.Length));
        if (!world.FollowsProposer(protocol))
        {
            return committee.DrawsLeaders ? DrawnRotations * members : members;
        }

        // A failed leader shares its block with the one that succeeds it.
        var faulty = List(scenario).Sum(fault => fault.CountFaultySites(world.MecNodes));
        return members - Math.Min(faulty, committee.Faults(members));
    }
}
