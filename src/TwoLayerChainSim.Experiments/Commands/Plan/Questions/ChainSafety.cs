using TwoLayerChainSim.Experiments.Scenario;
using TwoLayerChainSim.Model.Consensus;
using TwoLayerChainSim.Model.Schemes;

namespace TwoLayerChainSim.Experiments.Commands.Plan.Questions;

/// <summary>The fault tolerance of the chains of MEC nodes in one configuration.</summary>
/// <param name="Members">The number of MEC nodes of each chain.</param>
/// <param name="Outages">The number of members that every chain can lose.</param>
/// <param name="Compromised">The number of Byzantine MEC nodes that the plan assumes.</param>
/// <param name="Down">The number of other MEC nodes that the risk counts as failed at the same time.</param>
internal sealed record ChainSafety(
    ImmutableArray<int> Members, int Outages, int Compromised, int Down, CaptureRisk Capture)
{
    /// <summary>The risk that the compromised and the failed nodes, placed at random, break some chain.</summary>
    public Risk Risk { get; } = Capture.Compute(Compromised + Down);

    /// <summary>Examines the chains of a run that has been built; null if MEC nodes do not vote.</summary>
    public static ChainSafety? Compute(ScenarioSettings settings, SimulatedWorld world)
    {
        var (chains, nodes) = (world.MecChains, settings.World.MecNodes);
        var compromised = Math.Min(nodes, CompromisedSites.Count(settings));

        // A failed node uses up one of the f tolerated faults. A protocol for crashes falls to one attacker anyway.
        var sharesTolerance = chains.All(one => ConsensusCatalog.Find(one.Protocol).FaultModel == FaultModel.Byzantine);
        return chains.Count == 0 ? null : new ChainSafety(
            [.. chains.Select(chain => chain.Nodes.Length)],
            chains.Min(chain => ConsensusCatalog.FindCommittee(chain.Protocol).Faults(chain.Nodes.Length)),
            compromised,
            Down: sharesTolerance ? Math.Min(nodes - compromised, settings.Plan.Outages) : 0,
            new CaptureRisk(nodes, chains.Select(chain => (chain.Nodes, chain.Protocol))));
    }
}
