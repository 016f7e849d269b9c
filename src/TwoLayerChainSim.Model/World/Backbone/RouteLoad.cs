namespace TwoLayerChainSim.Model.World.Backbone;

/// <summary>The load that one message on each of some routes puts on the backbone.</summary>
/// <param name="BusiestSecondsPerBit">The time for which the busiest direction of a link transmits.</param>
/// <param name="TotalSecondsPerBit">The time of transmission, summed over the hops of all routes.</param>
/// <param name="LongestDelaySeconds">The largest mean delay of a route.</param>
/// <param name="TotalDelaySeconds">The mean delay, summed over the hops of all routes.</param>
internal readonly record struct RouteLoad(
    double BusiestSecondsPerBit, double TotalSecondsPerBit, double LongestDelaySeconds, double TotalDelaySeconds)
{
    /// <summary>The relative difference up to which two costs differ only by rounding.</summary>
    private const double RoundingError = 1e-9;

    /// <summary>Measures the routes from each sender to the destination of each tree.</summary>
    public static RouteLoad Measure(
        BackboneGraph graph, IReadOnlyList<int> senders, IEnumerable<RouteTree> trees,
        Func<Hop, double> getSecondsPerBit)
    {
        var secondsPerBit = new double[2 * graph.Links.Length];
        var (longestDelay, totalDelay) = (0.0, 0.0);
        foreach (var route in trees.SelectMany(tree => senders.Select(tree.Walk)))
        {
            var delay = 0.0;
            foreach (var hop in route)
            {
                secondsPerBit[hop.Direction] += getSecondsPerBit(hop);
                delay += graph.Links[hop.Link].MeanDelaySeconds;
            }

            longestDelay = Math.Max(longestDelay, delay);
            totalDelay += delay;
        }

        return new RouteLoad(secondsPerBit.DefaultIfEmpty().Max(), secondsPerBit.Sum(), longestDelay, totalDelay);
    }

    /// <summary>Lists the indices of the loads with the least cost, in ascending order.</summary>
    public static IEnumerable<int> ListLeast(RouteLoad[] loads, Func<RouteLoad, double> getCost)
    {
        var limit = (1 + RoundingError) * loads.Min(getCost);
        return Enumerable.Range(0, loads.Length).Where(index => getCost(loads[index]) <= limit);
    }
}
