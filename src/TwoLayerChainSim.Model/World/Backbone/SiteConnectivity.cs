using System.Collections.Concurrent;
using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;

namespace TwoLayerChainSim.Model.World;

/// <summary>The choice of the site at which an operator would place a server.</summary>
internal static class SiteConnectivity
{
    /// <summary>The results of earlier searches. Runs have their own graphs, but share a file's links.</summary>
    private static readonly ConditionalWeakTable<BackboneLink[], ConcurrentDictionary<string, int>> Chosen = [];

    /// <summary>Returns the site whose exchange with all others loads the busiest link least.</summary>
    /// <param name="hosts">The backbone node of each site.</param>
    /// <remarks>Of equal sites, it takes the one with the fastest routes.</remarks>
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

        // A model passes each link of its route twice.
        return RouteLoad.ListLightest(exchanges).MinBy(
            site => (2 * exchanges[site].TotalDelaySeconds) + (graph.RoutedBits * exchanges[site].TotalSecondsPerBit));
    }
}
