using TwoLayerChainSim.Model.World.Movement;

namespace TwoLayerChainSim.Scenarios.Files.Movement;

/// <summary>The content of a movement trace in any format.</summary>
/// <param name="Nodes">The waypoints of each node, in the order of the nodes' first appearance.</param>
/// <param name="Ids">The id of each node; null for a format without ids.</param>
internal sealed record RecordedPaths(List<IReadOnlyList<Waypoint>> Nodes, ReadReport Report, string[]? Ids = null)
{
    /// <summary>Returns the ids. One that several kinds of nodes have begins with the kind, as "person 7".</summary>
    public static string[] NameNodes(IReadOnlyList<(string Kind, string Id)> nodes)
    {
        var counts = nodes.CountBy(node => node.Id).ToDictionary();
        return [.. nodes.Select(node => counts[node.Id] == 1 ? node.Id : $"{node.Kind} {node.Id}")];
    }
}
