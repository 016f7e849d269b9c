using QuikGraph;
using QuikGraph.Algorithms;
using TwoLayerChainSim.Model.World.Backbone;

namespace TwoLayerChainSim.Model.World;

/// <summary>A node of the backbone, the wired network between the MEC nodes.</summary>
/// <param name="Name">Unique name. It also names the random streams of the node's links.</param>
/// <param name="Location">Position on the Earth; null if unknown.</param>
public sealed record BackboneNode(string Name, GeoLocation? Location = null)
{
    /// <summary>Display name, not necessarily unique; null if there is none.</summary>
    public string? Label { get; init; }

    /// <summary>
    /// True if the node is no real site but the junction of a line that connects several sites (a hyperedge in the
    /// Internet Topology Zoo). It only forwards messages. Default false.
    /// </summary>
    public bool IsSharedLine { get; init; }

    /// <summary>The name of the first node at the same place of a table of round trips; null for that node.</summary>
    internal string? FirstAtPlace { get; init; }
}

/// <summary>A link of the backbone; it carries both directions independently.</summary>
/// <param name="From">The index of the node at one end.</param>
/// <param name="To">The index of the node at the other end.</param>
/// <param name="RateBitsPerSecond">Rate in bit/s, positive. By default, both directions have it.</param>
public sealed record BackboneLink(int From, int To, double RateBitsPerSecond, DelayDistribution Delay)
{
    /// <summary>
    /// Length in metres; 0 when unknown. It does not affect timing, which follows from the delay and the rate.
    /// </summary>
    public double LengthMetres { get; init; }

    /// <summary>Probability that a message is lost on this link, in [0, 1]. Default 0.</summary>
    public double LossProbability { get; init; }

    /// <summary>Tells apart several links between the same two nodes: they are numbered 0, 1, 2, ...</summary>
    public int Parallel { get; init; }

    /// <summary>The rate in bit/s from <see cref="To"/> to <see cref="From"/>; null if it is the same.</summary>
    public double? BackwardRateBitsPerSecond { get; init; }

    /// <summary>The rate of the slower direction in bit/s.</summary>
    internal double LowerRate => Math.Min(GetRate(From), GetRate(To));

    /// <summary>The mean delay in seconds, or the minimum if that is larger.</summary>
    internal double MeanDelaySeconds => Math.Max(Delay.MeanSeconds, MinimumDelay.TotalSeconds);

    /// <summary>The time that a message needs at least, whatever is drawn from the distribution. Default 0.</summary>
    internal SimDuration MinimumDelay { get; init; }

    /// <summary>Draws the propagation delay of one message.</summary>
    internal SimDuration SampleDelay(RandomStream stream) => SimDuration.Max(Delay.Sample(stream), MinimumDelay);

    /// <summary>Returns the rate in bit/s of the direction that leaves a node.</summary>
    internal double GetRate(int sender) =>
        sender == From ? RateBitsPerSecond : BackwardRateBitsPerSecond ?? RateBitsPerSecond;

    /// <summary>Returns the end of the link opposite to <paramref name="node"/>.</summary>
    public int OtherEnd(int node) => node == From ? To : From;
}

/// <summary>The graph of the backbone: nodes and undirected links, parallel links allowed. Immutable.</summary>
public sealed class BackboneGraph
{
    private readonly Lazy<double> _requiredGain;

    /// <summary>Creates a graph and validates its node names, link ends and rates.</summary>
    public BackboneGraph(ImmutableArray<BackboneNode> nodes, ImmutableArray<BackboneLink> links)
    {
        Nodes = nodes;
        Links = links;
        Require.That(nodes.Select(node => node.Name).Distinct().Count() == nodes.Length, "two nodes have one name");
        var edges = new UndirectedGraph<int, TaggedEdge<int, int>>();
        edges.AddVertexRange(Enumerable.Range(0, nodes.Length));
        for (var index = 0; index < links.Length; index++)
        {
            var link = links[index];
            var hasValidEnds = link.From >= 0 && link.From < nodes.Length && link.To >= 0 && link.To < nodes.Length;
            Require.That(
                hasValidEnds && link.From != link.To,
                $"link {index} joins {link.From} and {link.To} of {nodes.Length} nodes");
            Require.That(link.LowerRate > 0, $"link {index} has rate {link.LowerRate} bit/s");
            edges.AddEdge(new TaggedEdge<int, int>(link.From, link.To, index));
        }

        Edges = edges;
        _requiredGain = new Lazy<double>(() => DetourGain.Choose(this));
    }

    /// <summary>The nodes.</summary>
    public ImmutableArray<BackboneNode> Nodes { get; }

    /// <summary>
    /// The indices of the nodes that can host a MEC node: all for which <c>IsSharedLine</c> is false.
    /// </summary>
    public IEnumerable<int> Places => Enumerable.Range(0, Nodes.Length).Where(node => !Nodes[node].IsSharedLine);

