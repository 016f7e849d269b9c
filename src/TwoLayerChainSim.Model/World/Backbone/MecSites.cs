using TwoLayerChainSim.Engine.Settings;
using TwoLayerChainSim.Model.World.Backbone;
using TwoLayerChainSim.Model.World.Geometry;

#pragma warning disable CS1591 // The Choice and Setting attributes document the members.

namespace TwoLayerChainSim.Model.World;

/// <summary>A rule that selects the backbone nodes that host MEC nodes.</summary>
public enum SiteRule
{
    [Choice("The first nodes by id, or the first rows of a list of sites", "[P]")]
    First,

    // Every backbone node must get a MEC node. It is an error if network.mec-nodes is below the number of these nodes.
    [Choice("Every node; network.mec-nodes must be at least their number", "[P]")]
    All,

    [Choice("The nodes with the most links; ties go to the first", "[P]")]
    ByDegree,

    [Choice("Those in backbone.site-names", "[P]")]
    ByName,

    [Choice("Drawn uniformly in each replication", "[P]")]
    Random,

    // Nearby sites get consecutive MEC node numbers. A shard consists of consecutive MEC nodes, so its members are then
    // geographically close.
    [Choice("Spread evenly over the network and numbered region by region, so that a shard is a region", "[P]")]
    Spread,

    [Choice("Like spread, but the regions follow the fastest and shortest links, which needs no positions", "[P]")]
    ByLinks,
}

/// <summary>
/// Settings that place the MEC nodes on nodes of the backbone, called sites. Other nodes only forward.
/// </summary>
public sealed record MecSites(
    [property: Setting("Which nodes of backbone.file host MEC nodes; the others only forward", "[P]", Name = "sites")]
    SiteRule Rule = SiteRule.First)
{
    [Setting("Ids or labels of the nodes that host the MEC nodes, in order, for backbone.sites by-name",
        "[P]", Name = "site-names")]
    public ImmutableArray<string> Names { get; init; } = [];

    [Setting(
        "Name of the site of the central server or the contract's store, which is compromised and crashed first; empty "
            + $"for the first site, or {BestConnected}", "[P]", Form = TextForm.Line,
        When = "scheme=vanilla-plain|vanilla-ideal|smart-contract or attacks.malicious-mec-nodes!=0 or faults!=none")]
    public string ServerSite { get; init; } = "";

    /// <summary>The value of <see cref="ServerSite"/> that leaves the choice to the network's links.</summary>
    internal const string BestConnected = "best-connected";

    // If true, each base station stands at the geographic position of its site, so that radio distances and link delays
    // come from one map. If false, or if devices follow a movement trace, the base stations form a hexagonal grid.
    [Setting(
        "Whether cells lie where backbone.file puts their sites; else, and with a trace that does not pass them, "
            + "they lie on a hexagonal grid",
        "[P] one map for radio and links", When = "backbone.file!=none")]
    public bool CellsAtSites { get; init; } = true;

    // The range within which a device can use the base station of another site. It applies only if the base stations
    // stand at their sites. From anywhere in a cell, the station of an adjacent cell is within 3 cell radii.
    [Setting("How far a device reaches the base station of another site, in cell radii, where cells lie at their sites",
        "[P] covers all of an adjacent cell", 1, 100, When = "backbone.file!=none and " + RadioOptions.WhenRadio)]
    public double ReachRadii { get; init; } = 3;

    /// <summary>
    /// The names that a training table gives the MEC nodes, in the table's order; empty for none. If the backbone has
    /// them all, the rule only orders their nodes.
    /// </summary>
    internal ImmutableArray<string> TableNames { get; init; } = [];

    /// <summary>
    /// Returns the backbone node of each MEC node. With more MEC nodes than sites, consecutive MEC nodes share a site.
    /// </summary>
    /// <param name="graph">The backbone.</param>
    /// <param name="streams">The random streams of the replication, for the rule <see cref="SiteRule.Random"/>.</param>
    public ImmutableArray<int> In(BackboneGraph graph, int mecNodes, RandomStreams streams)
    {
        int[] nodes = [.. graph.Places];
        switch (Rule)
        {
            case SiteRule.ByDegree:
                nodes = [.. nodes.OrderByDescending(node => graph.Edges.AdjacentDegree(node))];
                break;
            case SiteRule.ByName:
                nodes =
                [
                    .. Names.Select(
                        name => graph.Names.Find(name) ?? throw new InvariantException($"there is no node {name}")),
                ];
                break;
            // Without geographic positions, Spread keeps the original order of the candidates.
            case SiteRule.Spread when SiteLayout.HasPositions(graph):
                nodes = SiteLayout.OrderByRegion(graph);
                break;
            case SiteRule.ByLinks:
                nodes = LinkRegions.Order(graph);
                break;
            case SiteRule.Random:
                streams.Stream("mec-sites").Shuffle<int>(nodes);
                break;
        }

        if (Rule != SiteRule.ByName && graph.Names.FindEach(TableNames) is { } named)
        {
            nodes = [.. nodes.Intersect(named)];
        }

        // With regions, or with more MEC nodes than candidates, the MEC nodes are distributed evenly over the
        // candidates. Otherwise, they take the first candidates.
        return Rule is SiteRule.Spread or SiteRule.ByLinks || mecNodes > nodes.Length
            ? [.. Enumerable.Range(0, mecNodes).Select(mecNode => nodes[(long)mecNode * nodes.Length / mecNodes])]
            : [.. nodes.Take(mecNodes)];
    }
}
