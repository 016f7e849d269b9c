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

    /// <summary>The most destinations whose routes are examined. Each costs one search per gain.</summary>
    private const int MaxDestinations = 64;

    private static readonly double[] Gains = [Any, 1.5, 2, 3, 5, 10];

    /// <summary>Returns the smallest gain that does not crowd the traffic of all places onto a few links.</summary>
    public static double Choose(BackboneGraph graph)
    {
        var hasCycle = graph.Links.Length >= graph.Nodes.Length;
        if (graph.RoutedBits == 0 || !hasCycle)
        {
            return Any;
        }

        var loads = Array.ConvertAll(Gains, gain => MeasureBusiestLink(graph, gain));
        return Gains[Array.FindIndex(loads, load => load <= ToleratedLoad * loads.Min())];
    }

    /// <summary>Returns the seconds that the busiest link needs if each place sends one bit to each other.</summary>
    private static double MeasureBusiestLink(BackboneGraph graph, double gain)
    {
        var routes = new BackboneRoutes(graph) { RequiredGain = gain };
        var seconds = new double[2 * graph.Links.Length];
        int[] places = [.. graph.Places];
        var step = (places.Length + MaxDestinations - 1) / MaxDestinations;
        for (var index = 0; index < places.Length; index += step)
        {
            foreach (var sender in places)
            {
                foreach (var hop in routes.Walk(sender, places[index]))
                {
                    seconds[hop.Direction] += 1 / routes.Bundles.GetRate(hop);
                }
            }
        }

        return seconds.Max();
    }
}