    /// <summary>The names of the nodes in answers and scenarios.</summary>
    internal NodeNames Names => field ??= new NodeNames(this);

    /// <summary>The links.</summary>
    public ImmutableArray<BackboneLink> Links { get; }

    /// <summary>True if the graph was created by <see cref="FullMesh"/>.</summary>
    public bool IsFullMesh { get; private init; }

    /// <summary>True if the graph was created by <see cref="LinkSites"/>.</summary>
    internal bool IsMeshOfSites { get; private init; }

    /// <summary>The cost that message routes minimise. Default: delay.</summary>
    public RouteMetric Routing { get; init; }

    /// <summary>The size of the message for which routes are chosen; 0 if they ignore rates.</summary>
    internal long RoutedBits { get; init; }

    /// <summary>The traffic for which the <see cref="DetourGain"/> is chosen; null for all places to all.</summary>
    internal RoutedTraffic? RoutedTraffic { get; init; }

    /// <summary>The network before a scenario changed the rates or delays of its links.</summary>
    internal BackboneGraph Original { get => field ?? this; init; }

    /// <summary>The routes without cuts, which all runs share. Threads that race compute equal ones.</summary>
    internal BackboneRoutes IntactRoutes => field ??= new BackboneRoutes(this, Routing);

    /// <inheritdoc cref="DetourGain"/>
    internal double RequiredGain => _requiredGain.Value;

    /// <summary>The graph for QuikGraph algorithms: vertices are node indices, edge tags are link indices.</summary>
    public IUndirectedGraph<int, TaggedEdge<int, int>> Edges { get; }

    /// <summary>Creates a graph with a link between every two nodes, which are named mec0, mec1, ...</summary>
    /// <param name="nodes">Number of nodes, at least 1.</param>
    public static BackboneGraph FullMesh(int nodes, BackboneOptions options) => new(
        [.. Enumerable.Range(0, nodes).Select(i => new BackboneNode("mec" + i.ToString(CultureInfo.InvariantCulture)))],
        LinkAllPairs(nodes, options))
    {
        IsFullMesh = true,
    };

    /// <summary>Creates a graph with a link between every two sites. The sites come from a user's list.</summary>
    internal static BackboneGraph LinkSites(ImmutableArray<BackboneNode> sites, BackboneOptions options) =>
        new(sites, [.. LinkAllPairs(sites.Length, options).Select(link => LightInFibre.Limit(link, sites))])
        {
            IsMeshOfSites = true,
        };

    /// <summary>
    /// Returns the node with this name, or else the only node with this label; null if there is none.
    /// </summary>
    public int? Find(string nameOrLabel)
    {
        var byLabel = new List<int>();
        for (var node = 0; node < Nodes.Length; node++)
        {
            if (Nodes[node].Name == nameOrLabel)
            {
                return node;
            }

            if (Nodes[node].Label == nameOrLabel)
            {
                byLabel.Add(node);
            }
        }

        return byLabel is [var only] ? only : null;
    }

    /// <summary>
    /// Returns the connected components, largest first. Components of equal size are ordered by their lowest node
    /// index. Each component lists its nodes in ascending order.
    /// </summary>
    public ImmutableArray<ImmutableArray<int>> Components()
    {
        var componentOf = new Dictionary<int, int>();
        Edges.ConnectedComponents(componentOf);
        return
        [
            .. componentOf.GroupBy(pair => pair.Value, pair => pair.Key)
                .Select(members => members.Order().ToImmutableArray())
                .OrderByDescending(members => members.Length)
                .ThenBy(members => members[0]),
        ];
    }

    /// <summary>Returns a copy whose links have other rates or delays.</summary>
    internal BackboneGraph ChangeLinks(ImmutableArray<BackboneLink> links) =>
        new(Nodes, links) { Routing = Routing, RoutedBits = RoutedBits, Original = Original };

    /// <summary>Returns the indices of all links between two groups of nodes, in ascending order.</summary>
    internal ImmutableArray<int> FindLinks(ImmutableArray<int> oneEnd, ImmutableArray<int> otherEnd) =>
    [
        .. from node in oneEnd
           from edge in Edges.AdjacentEdges(node)
           where otherEnd.Contains(Links[edge.Tag].OtherEnd(node))
           orderby edge.Tag
           select edge.Tag,
    ];

    private static ImmutableArray<BackboneLink> LinkAllPairs(int nodes, BackboneOptions options) =>
    [
        .. from a in Enumerable.Range(0, nodes)
           from b in Enumerable.Range(a + 1, nodes - a - 1)
           select new BackboneLink(a, b, options.RateBitsPerSecond, options.Delay),
    ];
}
