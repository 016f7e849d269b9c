using TwoLayerChainSim.Model.Ledger;
using TwoLayerChainSim.Model.Schemes;

namespace TwoLayerChainSim.Tests.Model.Schemes;

public class ForwardingTests
{
    private static readonly Dictionary<int, LocalUpdate> Previous = new() { [7] = LocalUpdate.Of(7, 40, [9, 9, 9]) };
    private static readonly LocalUpdate Update = LocalUpdate.Of(7, 40, [1, -2, 3]);
    private static readonly GlobalModel Before = GlobalModel.Of(4, [1, 1, 1]);
    private static readonly GlobalModel After = GlobalModel.Of(5, [2, 3, 4]);

    [Fact]
    public void An_honest_node_forwards_the_object_itself()
    {
        Assert.Same(Update, HonestForwarding.Instance.Forward(Update));
        Assert.Same(After, HonestForwarding.Instance.Publish(Before, After));
    }

    [Theory]
    [InlineData("gaussian")]
    [InlineData("absolute")]
    [InlineData("sign-reversal")]
    [InlineData("stale")]
    public void A_malfunctioning_node_changes_content_and_digest_but_not_the_original(string attack)
    {
        var spoiled = Forwarding(attack).Forward(Update)!;
        Assert.NotEqual(Update.Digest, spoiled.Digest);
        Assert.NotEqual(Update.Delta, spoiled.Delta);
        Assert.Equal((Update.Device, Update.Samples), (spoiled.Device, spoiled.Samples));
        Assert.Equal([1, -2, 3], Update.Delta!);
    }

    [Fact]
    public void Corruption_is_reproducible_and_differs_between_episodes()
    {
        var digests =
            new[] { 1, 1, 2 }.Select(episode => Forwarding("gaussian", episode: episode).Forward(Update)!.Digest);
        Assert.Equal(2, digests.Distinct().Count());
    }

    [Fact]
    public void A_dropping_node_loses_updates_and_a_stale_node_loses_those_without_a_predecessor()
    {
        Assert.Null(Forwarding("drop").Forward(Update));
        Assert.Null(Forwarding("stale").Forward(LocalUpdate.Of(8, 40, [1, 1, 1])));
        Assert.Equal(Previous[7].Digest, Forwarding("stale").Forward(Update)!.Digest);
    }

    [Theory]
    [InlineData("gaussian", 7, true)]
    [InlineData("drop", 7, false)]
    [InlineData("stale", 7, true)]
    [InlineData("stale", 8, false)]
    public void The_same_updates_are_lost_with_and_without_real_training(string attack, int device, bool arrives)
    {
        var forwarding = Forwarding(attack);
        var standIn = LocalUpdate.StandIn(device, 40, episode: 1);
        Assert.Equal(arrives, forwarding.Forward(LocalUpdate.Of(device, 40, [1, 2, 3])) is not null);
        Assert.Equal(arrives, forwarding.Forward(standIn) is not null);
        Assert.NotEqual(standIn.Digest, forwarding.Forward(standIn)?.Digest);
    }

    [Theory]
    [InlineData("gaussian")]
    [InlineData("drop")]
    [InlineData("sign-reversal")]
    public void A_malfunctioning_node_publishes_another_model(string attack)
    {
        var published = Forwarding(attack).Publish(Before, After);
        Assert.NotEqual(After.Digest, published.Digest);
        Assert.Equal(After.Version, published.Version);
        Assert.Equal([2, 3, 4], After.Parameters!);
    }

    private static MalfunctioningForwarding Forwarding(string attack, int episode = 1) =>
        new(attack, strength: 3, Previous, new(1, 0), mec: 2, episode);
}
