using TwoLayerChainSim.Scenarios.Files.GraphMl;

namespace TwoLayerChainSim.Scenarios.Files.Networks;

/// <summary>
/// The conversion of the nodes and edges of a GML or JSON file into a <see cref="GraphMlDocument"/>, so that all
/// network formats share one import with the same attributes and checks.
/// </summary>
internal static class GraphEntryConverter
{
    /// <summary>The ending of the name of an attribute whose value is a list.</summary>
    public const string ListSign = "[]";

    /// <param name="graph">The entry that holds the graph's own attributes, such as <c>directed</c>.</param>
    /// <exception cref="GraphMlException">An id is repeated, or an edge does not end at a node.</exception>
    public static GraphMlDocument ToDocument(
        GraphEntry graph, IReadOnlyList<GraphEntry> nodes, IReadOnlyList<GraphEntry> edges, string fileName)
    {
        var errors = new GraphMlErrors(fileName);
        var nodeAttributes = nodes.Select(ReadAttributes).ToArray();
        var edgeAttributes = edges.Select(ReadAttributes).ToArray();

        PosAttribute.Translate(nodes, nodeAttributes);

        // Files for the JavaScript library D3.js omit the ids. A node is then known by its index in the list.
        var nodeById = new OrderedDictionary<string, GraphMlNode>();
        foreach (var (index, node) in nodes.Index())
        {
            var id = ReadId(node.Find("id")) ?? index.ToString(CultureInfo.InvariantCulture);
            if (!nodeById.TryAdd(id, new GraphMlNode(id, nodeAttributes[index], node.Line)))
            {
                var shortenedId = UserText.Quote(id);
                errors.Add(node.Line, $"node {shortenedId} is already in line {nodeById[id].Line}");
            }
        }

        // Old versions of the Python library networkx give the nodes ids, but write the nodes' indices as the ends of
        // edges.
        var endsAreIndices = !edges.Any(edge => IsNodeId(edge.Find("source")) || IsNodeId(edge.Find("target")));
        var isDirected = graph.Find("directed")?.Value is "1" or "true";
        var links = new List<GraphMlEdge>();
        foreach (var (index, edge) in edges.Index())
        {
            var source = FindEnd(edge, "source");
            var target = FindEnd(edge, "target");

            // An edge from a node to itself is left out without an error.
            if (source is not null && target is not null && source != target)
            {
                links.Add(new GraphMlEdge(source, target, edgeAttributes[index], edge.Line)
                {
                    IsDirected = isDirected,
                });
            }
        }

        errors.ThrowIfAny();
        return new GraphMlDocument
        {
            FileName = fileName,
            Line = graph.Line,
            Keys = [.. DeclareKeys("node", nodeAttributes), .. DeclareKeys("edge", edgeAttributes)],
            Nodes = [.. nodeById.Values],
            Edges = [.. links],
        };

        bool IsNodeId(GraphEntry? end) => ReadId(end) is { } id && nodeById.ContainsKey(id);

        // Returns the id of the node at one end of an edge. If there is no such node, it records an error.
        string? FindEnd(GraphEntry edge, string key)
        {
            if (ReadId(edge.Find(key)) is not { } end)
            {
                errors.Add(edge.Line, $"the edge has no {key}");
                return null;
            }

            if (endsAreIndices && int.TryParse(end, NumberStyles.None, CultureInfo.InvariantCulture, out var index)
                && index < nodeById.Count)
            {
                return nodeById.GetAt(index).Key;
            }

            if (!nodeById.ContainsKey(end))
            {
                errors.Add(edge.Line, $"the edge ends at node {UserText.Quote(end)}, which does not exist");
                return null;
            }

            return end;
        }
    }

    /// <summary>Returns an id as text. A list of values, as networkx writes for a grid, becomes "2,3".</summary>
    private static string? ReadId(GraphEntry? id) =>
        id is { Children.Count: > 0 } ? string.Join(',', id.Children.Select(part => part.Value)) : id?.Value;

    /// <summary>
    /// Returns the values of a node or an edge by key. Lists and nested entries get names that the import does
    /// not know, so that they are reported as ignored.
    /// </summary>
    private static Dictionary<string, string> ReadAttributes(GraphEntry element)
    {
        var attributes = new Dictionary<string, string>(StringComparer.OrdinalIgnoreCase);
        foreach (var child in element.Children)
        {
            if (child.Value is { } value)
            {
                attributes.TryAdd(child.Key, value);
            }

            // The names are only shown in a message, and a long key must not be copied for each of its entries.
            var shortKey = child.Children.Count > 0 ? UserText.Quote(child.Key) : "";
            foreach (var inner in child.Children)
            {
                var name = inner.Key.Length == 0 ? shortKey + ListSign : $"{shortKey}.{inner.Key}";
                attributes.TryAdd(name, "...");
            }
        }

        return attributes;
    }

    /// <summary>Creates a GraphML key for each attribute that occurs.</summary>
    /// <param name="domain">The kind of element that has the attributes: "node" or "edge".</param>
    private static IEnumerable<GraphMlKey> DeclareKeys(string domain, Dictionary<string, string>[] elements) =>
        elements.SelectMany(attributes => attributes.Keys)
            .Distinct()
            .Select(name => new GraphMlKey(Id: name, domain, name, Type: "string", Default: null));
}
