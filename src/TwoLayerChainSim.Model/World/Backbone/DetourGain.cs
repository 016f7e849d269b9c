namespace TwoLayerChainSim.Model.World;

/// <summary>The factor by which a route's rate must exceed that of a route with less delay to replace it.</summary>
/// <remarks>
/// Each route is chosen as if the network were idle. In a mesh of measured rates, all would then take the few best
/// links, which is several times slower than the direct ones. This rule of ours stands for an operator who avoids that.
/// </remarks>
internal static class DetourGain
{
    /// <summary>The gain with which every message takes its fastest route.</summary>
    public const double Any = 1;

    /// <summary>The factor on the load of the busiest link that faster routes may cost.</summary>
    private const double ToleratedLoad = 1.25;

    /// <summary>The links that all searches may visit together. Large networks get a sample of destinations.</summary>
    private const int MaxVisitedLinks = 50_000;

    private const int MinDestinations = 4;

    private static readonly double[] Gains = [Any, 1.5, 2, 3, 5, 10];

    /// <summary>Returns the smallest gain that does not crowd the traffic of all places onto a few links.</summary>
    public static double Choose(BackboneGraph graph)
    {
        var hasCycle = graph.Links.Length >= graph.Nodes.Length;
        if (graph.RoutedBits == 0 || !hasCycle)
        {
            return Any;
        }

        var loads = MeasureBusiestLinks(graph);
        return Gains[Array.FindIndex(loads, load => load <= ToleratedLoad * loads.Min())];
    }

    /// <summary>Returns the seconds of the busiest link for each gain, if all places send one bit to all.</summary>
    private static double[] MeasureBusiestLinks(BackboneGraph graph)
    {
        var routes = graph.IntactRoutes;
        var secondsByGain = Array.ConvertAll(Gains, _ => new double[2 * graph.Links.Length]);
        int[] places = [.. graph.Places];
        var destinations = Math.Min(places.Length, Math.Max(MinDestinations, MaxVisitedLinks / graph.Links.Length));
        for (var index = 0; index < destinations; index++)
        {
            var trees = routes.Search.BuildTrees(places[index * places.Length / destinations], Gains);
            foreach (var (tree, seconds) in trees.Zip(secondsByGain))
            {
                Array.ForEach(places, sender => AddLoad(tree.Walk(sender), seconds));
            }
        }

        return Array.ConvertAll(secondsByGain, seconds => seconds.Max());

        void AddLoad(RouteWalk route, double[] seconds)
        {
            foreach (var hop in route)
            {
                seconds[hop.Direction] += 1 / routes.Bundles.GetRate(hop);
            }
        }
    }
}
