using QuikGraph.Collections;

namespace TwoLayerChainSim.Model.World;

/// <summary>The choice of the site at which an operator would place a server.</summary>
internal static class SiteConnectivity
{
    /// <summary>Relative differences below this are rounding errors, and so a tie.</summary>
    private const double Tolerance = 1e-9;

    /// <summary>Returns the site with the widest paths to the others; of equal ones, that with most capacity.</summary>
    /// <param name="hosts">The backbone node of each site.</param>
    /// <remarks>The choice ignores the routes, because those depend on the server's site.</remarks>
    public static int FindBest(BackboneGraph graph, ImmutableArray<int> hosts)
    {
        if (graph.IsFullMesh || graph.IsMeshOfSites)
        {
            return 0;
        }

        var secondsPerBit = SumSecondsPerBit(graph, hosts);
        var capacities = new double[graph.Nodes.Length];
        foreach (var link in graph.Links)
        {
            capacities[link.From] += link.LowerRate;
            capacities[link.To] += link.LowerRate;
        }

        var limit = (1 + Tolerance) * secondsPerBit.Min();
        return Enumerable.Range(0, hosts.Length).Where(site => secondsPerBit[site] <= limit)
            .MaxBy(site => capacities[hosts[site]]);
    }

    /// <summary>Returns each site's time to send a bit to all others in turn, over the widest paths.</summary>
    /// <remarks>As in Kruskal's algorithm, the link that first joins two parts limits all paths between them.</remarks>
    private static double[] SumSecondsPerBit(BackboneGraph graph, ImmutableArray<int> hosts)
    {
        var parts = new ForestDisjointSet<int>();
        var sitesOfPart = new Dictionary<int, List<int>>();
        for (var node = 0; node < graph.Nodes.Length; node++)
        {
            parts.MakeSet(node);
            sitesOfPart[node] = [];
        }

        foreach (var (site, host) in hosts.Index())
        {
            sitesOfPart[host].Add(site);
        }

        var sums = new double[hosts.Length];
        foreach (var link in graph.Links.OrderByDescending(link => link.LowerRate))
        {
            var (one, other) = (sitesOfPart[parts.FindSet(link.From)], sitesOfPart[parts.FindSet(link.To)]);
            if (parts.Union(link.From, link.To))
            {
                one.ForEach(site => sums[site] += other.Count / link.LowerRate);
                other.ForEach(site => sums[site] += one.Count / link.LowerRate);
                sitesOfPart[parts.FindSet(link.From)] = [.. one, .. other];
            }
        }

        return sums;
    }
}
