namespace TwoLayerChainSim.Model.World;

/// <summary>The load that one message on each of some routes puts on the backbone.</summary>
/// <param name="BusiestSecondsPerBit">The time for which the busiest direction of a link transmits.</param>
/// <param name="TotalSecondsPerBit">The time of transmission, summed over the hops of all routes.</param>
/// <param name="TotalDelaySeconds">The mean delay, summed over the hops of all routes.</param>
internal readonly record struct RouteLoad(
    double BusiestSecondsPerBit, double TotalSecondsPerBit, double TotalDelaySeconds)
{
    /// <summary>The relative difference up to which two loads differ only by rounding.</summary>
    private const double RoundingError = 1e-9;

    /// <summary>Measures the routes from each sender to the destination of each tree.</summary>
    public static RouteLoad Measure(
        BackboneGraph graph, IReadOnlyList<int> senders, IEnumerable<RouteTree> trees,
        Func<Hop, double> getSecondsPerBit)
    {
        var secondsPerBit = new double[2 * graph.Links.Length];
        var delaySeconds = 0.0;
        foreach (var route in trees.SelectMany(tree => senders.Select(tree.Walk)))
        {
            foreach (var hop in route)
            {
                secondsPerBit[hop.Direction] += getSecondsPerBit(hop);
                delaySeconds += graph.Links[hop.Link].MeanDelaySeconds;
            }
        }

        return new RouteLoad(secondsPerBit.DefaultIfEmpty().Max(), secondsPerBit.Sum(), delaySeconds);
    }

    /// <summary>Lists the indices of the loads whose busiest link has the least to do, in ascending order.</summary>
    public static IEnumerable<int> ListLightest(RouteLoad[] loads)
    {
        var limit = (1 + RoundingError) * loads.Min(load => load.BusiestSecondsPerBit);
        return Enumerable.Range(0, loads.Length).Where(index => loads[index].BusiestSecondsPerBit <= limit);
    }
}
