using System.Globalization;
using TwoLayerChainSim.Model.Consensus;
using TwoLayerChainSim.Model.Schemes.World.Shards;

namespace TwoLayerChainSim.Tests.Model.Schemes.Load;

/// <summary>How safe shards of 24 MEC nodes are, against the table of the load model.</summary>
public class CaptureProbabilityTests
{
    [Theory]
    [InlineData(1, "0 0 0 0 0 1 1")]
    [InlineData(2, "0 0 0 0.217 0.13 1 1")]
    [InlineData(3, "0 0 0.083 0.573 0.368 1 1")]
    [InlineData(4, "0 0.093 0.273 0.878 0.639 1 1")]
    public void Few_Byzantine_nodes_suffice_to_capture_small_shards(int byzantine, string expected)
    {
        var captured = new[] { 1, 2, 3, 4, 6, 8, 12 }.Select(
            shards => Math.Round(Captured(byzantine, shards), 3));
        Assert.Equal(
            expected,
            string.Join(' ', captured.Select(probability => probability.ToString(CultureInfo.InvariantCulture))));
    }

    private static double Captured(int byzantine, int shards) => HypergeometricLaw.SomeHasMore(
        24, byzantine, Enumerable.Repeat((24 / shards, BftQuorum.Faults(24 / shards)), shards));
}
