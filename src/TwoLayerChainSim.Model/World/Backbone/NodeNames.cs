namespace TwoLayerChainSim.Model.World;

/// <summary>The names by which users know the nodes of a backbone. Each name stands for one node.</summary>
/// <remarks>No name is a whole number, because a whole number stands for a MEC node.</remarks>
internal sealed class NodeNames
{
    private readonly BackboneGraph _graph;
    private readonly string[] _names;

    public NodeNames(BackboneGraph graph)
    {
        _graph = graph;
        var labels = graph.Nodes.ToLookup(node => node.Label);
        var ids = graph.Nodes.Select(node => node.Name).ToHashSet();
        _names = [.. graph.Nodes.Select(ChooseName)];

        string ChooseName(BackboneNode node)
        {
            var label = string.IsNullOrWhiteSpace(node.Label) || IsNumber(node.Label) ? null : node.Label;
            if (label is not null && labels[label].Count() == 1 && (label == node.Name || !ids.Contains(label)))
            {
                return label;
            }

            return IsNumber(node.Name) ? $"{label ?? "node"} #{node.Name}" : node.Name;
        }
    }

    /// <summary>Returns the label of a node if it is unique, and otherwise a name that contains its id.</summary>
    public string this[int node] => _names[node];

    public static bool IsNumber(string text) => text.Length > 0 && text.All(char.IsAsciiDigit);

    /// <summary>Returns the node with this name, id or unique label; null if there is none.</summary>
    public int? Find(string name)
    {
        var node = Array.IndexOf(_names, name);
        return node >= 0 ? node : _graph.Find(name);
    }
}
