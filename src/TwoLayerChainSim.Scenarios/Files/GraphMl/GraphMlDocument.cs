namespace TwoLayerChainSim.Scenarios.Files.GraphMl;

/// <summary>
/// The declaration of an attribute, which GraphML calls a key. Its id differs from file to file, so it is looked up by
/// domain and name.
/// </summary>
/// <param name="Domain">The kind of element that has the attribute: "node", "edge", "graph" or "all".</param>
/// <param name="Type">
/// "boolean", "int", "long", "float", "double" or "string". Some tools write "integer", which is not standard GraphML.
/// </param>
/// <param name="Default">Value where an element has none; null when there is no default.</param>
internal sealed record GraphMlKey(string Id, string Domain, string Name, string Type, string? Default);

/// <summary>A node of a GraphML graph.</summary>
/// <param name="Data">The unparsed attribute values, by key id.</param>
internal sealed record GraphMlNode(string Id, IReadOnlyDictionary<string, string> Data, int Line);

/// <summary>An edge of a GraphML graph; several may join the same nodes.</summary>
/// <param name="Data">The unparsed attribute values, by key id.</param>
internal sealed record GraphMlEdge(string Source, string Target, IReadOnlyDictionary<string, string> Data, int Line)
{
    /// <summary>True if the file marks the edge as directed. Default false.</summary>
    public bool IsDirected { get; init; }
}

/// <summary>
/// A parsed GraphML file with one graph. It keeps the file's order and all node and edge attributes, including those
/// that the simulator does not use. Each <c>Line</c> is the element's line number in the file.
/// </summary>
internal sealed record GraphMlDocument
{
    /// <summary>The file's name, for error messages. Default "graph".</summary>
    public string FileName { get; init; } = "graph";

    /// <summary>Line of the graph element; 0 if the document was not read from a file.</summary>
    public int Line { get; init; }

    /// <summary>The declared attributes.</summary>
    public ImmutableArray<GraphMlKey> Keys { get; init; } = [];

    /// <summary>The nodes.</summary>
    public ImmutableArray<GraphMlNode> Nodes { get; init; } = [];

    /// <summary>The edges.</summary>
    public ImmutableArray<GraphMlEdge> Edges { get; init; } = [];

    /// <summary>True if the file is a table of links, whose nodes are only the ends of its rows.</summary>
    internal bool IsTable { get; init; }

    /// <summary>The use of the columns that describe the ends of a table's links; null for another file.</summary>
    internal ReadReport? TableReport { get; init; }

    /// <inheritdoc cref="ReadReport.Warnings"/>
    internal ImmutableArray<string> Warnings { get; init; } = [];

    /// <summary>Returns the key of an attribute; null if it is not declared.</summary>
    /// <param name="domain">"node", "edge" or "graph". Keys of the domain "all" also match.</param>
    public GraphMlKey? FindKey(string domain, string name) =>
        Keys.FirstOrDefault(key => key.Domain == domain && key.Name == name)
        ?? Keys.FirstOrDefault(key => key.Domain == "all" && key.Name == name);

    /// <summary>Returns an element's value for a key, or else the key's default; null if there is neither.</summary>
    /// <param name="key">The key, null when it is not declared.</param>
    /// <param name="data">The <c>Data</c> of a node or an edge.</param>
    public static string? Value(GraphMlKey? key, IReadOnlyDictionary<string, string> data) =>
        key is null ? null : data.GetValueOrDefault(key.Id) ?? key.Default;
}
