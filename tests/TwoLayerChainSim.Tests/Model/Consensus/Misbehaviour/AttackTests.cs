using TwoLayerChainSim.Engine;
using TwoLayerChainSim.Model.Consensus.Misbehaviour;
using TwoLayerChainSim.Tests.Support;

namespace TwoLayerChainSim.Tests.Model.Consensus.Misbehaviour;

public class AttackTests
{
    private static readonly RandomStreams Streams = new(4, 0);
    private static readonly byte[] Labels = [0, 1, 2, 3, 4, 5, 6, 7, 8, 9];

    [Fact]
    public void Flipping_maps_y_to_9_minus_y() =>
        Assert.Equal([9, 8, 7, 6, 5, 4, 3, 2, 1, 0], new AttackOptions().Tamper(Labels, 10, Streams.Stream("x")));

    [Fact]
    public void A_random_label_is_never_the_true_one()
    {
        var attack = new AttackOptions { LabelAttack = "random" };
        var many = Enumerable.Range(0, 2_000).Select(i => (byte)(i % 10)).ToArray();
        var tampered = attack.Tamper(many, 10, Streams.Stream("x"));
        Assert.All(many.Zip(tampered), pair => Assert.NotEqual(pair.First, pair.Second));
        Assert.Equal(10, tampered.Distinct().Count());
    }

    [Fact]
    public void A_targeted_attack_changes_one_class_only()
    {
        var attack = new AttackOptions { LabelAttack = "targeted", TargetFrom = 1, TargetTo = 7 };
        Assert.Equal([0, 7, 2, 3, 4, 5, 6, 7, 8, 9], attack.Tamper(Labels, 10, Streams.Stream("x")));
    }

    [Theory]
    [InlineData(30, 0.3, 9)]
    [InlineData(10, 0, 0)]
    [InlineData(10, 1, 10)]
    [InlineData(1, 0.3, 0)]
    public void The_number_of_malicious_devices_is_the_rounded_share(int devices, double fraction, int expected)
    {
        var attacks = new AttackOptions { MaliciousFraction = fraction };
        Assert.Equal(expected, attacks.DrawMalicious(devices, Streams).Count(malicious => malicious));
    }

    [Fact]
    public void A_fixed_number_of_MEC_nodes_malfunctions_and_the_nodes_change()
    {
        var options = new AttackOptions { MalfunctioningMecNodes = 1 };
        var drawn = Enumerable.Range(1, 60)
            .Select(episode => options.DrawMalfunctioning(3, episode, Streams)).ToArray();
        Assert.All(drawn, nodes => Assert.Single(nodes, true));
        Assert.Equal([0, 1, 2], drawn.Select(nodes => Array.IndexOf(nodes, true)).Distinct().Order());
    }

    [Fact]
    public void At_strength_0_no_MEC_node_malfunctions() =>
        Assert.DoesNotContain(true, new AttackOptions { MalfunctionStrength = 0 }.DrawMalfunctioning(3, 1, Streams));

    [Fact]
    public void Gaussian_noise_has_mean_minus_s_and_deviation_s()
    {
        var update = Enumerable.Range(0, 40_000).Select(i => i % 2 == 0 ? 0.5f : -0.5f).ToArray();
        var spoiled = Spoil("gaussian", 3, update, null)!;
        var noise = new Tally();
        foreach (var (before, after) in update.Zip(spoiled))
        {
            noise.Add(after - before);
        }

        Assert.Equal(-1.5, noise.Mean, 5 * noise.StandardError);
        Assert.Equal(1.5, noise.StandardDeviation, 0.03);
    }

    [Fact]
    public void Other_malfunctions_reverse_lose_or_repeat_the_update()
    {
        float[] update = [1, -2];
        float[] previous = [7, 7];
        Assert.Equal([-2f, 4f], Spoil("sign-reversal", 2, update, previous)!);
        Assert.Null(Spoil("drop", 1, update, previous));
        Assert.Same(previous, Spoil("stale", 1, update, previous));
    }

    private static float[]? Spoil(string attack, double strength, float[] update, float[]? previous) =>
        MisbehaviourCatalog.FindAttack(attack).Update!(
            new(update, previous, Heard: null, strength, Streams.Stream("x")));
}
