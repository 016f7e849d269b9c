using TwoLayerChainSim.Experiments.Scenario;
using TwoLayerChainSim.Model.Consensus;
using TwoLayerChainSim.Model.Schemes;

namespace TwoLayerChainSim.Experiments.Studies.Planning;

/// <summary>The fault tolerance of the global chains (shards) of one configuration.</summary>
/// <param name="Members">
/// The number of MEC nodes of each chain. If chains have members in common, only the smallest chain is listed.
/// </param>
/// <param name="Outages">The number of members that the smallest chain can lose.</param>
/// <param name="Byzantine">The number of Byzantine members that the smallest chain tolerates.</param>
/// <param name="Risks">
/// For a few numbers of randomly placed Byzantine MEC nodes, the probability that some chain is captured.
/// </param>
internal sealed record ChainSafety(
    ImmutableArray<int> Members, int Outages, int Byzantine, ImmutableArray<(int Nodes, double Probability)> Risks)
{
    /// <summary>Computes the fault tolerance of a scenario; null for a scheme in which MEC nodes do not vote.</summary>
    /// <param name="shared">The sizes of the chains that tasks share; empty if each task has its own chain.</param>
    public static ChainSafety? Compute(ResolvedScenario scenario, ImmutableArray<int> shared)
    {
        var world = scenario.Settings.World;

        // A relayed committee is left out, because MEC nodes only forward its messages.
        var entry = SchemeCatalog.Find(scenario.Settings.Scheme).Committees
            .Where(committee => committee.Layer == ChainLayers.Global && !committee.IsRelayed)
            .Select(committee => ConsensusCatalog.Find(scenario[committee.Consensus].Value.Text))
            .FirstOrDefault();
        if (entry?.Committee is not { } protocol)
        {
            return null;
        }

        ImmutableArray<int> members = shared.IsEmpty ? [.. Enumerable.Repeat(world.ChainSize, world.Tasks)] : shared;

        // The risk below is computed for disjoint committees. If the chains overlap, keep only the smallest one.
        var doChainsOverlap = members.Sum() > world.MecNodes;
        members = doChainsOverlap ? [members.Min()] : members;

        // A protocol for crash faults tolerates no Byzantine member.
        int CountTolerated(int size) => entry.FaultModel == FaultModel.Byzantine ? protocol.Faults(size) : 0;
        var tolerated = CountTolerated(members.Min());
        var committees = members.Select(size => (protocol.Voters(size), CountTolerated(size)));

        // Compute the risk for three numbers of Byzantine MEC nodes: the number that the user gave, the minimum that
        // can capture a chain, and the maximum that a single chain of all nodes would tolerate.
        int[] attackers = [scenario.Settings.Plan.ByzantineMecNodes, tolerated + 1, BftQuorum.Faults(world.MecNodes)];
        var risks = attackers.Where(nodes => nodes > tolerated && nodes <= world.MecNodes).Distinct().Order()
            .Select(nodes => (nodes, HypergeometricLaw.SomeHasMore(world.MecNodes, nodes, committees)));
        return new ChainSafety(members, Outages: protocol.Faults(members.Min()), Byzantine: tolerated, [.. risks]);
    }
}
