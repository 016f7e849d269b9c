using System.Collections.Concurrent;
using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;

namespace TwoLayerChainSim.Model.World;

/// <summary>The choice of the site at which an operator would place a server.</summary>
internal static class SiteConnectivity
{
    /// <summary>Relative differences below this are rounding errors, and so a tie.</summary>
    private const double Tolerance = 1e-9;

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
        // The graph's own detours depend on the server's site, so each site gets those that suit it.
        Exchange[] exchanges =
        [
            .. from server in hosts
               let trees = graph.IntactRoutes.Search.BuildTrees(server, DetourGain.ListGains(graph))
               select trees.Select(tree => Measure(graph, tree, hosts)).MinBy(one => one.BusiestSecondsPerBit),
        ];
        var limit = (1 + Tolerance) * exchanges.Min(exchange => exchange.BusiestSecondsPerBit);
        return Enumerable.Range(0, hosts.Length).Where(site => exchanges[site].BusiestSecondsPerBit <= limit)
            .MinBy(site => exchanges[site].TotalSeconds);
    }

    private static Exchange Measure(BackboneGraph graph, RouteTree routesToServer, ImmutableArray<int> hosts)
    {
        var bundles = graph.IntactRoutes.Bundles;
        var loads = new double[2 * graph.Links.Length];
        var totalSeconds = 0.0;
        foreach (var host in hosts)
        {
            foreach (var hop in routesToServer.Walk(host))
            {
                var secondsPerBit = (1 / bundles.GetRate(hop)) + (1 / bundles.GetRate(new(hop.Link, hop.To, hop.From)));
                loads[hop.Direction] += secondsPerBit;
                totalSeconds += (2 * graph.Links[hop.Link].MeanDelaySeconds) + (graph.RoutedBits * secondsPerBit);
            }
        }

        return new Exchange(loads.DefaultIfEmpty().Max(), totalSeconds);
    }

    /// <summary>One model from each site to a server, and one back.</summary>
    /// <param name="TotalSeconds">The sum of the transfers' times on idle links.</param>
    private readonly record struct Exchange(double BusiestSecondsPerBit, double TotalSeconds);
}
