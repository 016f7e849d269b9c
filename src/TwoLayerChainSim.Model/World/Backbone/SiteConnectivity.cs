using System.Collections.Concurrent;
using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;
using TwoLayerChainSim.Model.World.Transfers;

namespace TwoLayerChainSim.Model.World.Backbone;

/// <summary>The choice of the site at which an operator would place a server.</summary>
internal static class SiteConnectivity
{
    /// <summary>The size of a model if the routes are chosen without one.</summary>
    private const long AssumedModelBits = 50_000_000;

    /// <summary>The results of earlier searches. Runs have their own graphs, but share a file's links.</summary>
    private static readonly ConditionalWeakTable<BackboneLink[], ConcurrentDictionary<string, int>> Chosen = [];

    /// <summary>Returns the site whose exchange of models with all others has the shortest estimated time.</summary>
    /// <param name="hosts">The backbone node of each site.</param>
    /// <remarks>Of equal sites, it takes the one whose routes are fastest on average.</remarks>
    public static int FindBest(BackboneGraph graph, ImmutableArray<int> hosts)
    {
        if (graph.IsFullMesh || graph.IsMeshOfSites)
        {
            return 0;
        }

        var ofLinks = Chosen.GetOrCreateValue(ImmutableCollectionsMarshal.AsArray(graph.Links)!);
        return ofLinks.GetOrAdd(
            $"{graph.Routing} {graph.RoutedBits} {string.Join(',', hosts)}", _ => Search(graph, hosts));
    }

    private static int Search(BackboneGraph graph, ImmutableArray<int> hosts)
    {
        var bundles = graph.IntactRoutes.Bundles;
        double GetSecondsPerBit(Hop hop) =>
            (1 / bundles.GetRate(hop)) + (1 / bundles.GetRate(new(hop.Link, hop.To, hop.From)));

        // The graph's own detours depend on the server's site, so each site gets those that suit it.
        RouteLoad[] exchanges =
        [
            .. from server in hosts
               let trees = graph.IntactRoutes.Search.BuildTrees(server, DetourGain.ListGains(graph))
               select trees.Select(tree => RouteLoad.Measure(graph, hosts, [tree], GetSecondsPerBit))
                   .MinBy(load => load.BusiestSecondsPerBit),
        ];

        var bits = graph.RoutedBits > 0 ? graph.RoutedBits : AssumedModelBits;

        // A model passes each link of its route twice.
        return RouteLoad.ListLeast(exchanges, load => EstimateSeconds(load, bits))
            .MinBy(site => (2 * exchanges[site].TotalDelaySeconds) + (bits * exchanges[site].TotalSecondsPerBit));
    }

    /// <remarks>An episode waits for the busiest link, and for the farthest site with two slow starts of TCP.</remarks>
    private static double EstimateSeconds(RouteLoad exchange, long bits)
    {
        var roundTrip = 2 * exchange.LongestDelaySeconds;
        var slowStart = new CongestionWindow().AddMessage(bits, roundTrip, rate: 2 / exchange.BusiestSecondsPerBit);
        return (bits * exchange.BusiestSecondsPerBit) + roundTrip + (2 * slowStart);
    }
}
