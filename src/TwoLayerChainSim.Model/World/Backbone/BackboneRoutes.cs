using TwoLayerChainSim.Model.World.Backbone;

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
/// so a route is the same in both directions, and a route contains the route between any two of its nodes. Neither
/// need hold in a scenario whose routes weigh rates (<see cref="RouteChoice.Fastest"/>).
/// </remarks>
public sealed class BackboneRoutes(BackboneGraph graph, RouteMetric metric = RouteMetric.Delay)
{
    private readonly long[] _costs = [.. graph.Links.Select(link => ComputeCost(link, metric))];

    /// <summary>The routes to each destination; null until needed.</summary>
    private readonly RouteTree?[] _trees = new RouteTree?[graph.Nodes.Length];

    /// <summary>The indices of the links that no route may use.</summary>
    internal IReadOnlySet<int> CutLinks { get; init; } = new HashSet<int>();

    internal LinkBundles Bundles => field ??= new LinkBundles(graph, CutLinks);

    internal RouteSearch Search =>
        field ??= new RouteSearch(graph, Bundles, _costs, metric == RouteMetric.Delay ? graph.RoutedBits : 0);

    /// <summary>
    /// Returns the first link from a node towards a destination; -1 at the destination or if there is no route.
    /// </summary>
    public int NextLink(int node, int destination) => GetTree(destination).GetFirstLink(node);

    /// <summary>True when there is a route.</summary>
    public bool AreConnected(int from, int to) => from == to || NextLink(from, to) != RouteTree.None;

    /// <summary>Returns the link indices of a route, in travel order.</summary>
    public IEnumerable<int> Route(int from, int to)
    {
        Require.That(AreConnected(from, to), $"there is no route between nodes {from} and {to}");
        foreach (var hop in Walk(from, to))
        {
            yield return hop.Link;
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

    /// <summary>Enumerates the hops of a route; none if there is no route.</summary>
    internal RouteWalk Walk(int from, int to) => GetTree(to).Walk(from);

    /// <summary>Returns the rate in bit/s of a route's slowest hop; infinite without a hop.</summary>
    internal double FindSlowestRate(int from, int to)
    {
        var rate = double.PositiveInfinity;
        foreach (var hop in Walk(from, to))
        {
            rate = Math.Min(rate, Bundles.GetRate(hop));
        }

        return rate;
    }

    /// <summary>Returns twice the mean delay of a route, in seconds.</summary>
    internal double ComputeRoundTrip(int from, int to) =>
        2 * Route(from, to).Sum(link => graph.Links[link].MeanDelaySeconds);

    /// <summary>Returns the rate in bit/s of a connection that sends one window per mean round trip.</summary>
    /// <param name="windowBits">The window; 0 for no limit.</param>
    internal double ComputeWindowRate(int from, int to, long windowBits) =>
        windowBits > 0 ? windowBits / ComputeRoundTrip(from, to) : double.PositiveInfinity;

    private RouteTree GetTree(int destination) =>
        _trees[destination] ??= Search.BuildTrees(destination, graph.RequiredGain)[0];

    private static long ComputeCost(BackboneLink link, RouteMetric metric) => metric switch
    {
        RouteMetric.Delay => SimDuration.FromSeconds(link.Delay.MeanSeconds).Nanoseconds,
        RouteMetric.Length => (long)Math.Round(link.LengthMetres * 1000),
        _ => 1,
    };
}
