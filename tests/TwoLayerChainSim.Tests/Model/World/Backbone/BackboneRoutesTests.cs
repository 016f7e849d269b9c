using System.Collections.Immutable;
using FsCheck;
using FsCheck.Fluent;
using TwoLayerChainSim.Engine;
using TwoLayerChainSim.Model.World;

namespace TwoLayerChainSim.Tests.Model.World.Backbone;

public class BackboneRoutesTests
{
    [Fact]
    public void Route_costs_match_Floyd_Warshall_and_are_symmetric()
    {
        // A dumb twin on random sparse graphs.
        Prop.ForAll(Graphs(nodesMax: 9, linksMax: 100, longest: 20).ToArbitrary(), graph =>
        {
            var routes = new BackboneRoutes(graph, RouteMetric.Length);
            var expected = FloydWarshall(graph);
            return (
                from a in Enumerable.Range(0, graph.Nodes.Length)
                from b in Enumerable.Range(0, graph.Nodes.Length)
                select double.IsInfinity(expected[a, b])
                    ? !routes.AreConnected(a, b)
                    : routes.Cost(a, b) == (long)(1000 * expected[a, b]))
                .All(holds => holds);
        }).QuickCheckThrowOnFailure();
    }

    [Fact]
    public void Ties_between_routes_are_broken_the_same_way_in_both_directions()
    {
        // Every route of small graphs with many ties. As a sum of powers of 2 the highest link that only one of two has
        // decides.
        Prop.ForAll(Graphs(nodesMax: 6, linksMax: 12, longest: 2).ToArbitrary(), graph =>
        {
            var routes = new BackboneRoutes(graph, RouteMetric.Length);
            return (
                from a in Enumerable.Range(0, graph.Nodes.Length)
                from b in Enumerable.Range(0, graph.Nodes.Length)
                where routes.AreConnected(a, b)
                let best = AllRoutes(graph, a, b, []).MinBy(route =>
                    (route.Sum(link => graph.Links[link].LengthMetres), route.Length, route.Sum(link => 1 << link)))
                select routes.Route(a, b).SequenceEqual(best!) && routes.Route(b, a).Reverse().SequenceEqual(best!))
                .All(holds => holds);
        }).QuickCheckThrowOnFailure();
    }

    [Fact]
    public void A_full_mesh_is_one_hop_wide()
    {
        var routes = new BackboneRoutes(BackboneGraph.FullMesh(6, new()));

        Assert.Single(routes.Route(2, 5));
        Assert.Equal(1, new BackboneRoutes(BackboneGraph.FullMesh(6, new()), RouteMetric.Hops).Diameter());
    }

    [Fact]
    public void A_line_has_the_diameter_of_its_length()
    {
        var line = BackboneProbe.Line(7, 1e6, BackboneProbe.Fixed(5));

        Assert.Equal(6, new BackboneRoutes(line, RouteMetric.Hops).Diameter());
        Assert.Equal(30, new BackboneRoutes(line).Diameter());
    }

    [Fact]
    public void Components_are_listed_largest_first()
    {
        var graph = new BackboneGraph(
            BackboneProbe.Nodes(6),
            [
                new(1, 3, 1, DelayDistribution.None), new(3, 5, 1, DelayDistribution.None),
                new(0, 4, 1, DelayDistribution.None),
            ]);

        var components = graph.Components();

        Assert.Equal("1,3,5 0,4 2", string.Join(' ', components.Select(members => string.Join(',', members))));
    }

    [Fact]
    public void Sending_without_a_route_is_rejected()
    {
        var probe = new BackboneProbe(new(BackboneProbe.Nodes(2), []));

        Assert.Throws<InvariantException>(() => probe.Network.Send(0, 1, 1, probe, 1));
    }

    /// <summary>Random graphs, parallel links and links without length among them.</summary>
    private static Gen<BackboneGraph> Graphs(int nodesMax, int linksMax, int longest) =>
        from nodes in Gen.Choose(1, nodesMax)
        from links in (from a in Gen.Choose(0, nodes - 1)
                       from b in Gen.Choose(0, nodes - 1)
                       from length in Gen.Choose(0, longest)
                       select new BackboneLink(a, b, 1, DelayDistribution.None) { LengthMetres = length }).ListOf()
        select new BackboneGraph(
            BackboneProbe.Nodes(nodes), [.. links.Where(link => link.From != link.To).Take(linksMax)]);

    /// <summary>The routes that visit no node twice, as numbers of links.</summary>
    private static IEnumerable<int[]> AllRoutes(BackboneGraph graph, int start, int end, ImmutableArray<int> visited) =>
        start == end
            ? [[]]
            : from link in Enumerable.Range(0, graph.Links.Length)
              where graph.Links[link].From == start || graph.Links[link].To == start
              let next = graph.Links[link].OtherEnd(start)
              where !visited.Contains(next)
              from rest in AllRoutes(graph, next, end, visited.Add(start))
              select (int[])[link, .. rest];

    private static double[,] FloydWarshall(BackboneGraph graph)
    {
        var count = graph.Nodes.Length;
        var cost = new double[count, count];
        for (var a = 0; a < count; a++)
        {
            for (var b = 0; b < count; b++)
            {
                cost[a, b] = a == b ? 0 : double.PositiveInfinity;
            }
        }

        foreach (var link in graph.Links)
        {
            cost[link.From, link.To] = cost[link.To, link.From] = Math.Min(cost[link.From, link.To], link.LengthMetres);
        }

        for (var via = 0; via < count; via++)
        {
            for (var a = 0; a < count; a++)
            {
                for (var b = 0; b < count; b++)
                {
                    cost[a, b] = Math.Min(cost[a, b], cost[a, via] + cost[via, b]);
                }
            }
        }

        return cost;
    }
}
