namespace TwoLayerChainSim.Model.World.Backbone;

/// <summary>The links that routes may use. If routes weigh rates, parallel links act as one.</summary>
/// <remarks>The fastest link of a bundle stands for it, and gives it its delay and losses.</remarks>
internal sealed class LinkBundles
{
    private readonly BackboneGraph _graph;
    private readonly HashSet<int> _unusable;

    /// <summary>The bundles by the link that stands for each. Links without parallel ones have none.</summary>
    private readonly Dictionary<int, Bundle> _bundles = [];

    public LinkBundles(BackboneGraph graph, IReadOnlySet<int> cutLinks)
    {
        _graph = graph;
        _unusable = [.. cutLinks];
        if (graph.RoutedBits == 0)
        {
            return;
        }

        var links = graph.Links;
        var groups = Enumerable.Range(0, links.Length).GroupBy(index =>
            (Low: Math.Min(links[index].From, links[index].To), High: Math.Max(links[index].From, links[index].To)));
        foreach (var parallel in groups.Where(parallel => parallel.Count() > 1))
        {
            int[] intact =
            [
                .. parallel.Where(index => !cutLinks.Contains(index))
                    .OrderByDescending(index => links[index].LowerRate)
                    .ThenBy(index => links[index].Delay.MeanSeconds),
            ];
            double SumRates(int sender) => intact.Sum(index => links[index].GetRate(sender));
            if (intact.Length > 0)
            {
                var (low, high) = parallel.Key;
                _bundles.Add(intact[0], new Bundle(parallel.First(), intact[1..], SumRates(low), SumRates(high)));
                _unusable.UnionWith(intact[1..]);
            }
        }
    }

    public bool IsUsable(int link) => !_unusable.Contains(link);

    /// <summary>Returns the rate in bit/s of a hop, with all links of its bundle.</summary>
    public double GetRate(Hop hop)
    {
        if (!_bundles.TryGetValue(hop.Link, out var bundle))
        {
            return _graph.Links[hop.Link].GetRate(hop.From);
        }

        return hop.From < hop.To ? bundle.RateFromLowerNode : bundle.RateFromHigherNode;
    }

    /// <summary>Returns the further links that carry the traffic of a route's link.</summary>
    public int[] ListOthers(int link) => _bundles.TryGetValue(link, out var bundle) ? bundle.Others : [];

    /// <summary>Returns a <see cref="Hop.Direction"/> that stays the same when links of the bundle are cut.</summary>
    public int IdentifyDirection(Hop hop) =>
        _bundles.TryGetValue(hop.Link, out var bundle) ? (hop with { Link = bundle.First }).Direction : hop.Direction;

    /// <param name="First">The lowest index of its links, including those that are cut.</param>
    private sealed record Bundle(int First, int[] Others, double RateFromLowerNode, double RateFromHigherNode);
}
