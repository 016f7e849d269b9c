using TwoLayerChainSim.Engine;
using TwoLayerChainSim.Model.World;

namespace TwoLayerChainSim.Tests.Model.World.Backbone;

/// <summary>Which nodes of a backbone carry the MEC nodes.</summary>
public class MecSitesTests
{
    /// <summary>A star around node 2, with a second link to node 4. Two nodes have one label.</summary>
    private static readonly BackboneGraph Star = new(
        [
            new("a") { Label = "Bonn" }, new("b") { Label = "Ulm" }, new("c") { Label = "a" },
            new("d") { Label = "Ulm" },
            new("e") { Label = "Kiel" },
        ],
        [.. new[] { 0, 1, 3, 4, 4 }.Select(leaf => new BackboneLink(2, leaf, 1e9, DelayDistribution.None))]);

    [Theory]
    [InlineData(SiteRule.First, new[] { 0, 1, 2 })]
    [InlineData(SiteRule.All, new[] { 0, 1, 2, 3, 4 })]
    [InlineData(SiteRule.ByDegree, new[] { 2, 4, 0 })]
    public void A_rule_chooses_nodes(SiteRule rule, int[] expected) =>
        Assert.Equal(expected, new MecSites(rule).In(Star, expected.Length, new(1, 0)));

    [Fact]
    public void Ids_take_precedence_over_labels_and_keep_their_order()
    {
        var sites = new MecSites(SiteRule.ByName) { Names = ["Kiel", "a", "b"] };

        Assert.Equal([4, 0, 1], sites.In(Star, 3, new(1, 0)).AsEnumerable());
        Assert.Null(Star.Find("Ulm"));
        Assert.Null(Star.Find("Rome"));
    }

    [Fact]
    public void Random_sites_are_uniform_and_depend_on_seed_and_replication()
    {
        var sites = new MecSites(SiteRule.Random);
        int[] Drawn(int replication) => [.. sites.In(Star, 2, new RandomStreams(7, replication))];

        Assert.Equal(Drawn(3), Drawn(3));
        var count = Enumerable.Range(0, 5_000).SelectMany(Drawn).CountBy(node => node).ToDictionary();
        Assert.Equal(5, count.Count);

        // 2,000 each, with a standard deviation of 35.
        Assert.All(count.Values, times => Assert.InRange(times, 1_825, 2_175));
    }
}
