using System.Xml.Linq;

namespace TwoLayerChainSim.Scenarios.Files.GraphMl;

/// <summary>
/// The GraphML parser for files from the Internet Topology Zoo, yEd, networkx, Gephi, Cytoscape and Neo4j.
/// </summary>
/// <remarks>
/// A file has one graph. A node that contains a nested graph is a <em>group node</em>; its content is flattened into
/// the top graph. Descriptions, drawings, foreign XML elements and self-loops are ignored. All errors are reported
/// together, with their lines.
/// </remarks>
internal sealed class GraphMlReader
{
    private readonly GraphMlErrors _errors;
    private readonly List<GraphMlKey> _keys = [];
    private readonly List<GraphMlNode> _nodes = [];
    private readonly List<GraphMlEdge> _edges = [];
    private readonly Dictionary<string, int> _lineByNodeId = [];
    private readonly HashSet<string> _groupNodeIds = [];
    private readonly HashSet<string> _keyIds = [];

    /// <summary>The line of the top graph element; 0 until one is found.</summary>
    private int _graphLine;

    private GraphMlReader(GraphMlErrors errors) => _errors = errors;

    /// <summary>Reads a file.</summary>
    /// <exception cref="GraphMlException">The file is not valid GraphML.</exception>
    public static GraphMlDocument ReadFile(string path) => InputFile.Read(path, content =>
    {
        using var text = GraphMlXml.MakeSeekable(content);
        return Read(text, path);
    });

    /// <summary>Reads a stream.</summary>
    /// <param name="stream">A seekable stream; it is read twice.</param>
    /// <exception cref="GraphMlException">The content is not valid GraphML.</exception>
    public static GraphMlDocument Read(Stream stream, string fileName)
    {
        var errors = new GraphMlErrors(fileName);
        var reader = new GraphMlReader(errors);
        reader.ReadRoot(GraphMlXml.Load(stream, errors));
        errors.ThrowIfAny();
        return new GraphMlDocument
        {
            FileName = fileName,
            Line = reader._graphLine,
            Keys = [.. reader._keys],
            Nodes = [.. reader._nodes],
            Edges = [.. reader._edges],
        };
    }

    private void ReadRoot(XElement root)
    {
        // Read the keys in a first pass, because Cytoscape and others declare them after their use.
        ReadChildren(root, ("key", ReadKey), ("graph", Ignore), ("data", Ignore));
        ReadChildren(root, ("key", Ignore), ("graph", ReadTopLevelGraph), ("data", Ignore));
        if (_graphLine == 0)
        {
            _errors.Add(root.Line(), $"there is no <graph>");
        }

        foreach (var edge in _edges)
        {
            foreach (var end in new[] { edge.Source, edge.Target }.Where(end => !_lineByNodeId.ContainsKey(end)))
            {
                _errors.Add(
                    edge.Line, $"the edge {edge.Source}-{edge.Target} ends at node {end}, which does not exist");
            }
        }

        // A group node is only a frame around other nodes. Drop it unless an edge ends at it.
        _groupNodeIds.ExceptWith(_edges.SelectMany(edge => (string[])[edge.Source, edge.Target]));
        _nodes.RemoveAll(node => _groupNodeIds.Contains(node.Id));
    }

    private void ReadKey(XElement element)
    {
        var id = RequireAttribute(element, "id");

        var domain = (string?)element.Attribute("for") ?? "all";

        // The editor yEd stores a node's label inside the node's graphics, so the key for graphics stands for the
        // label.
        var isNodeGraphics = element.Attributes()
            .Any(attribute => attribute is { Name.LocalName: "yfiles.type", Value: "nodegraphics" });
        _keyIds.Add(id);
        string? defaultValue = null;
        ReadChildren(element, ("default", inner => defaultValue = ReadText(inner)));
        var name = (string?)element.Attribute("attr.name") ?? (isNodeGraphics ? "label" : id);
        var type = (string?)element.Attribute("attr.type") ?? "string";
        _keys.Add(new GraphMlKey(id, domain, name, type, defaultValue));
    }

    private void ReadTopLevelGraph(XElement graph)
    {
        if (_graphLine > 0)
        {
            _errors.Add(graph.Line(), $"there is more than one graph; the first is in line {_graphLine}");
        }

        _graphLine = graph.Line();
        ReadGraph(graph);
    }

