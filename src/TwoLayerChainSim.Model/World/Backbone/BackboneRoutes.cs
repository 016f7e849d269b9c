using QuikGraph;
using QuikGraph.Algorithms.ShortestPath;

namespace TwoLayerChainSim.Model.World;

/// <summary>The cost that a shortest route minimises.</summary>
public enum RouteMetric
{
    /// <summary>Sum of the mean propagation delays; costs are nanoseconds (default).</summary>
    Delay,

    /// <summary>Sum of the lengths; costs are millimetres.</summary>
    Length,

    /// <summary>Number of links.</summary>
    Hops,
}

/// <summary>Shortest routes over a backbone graph, computed on demand for each destination.</summary>
/// <remarks>
/// Among routes of equal cost, the one with fewer links wins. If they are still tied, each route's link indices are
/// sorted in descending order, and the lexicographically smaller list wins. This rule ignores the direction of travel,
/// so a route is the same in both directions, and a route contains the route between any two of its nodes.
/// </remarks>
public sealed class BackboneRoutes(BackboneGraph graph, RouteMetric metric = RouteMetric.Delay)
{
    private const int None = -1;

    /// <summary>Compares lists of link indices lexicographically; the lists are sorted highest first.</summary>
    private static readonly Comparer<int[]> ByHighestLink =
        Comparer<int[]>.Create((a, b) => a.AsSpan().SequenceCompareTo(b));
    private readonly long[] _costs = [.. graph.Links.Select(link => ComputeCost(link, metric))];

    /// <summary>
    /// The shortest-route tree of each destination; null until needed. A tree holds each node's next link towards the
    /// destination.
    /// </summary>
    private readonly int[]?[] _trees = new int[]?[graph.Nodes.Length];
    private long? _minimumCost;

    /// <summary>The indices of the links that no route may use.</summary>
    internal IReadOnlySet<int> CutLinks { get; init; } = new HashSet<int>();

    private IUndirectedGraph<int, TaggedEdge<int, int>> Edges =>
        field ??= CutLinks.Count == 0 ? graph.Edges : RemoveCutLinks();

    /// <summary>
    /// Returns the next link from a node towards a destination; -1 at the destination or if there is no route.
    /// </summary>
    public int NextLink(int node, int destination) => (_trees[destination] ??= BuildTree(destination))[node];

    /// <summary>True when there is a route.</summary>
    public bool AreConnected(int from, int to) => from == to || NextLink(from, to) != None;

    /// <summary>Returns the link indices of a route, in travel order.</summary>
    public IEnumerable<int> Route(int from, int to)
    {
        Require.That(AreConnected(from, to), $"there is no route between nodes {from} and {to}");
        for (var node = from; node != to; node = graph.Links[NextLink(node, to)].OtherEnd(node))
        {
            yield return NextLink(node, to);
        }
    }

    /// <summary>Returns the cost of a route in nanoseconds, millimetres or hops, depending on the metric.</summary>
    public long Cost(int from, int to) => Route(from, to).Sum(link => _costs[link]);

    /// <summary>Returns the largest cost between any two connected nodes.</summary>
    public long Diameter() => (
        from a in Enumerable.Range(0, graph.Nodes.Length)
        from b in Enumerable.Range(0, a)
        where AreConnected(a, b)
        select Cost(a, b)).DefaultIfEmpty(0).Max();

    /// <summary>Returns the rate in bit/s of a connection that sends one window per mean round trip.</summary>
    internal double ComputeWindowRate(int from, int to, long windowBits) => windowBits / (2 * Route(from, to)
        .Sum(link => Math.Max(graph.Links[link].Delay.MeanSeconds, graph.Links[link].MinimumDelay.TotalSeconds)));

    private UndirectedGraph<int, TaggedEdge<int, int>> RemoveCutLinks()
    {
        var remaining = new UndirectedGraph<int, TaggedEdge<int, int>>();
        remaining.AddVertexRange(graph.Edges.Vertices);
        remaining.AddEdgeRange(graph.Edges.Edges.Where(edge => !CutLinks.Contains(edge.Tag)));
        return remaining;
    }

    /// <summary>Returns the next link of every node towards a destination.</summary>
    private int[] BuildTree(int destination)
    {
        var tree = new int[graph.Nodes.Length];
        Array.Fill(tree, None);

        // Shortcut for a uniform mesh: a direct link of minimum cost is always the best route. If every other node has
        // one, no search is needed.
        _minimumCost ??= _costs.DefaultIfEmpty().Min();
        var cheapestEdges = Edges.AdjacentEdges(destination).Where(edge => _costs[edge.Tag] == _minimumCost);

        // An edge's Tag is its link index. If several links join the same two nodes, the lowest index must win. The
        // loop therefore runs in reverse order, so that this link is written last.
        foreach (var edge in cheapestEdges.Reverse())
        {
            tree[edge.GetOtherVertex(destination)] = edge.Tag;
        }

        var onlyDestinationLacksLink = tree.Count(link => link == None) == 1;
        return onlyDestinationLacksLink ? tree : Search(destination);
    }

    /// <summary>Builds the tree with Dijkstra's algorithm and applies the tie-breaking rule.</summary>
    private int[] Search(int destination)
    {
        var tree = new int[graph.Nodes.Length];
        Array.Fill(tree, None);
        var search = new UndirectedDijkstraShortestPathAlgorithm<int, TaggedEdge<int, int>>(Edges, Weight);
        search.FinishVertex += node =>
        {
            // All nodes nearer to the destination already have their link. Of the edges that begin a shortest route
            // through one of them, take the one that wins the tie.
            if (node != destination)
            {
                tree[node] = Edges.AdjacentEdges(node)
                    .Where(edge => BeginsShortestRoute(edge, node, edge.GetOtherVertex(node)))
                    .Select(edge => edge.Tag)
                    .MinBy(link => GetLinksDescending(tree, node, link), ByHighestLink);
            }
        };
        search.Compute(destination);
        return tree;

        bool BeginsShortestRoute(TaggedEdge<int, int> edge, int node, int next) =>
            (next == destination || tree[next] != None)
            && search.GetDistance(next) + Weight(edge) == search.GetDistance(node);
    }

    /// <summary>Returns the link indices of the route that leaves a node by a given link, highest first.</summary>
    private int[] GetLinksDescending(int[] tree, int node, int first)
    {
        var links = new List<int>();
        for (var link = first; link != None; link = tree[node])
        {
            links.Add(link);
            node = graph.Links[link].OtherEnd(node);
        }

        return [.. links.OrderDescending()];
    }

    /// <summary>
    /// Returns a weight that orders routes by cost, then by hops: the cost times the number of nodes, plus 1 for the
    /// hop. A route has fewer hops than the graph has nodes, so the hops never outweigh one unit of cost.
    /// </summary>
    private double Weight(TaggedEdge<int, int> edge) => ((double)_costs[edge.Tag] * graph.Nodes.Length) + 1;

    private static long ComputeCost(BackboneLink link, RouteMetric metric) => metric switch
    {
        RouteMetric.Delay => SimDuration.FromSeconds(link.Delay.MeanSeconds).Nanoseconds,
        RouteMetric.Length => (long)Math.Round(link.LengthMetres * 1000),
        _ => 1,
    };
}
