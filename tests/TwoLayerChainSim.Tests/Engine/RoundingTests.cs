using TwoLayerChainSim.Engine.Numerics;

namespace TwoLayerChainSim.Tests.Engine;

public class RoundingTests
{
    /// <summary>Against decimal numbers, in which a percentage of a count is exact.</summary>
    [Fact]
    public void A_percentage_of_a_count_is_rounded_as_on_paper()
    {
        for (var percent = 0; percent <= 100; percent++)
        {
            for (var count = 0; count <= 1000; count += 5)
            {
                var (product, exact) = (percent / 100.0 * count, percent / 100m * count);
                Assert.Equal(
                    (Math.Floor(exact), Math.Round(exact, MidpointRounding.AwayFromZero), Math.Ceiling(exact)),
                    (Rounding.Down(product), Rounding.Nearest(product), Rounding.Up(product)));
            }
        }
    }

    [Fact]
    public void A_tiny_share_is_rounded_up_to_one() =>
        Assert.Equal((0, 0, 1), (Rounding.Down(1e-15), Rounding.Nearest(1e-15), Rounding.Up(1e-15)));
}
