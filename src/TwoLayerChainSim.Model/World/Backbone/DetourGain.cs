namespace TwoLayerChainSim.Model.World.Backbone;

/// <summary>The backbone nodes of the sites that send updates, and of those that receive each update.</summary>
internal sealed record RoutedTraffic(int[] Senders, int[] Receivers);

/// <summary>The factor by which a route's rate must exceed that of a route with less delay to replace it.</summary>
/// <remarks>
/// Each route is chosen as if the network were idle. In a mesh of measured rates, all would then take the few best
/// links, which is several times slower than the direct ones. This rule of ours stands for an operator who avoids that.
/// </remarks>
internal static class DetourGain
{
    /// <summary>The gain with which every message takes its fastest route.</summary>
    public const double Any = 1;

    /// <summary>The links that all searches may visit together. Large networks get a sample of destinations.</summary>
    private const int MaxVisitedLinks = 50_000;

    private const int MinDestinations = 4;

    private static readonly double[] Gains = [Any, 1.5, 2, 3, 5, 10];

    /// <summary>Returns the gains that can give different routes in a graph.</summary>
    public static double[] ListGains(BackboneGraph graph)
    {
        var hasCycle = graph.Links.Length >= graph.Nodes.Length;
        return graph.RoutedBits > 0 && hasCycle ? Gains : [Any];
    }

    /// <summary>Returns the smallest of the gains that load the busiest link least.</summary>
    /// <remarks>Any tolerance would make the time jump at the rate where it ends.</remarks>
    public static double Choose(BackboneGraph graph)
    {
        if (ListGains(graph) is [var only])
        {
            return only;
        }

        return Gains[RouteLoad.ListLeast(MeasureLoads(graph), load => load.BusiestSecondsPerBit).First()];
    }

    /// <summary>Returns the load of the updates for each gain.</summary>
    private static RouteLoad[] MeasureLoads(BackboneGraph graph)
    {
        var routes = graph.IntactRoutes;
        var (senders, receivers) = graph.RoutedTraffic ?? new RoutedTraffic([.. graph.Places], [.. graph.Places]);
        var destinations = Math.Min(receivers.Length, Math.Max(MinDestinations, MaxVisitedLinks / graph.Links.Length));
        RouteTree[][] treesByDestination =
        [
            .. Enumerable.Range(0, destinations)
                .Select(index => routes.Search.BuildTrees(receivers[index * receivers.Length / destinations], Gains)),
        ];
        return
        [
            .. from gain in Enumerable.Range(0, Gains.Length)
               let trees = treesByDestination.Select(byGain => byGain[gain])
               select RouteLoad.Measure(graph, senders, trees, hop => 1 / routes.Bundles.GetRate(hop)),
        ];
    }
}
