using TwoLayerChainSim.Model.World;
using TwoLayerChainSim.Model.World.Backbone;
using TwoLayerChainSim.Model.World.Transfers;
using static TwoLayerChainSim.Tests.Model.World.Backbone.BackboneProbe;

namespace TwoLayerChainSim.Tests.Model.World.Backbone;

public class FastestRouteTests
{
    [Theory]
    [InlineData(2, DetourGain.Any)]
    [InlineData(1.2, DetourGain.Any)]
    [InlineData(1.2, 1.5)]
    public void A_route_is_within_the_required_gain_of_the_best_of_all_paths(double rateStep, double allowed)
    {
        foreach (var graph in DrawGraphs(rateStep))
        {
            var tree = graph.IntactRoutes.Search.BuildTrees(destination: 0, allowed)[0];
            for (var from = 1; from < graph.Nodes.Length; from++)
            {
                var (delay, rate) = (0.0, double.PositiveInfinity);
                foreach (var hop in tree.Walk(from))
                {
                    delay += graph.Links[hop.Link].Delay.MeanSeconds;
                    rate = Math.Min(rate, graph.Links[hop.Link].GetRate(hop.From));
                }

                var seconds = delay + (graph.RoutedBits / rate);
                Assert.InRange(seconds / TryAllPaths(graph, [from], double.PositiveInfinity), 1 - 1e-9, allowed + 1e-9);
            }
        }
    }

    [Fact]
    public void Equal_rates_give_the_routes_of_the_lowest_delay()
    {
        foreach (var graph in DrawGraphs(rateStep: 1))
        {
            var byDelay = new BackboneRoutes(new BackboneGraph(graph.Nodes, graph.Links));
            Assert.All(graph.Places, from =>
                Assert.Equal(byDelay.Route(from, 0), new BackboneRoutes(graph).Route(from, 0)));
        }
    }

    [Theory]
    [InlineData(51, 1)]
    [InlineData(49, 2)]
    public void A_link_is_avoided_if_it_offers_less_than_a_share_of_the_detour(double megabits, int hops)
    {
        var routes = new BackboneRoutes(Join(Link(0, 1, megabits, 1), Link(0, 2, 100, 1), Link(1, 2, 100, 1)));

        Assert.Equal(hops, routes.Route(0, 1).Count());
    }

    [Fact]
    public void A_mesh_of_unequal_rates_avoids_its_slow_link_without_crowding_the_fast_ones()
    {
        var random = new Random(1);
        var mesh = Join(
        [
            .. from high in Enumerable.Range(1, 15)
               from low in Enumerable.Range(0, high)
               select Link(low, high, high == 1 ? 5 : random.Next(100, 300), milliseconds: 1),
        ]);
        var messages = mesh.Places.SelectMany(_ => mesh.Places, (from, to) => (0.0, from, to, 100_000_000L));

        var seconds = new BackboneProbe(mesh, new FlowOptions(1, StartsSlowly: false)).Time([.. messages]);

        // A direct link takes at most 1 s, and twice that beside the one detour. The slow link would take 20 s.
        Assert.InRange(seconds.Max(), 0.5, 2.01);
    }

    private static IEnumerable<BackboneGraph> DrawGraphs(double rateStep)
    {
        var random = new Random(1);
        double DrawRate() => 20 * Math.Pow(rateStep, random.Next(6));
        return Enumerable.Range(0, 200).Select(_ => Join(
        [
            .. from high in Enumerable.Range(1, 6)
               from low in Enumerable.Range(0, high)
               where low == high - 1 || random.Next(2) == 0
               let link = Link(low, high, DrawRate(), 10 * random.Next(5))
               select link with { BackwardRateBitsPerSecond = 1e6 * DrawRate() },
        ]));
    }

    /// <summary>Returns the shortest time from the end of a path to node 0.</summary>
    private static double TryAllPaths(BackboneGraph graph, int[] path, double rate)
    {
        var node = path[^1];
        var times =
            from link in graph.Links
            where (link.From == node || link.To == node) && !path.Contains(link.OtherEnd(node))
            select link.Delay.MeanSeconds
                + TryAllPaths(graph, [.. path, link.OtherEnd(node)], Math.Min(rate, link.GetRate(node)));
        return node == 0 ? graph.RoutedBits / rate : times.Append(double.PositiveInfinity).Min();
    }
}
