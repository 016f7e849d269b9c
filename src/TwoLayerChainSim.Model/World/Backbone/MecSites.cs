#pragma warning disable CS1591 // Attributes say what choices and settings are.

namespace TwoLayerChainSim.Model.World;

/// <summary>A rule that says which nodes of a backbone carry MEC nodes.</summary>
public enum SiteRule
{
    [Choice("The first nodes by id", "[P]")]
    First,

    [Choice("Every node; network.mec-nodes must equal their number", "[P]")]
    All,

    [Choice("The nodes with the most links; ties go to the first", "[P]")]
    ByDegree,

    [Choice("Those in backbone.site-names", "[P]")]
    ByName,

    [Choice("Drawn uniformly in each replication", "[P]")]
    Random,
}

/// <summary>Which nodes of a backbone carry the MEC nodes; all others only forward.</summary>
public sealed record MecSites(
    [property: Setting("Which nodes of backbone.file host MEC nodes; the others only forward", "[P]", Name = "sites")]
    SiteRule Rule = SiteRule.First)
{
    [Setting("Ids or labels of the nodes that host the MEC nodes, in order, for backbone.sites by-name",
        "[P]", Name = "site-names")]
    public ImmutableArray<string> Names { get; init; } = [];

    /// <summary>The node of each MEC node.</summary>
    /// <param name="graph">The backbone, with at least as many places as MEC nodes.</param>
    /// <param name="streams">The streams of the replication; "mec-sites" is used.</param>
    public ImmutableArray<int> In(BackboneGraph graph, int mecNodes, RandomStreams streams)
    {
        int[] nodes = [.. graph.Places];
        switch (Rule)
        {
            case SiteRule.ByDegree:
                nodes = [.. nodes.OrderByDescending(node => graph.Edges.AdjacentDegree(node))];
                break;
            case SiteRule.ByName:
                nodes = [.. Names.Select(name => graph.Find(name) ?? throw new InvariantException($"there is no node {name}"))];
                break;
            case SiteRule.Random:
                streams.Stream("mec-sites").Shuffle<int>(nodes);
                break;
        }

        return [.. nodes.Take(mecNodes)];
    }
}
