using TwoLayerChainSim.Engine.Numerics;
using TwoLayerChainSim.Model.Consensus;
using TwoLayerChainSim.Model.Consensus.Misbehaviour;
using TwoLayerChainSim.Model.Consensus.Misbehaviour.Links;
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
        var named = victims.SelectMany(selection => selection.Nodes).Where(site => site < sites);

        // The larger side of a partition goes on.
        var partitions = world.Faults.Cuts?.Partitions ?? SitePartitions.None;
        var cutOff = Enumerable.Range(0, sites)
            .Where(site => partitions.ListObstacles(site, server: null, IsLastingAndNamed).Length > 0)
            .Union(world.Faults.Cuts?.ListSitesWithoutLastingRoute() ?? []);
        var drawnCutOff = partitions.Faults.Where(fault => !fault.Ends).Select(fault => CountDrawn(fault.Select))
            .Sum(chosen => Math.Min(chosen, sites - chosen));
        return new([.. named.Union(cutOff)], victims.Sum(CountDrawn) + drawnCutOff);

        int CountDrawn(FaultSelection selection) => selection.Count + Rounding.Nearest(selection.Fraction * sites);

        static bool IsLastingAndNamed(FaultSpec fault) => fault is { Ends: false, Select.Nodes.IsEmpty: false };
    }
}
