using TwoLayerChainSim.Model.World;
using TwoLayerChainSim.Model.World.Backbone;

namespace TwoLayerChainSim.Tests.Model.World;

public class LinkRegionsTests
{
    [Theory]
    [InlineData("abcdefgh")]
    [InlineData("hcfadgbe")]
    [InlineData("dghebacf")]
    public void A_ring_is_opened_at_its_slow_link_and_a_spur_stays_with_its_site_whatever_the_names(string names)
    {
        // The ring is 0 to 6, and node 7 hangs on node 2.
        var delay = new BackboneOptions().Delay;
        var ring = Enumerable.Range(0, 7).Select(i => new BackboneLink(i, (i + 1) % 7, i == 6 ? 5e7 : 1e9, delay));
        var graph = new BackboneGraph(
            [.. names.Select(name => new BackboneNode($"{name}"))], [.. ring, new BackboneLink(2, 7, 1e9, delay)]);

        var order = string.Concat(LinkRegions.Order(graph));

        Assert.Matches("^(01273456|65432710)$", order);
    }
}
