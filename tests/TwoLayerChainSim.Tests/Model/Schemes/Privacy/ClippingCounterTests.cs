using TwoLayerChainSim.Engine;
using TwoLayerChainSim.Model.Learning.Compression;

namespace TwoLayerChainSim.Tests.Model.Schemes;

public class ClippingCounterTests
{
    [Fact]
    public void A_carried_error_is_clipped_again_and_an_attacker_is_not_counted()
    {
        var counter = new ClippingCounter();
        var grid = new RoundingGrid(Bits: 24, Limit: 2, Clips: true, counter);
        var compression = new UpdateCompression(new CompressionOptions());
        var stream = new RandomStreams(1, 0).Stream("compression");

        compression.Compress(sender: 0, [1, 2, 3, -9], stream, grid);
        Assert.Equal(2, counter.Clipped);

        compression.Compress(sender: 0, [0, 0, 1.5f, -5], stream, grid);
        compression.Compress(sender: 1, [50, 50, 50, 50], stream, grid with { Clips = false });
        Assert.Equal(4, counter.Clipped);
        Assert.Equal(9, counter.LargestChange);
    }
}
