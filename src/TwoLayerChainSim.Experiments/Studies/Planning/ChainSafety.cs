using TwoLayerChainSim.Experiments.Scenario;
using TwoLayerChainSim.Model.Consensus;
using TwoLayerChainSim.Model.Schemes;

namespace TwoLayerChainSim.Experiments.Studies.Planning;

/// <summary>What the chains of a candidate withstand.</summary>
/// <param name="Members">MEC nodes of each chain; of one chain only where chains overlap.</param>
/// <param name="Outages">Members that the smallest chain can lose.</param>
/// <param name="Byzantine">Byzantine members that it tolerates.</param>
/// <param name="Risks">The probability that some chain is captured, for a few numbers of Byzantine MEC nodes drawn among all.</param>
internal sealed record ChainSafety(
    ImmutableArray<int> Members, int Outages, int Byzantine, ImmutableArray<(int Nodes, double Probability)> Risks)
{
    /// <summary>Null for a scheme in which MEC nodes do not vote.</summary>
    /// <param name="shared">Sizes of the chains that tasks share; none where they share nothing.</param>
    public static ChainSafety? Of(ResolvedScenario scenario, ImmutableArray<int> shared)
    {
        var world = scenario.Settings.World;
        var entry = SchemeCatalog.Find(scenario.Settings.Scheme).Committees.Where(one => one.Layer == ChainLayers.Global && !one.IsRelayed)
            .Select(one => ConsensusCatalog.Find(scenario[one.Consensus].Value.Text)).FirstOrDefault();
        if (entry?.Committee is not { } protocol)
        {
            return null;
        }

        ImmutableArray<int> members = shared.IsEmpty ? [.. Enumerable.Repeat(world.ChainSize, world.Tasks)] : shared;
        members = members.Sum() > world.MecNodes ? [members.Min()] : members;
        int Tolerated(int size) => entry.FaultModel == FaultModel.Byzantine ? protocol.Faults(size) : 0;

        // Those that were asked about, the fewest that can capture a chain, and the most that one chain of all nodes withstands.
        int[] attackers = [scenario.Settings.Plan.ByzantineMecNodes, Tolerated(members.Min()) + 1, BftQuorum.Faults(world.MecNodes)];
        return new(members, protocol.Faults(members.Min()), Tolerated(members.Min()),
        [
            .. attackers.Where(nodes => nodes > Tolerated(members.Min()) && nodes <= world.MecNodes).Distinct().Order().Select(nodes => (
                nodes,
                HypergeometricLaw.SomeHasMore(world.MecNodes, nodes, members.Select(size => (protocol.Voters(size), Tolerated(size)))))),
        ]);
    }
}