    private void ReadGraph(XElement graph)
    {
        var isDirected = (string?)graph.Attribute("edgedefault") == "directed";
        ReadChildren(
            graph, ("key", ReadKey), ("node", ReadNode), ("edge", edge => ReadEdge(edge, isDirected)),
            ("data", Ignore));
    }

    private void ReadNode(XElement node)
    {
        var line = node.Line();
        var id = RequireAttribute(node, "id");
        if (!_lineByNodeId.TryAdd(id, line))
        {
            _errors.Add(line, $"node {id} is already in line {_lineByNodeId[id]}");
        }

        var data = ReadData(node, ("port", Ignore), ("graph", ReadGroup));
        _nodes.Add(new GraphMlNode(id, data, line));

        void ReadGroup(XElement graph)
        {
            _groupNodeIds.Add(id);
            ReadGraph(graph);
        }
    }

    private void ReadEdge(XElement edge, bool isDirected)
    {
        var line = edge.Line();
        var source = RequireAttribute(edge, "source");
        var target = RequireAttribute(edge, "target");
        var data = ReadData(edge);
        if (source != target)
        {
            var directedAttribute = (string?)edge.Attribute("directed");
            _edges.Add(new GraphMlEdge(source, target, data, line)
            {
                IsDirected = directedAttribute is null ? isDirected : directedAttribute is "true" or "1",
            });
        }
    }

    /// <summary>Returns the values of a node or edge by key id, and passes other children to their handlers.</summary>
    private Dictionary<string, string> ReadData(XElement element, params (string Name, Action<XElement> Read)[] others)
    {
        var values = new Dictionary<string, string>();
        ReadChildren(element, [("data", Read), .. others]);
        return values;

        void Read(XElement data)
        {
            var id = RequireAttribute(data, "key");

            var isUndeclared = _keyIds.Add(id);
            if (isUndeclared)
            {
                // Neo4j and hand-written files omit key declarations; use the id as the name.
                _keys.Add(new GraphMlKey(id, Domain: element.Name.LocalName, Name: id, Type: "string", Default: null));
            }

            if (!values.TryAdd(id, ReadText(data)))
            {
                _errors.Add(data.Line(), $"{_keys.Find(key => key.Id == id)?.Name ?? id} ({id}) is given twice");
            }
        }
    }

    /// <summary>
    /// Calls the handler of each child element, chosen by the child's name. Descriptions (<c>desc</c>) and elements of
    /// other XML namespaces are skipped. Any other child without a handler, and stray text, are errors.
    /// </summary>
    private void ReadChildren(XElement parent, params (string Name, Action<XElement> Read)[] handlers)
    {
        foreach (var text in parent.Nodes().OfType<XText>().Where(text => !string.IsNullOrWhiteSpace(text.Value)))
        {
            var shortenedText = UserText.Quote(text.Value.Trim());
            _errors.Add(parent.Line(), $"text '{shortenedText}' where elements are expected");
        }

        foreach (var element in parent.Elements()
            .Where(element => element.IsGraphMl() && element.Name.LocalName != "desc"))
        {
            var handler = Array.Find(handlers, candidate => candidate.Name == element.Name.LocalName).Read;
            if (handler is null)
            {
                _errors.Add(element.Line(), $"<{element.Name.LocalName}> is not supported here");
            }
            else
            {
                handler(element);
            }
        }
    }

    private string RequireAttribute(XElement element, string name)
    {
        var value = (string?)element.Attribute(name);
        if (string.IsNullOrEmpty(value))
        {
            _errors.Add(element.Line(), $"<{element.Name.LocalName}> has no {name}");
        }

        return value ?? string.Empty;
    }

    /// <summary>Returns an element's text or, for a yEd drawing, its first non-empty label.</summary>
    private static string ReadText(XElement element)
    {
        if (!element.HasElements)
        {
            return element.Value;
        }

        return element.Descendants()
            .Where(inner => inner.Name.LocalName == "NodeLabel")
            .Select(label => string.Concat(label.Nodes().OfType<XText>().Select(text => text.Value)).Trim())
            .FirstOrDefault(text => text.Length > 0) ?? "";
    }

    private static void Ignore(XElement element)
    {
    }
}
