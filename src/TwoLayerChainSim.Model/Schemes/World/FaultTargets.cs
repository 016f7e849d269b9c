using TwoLayerChainSim.Model.Consensus.Misbehaviour;
using TwoLayerChainSim.Model.World;

namespace TwoLayerChainSim.Model.Schemes;

/// <summary>Finds the sites and links that faults name. Their numbers depend on the layout of a replication.</summary>
internal static class FaultTargets
{
    /// <summary>Returns the cuts of a plan's faults <c>link-down</c>; null if it has none.</summary>
    public static LinkCuts? FindCuts(FaultPlan plan, Topology topology)
    {
        FaultSpec[] faults = [.. plan.Faults.Where(fault => fault.Kind == LinkOutage.Entry && !fault.IsNothing)];
        return faults.Length == 0
            ? null
            : new LinkCuts(topology, [.. faults.Select(fault => (fault, FindLinks(fault, topology)))]);
    }

    /// <summary>Returns the indices of all links between the two ends of a fault <c>link-down</c>.</summary>
    public static ImmutableArray<int> FindLinks(FaultSpec fault, Topology topology)
    {
        if (FindNode(fault.Between[0], topology) is not { } one || FindNode(fault.Between[1], topology) is not { } other)
        {
            return [];
        }

        var edges = topology.Backbone.Edges.AdjacentEdges(one);
        return [.. edges.Where(edge => edge.Source == other || edge.Target == other).Select(edge => edge.Tag)];
    }

    /// <summary>Returns the backbone node with a name, or that of the MEC node with a number.</summary>
    private static int? FindNode(string text, Topology topology)
    {
        if (!NodeNames.IsNumber(text))
        {
            return topology.Backbone.Names.Find(text);
        }

        var isSite = int.TryParse(text, CultureInfo.InvariantCulture, out var site) && site < topology.Cells.Length;
        return isSite ? topology.Cells[site].BackboneNode : null;
    }
}
