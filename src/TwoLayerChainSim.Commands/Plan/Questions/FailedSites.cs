using TwoLayerChainSim.Engine.Numerics;
using TwoLayerChainSim.Model.Consensus;
using TwoLayerChainSim.Model.Consensus.Misbehaviour;
using TwoLayerChainSim.Model.Schemes.World;

namespace TwoLayerChainSim.Commands.Plan.Questions;

/// <summary>The sites that a scenario's faults take down for good, such as those of <c>--crashed</c>.</summary>
/// <param name="Named">The sites that the faults list.</param>
/// <param name="Drawn">The number of further sites, which each replication draws.</param>
internal sealed record FailedSites(int[] Named, int Drawn)
{
    public static FailedSites Find(SimulatedWorld world)
    {
        var sites = world.Options.MecNodes;
        FaultSelection[] victims =
        [
            .. from fault in world.Options.Faults.Faults
               where fault.Kind == MecOutage.Entry || fault.Kind == CrashedReplica.Entry
               where fault is { IsNothing: false, Ends: false, On: FaultTarget.MecNodes }
               where fault.Layers.HasFlag(ChainLayers.Global)
               select FaultTargets.Resolve(fault, world.Topology).Select,
        ];
        return new(
            [.. victims.SelectMany(selection => selection.Nodes).Where(site => site < sites).Distinct()],
            victims.Sum(selection => selection.Count + Rounding.Nearest(selection.Fraction * sites)));
    }
}
