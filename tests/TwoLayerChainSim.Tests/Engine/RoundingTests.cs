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

    [Theory]
    [InlineData(0.3, "0.3")]
    [InlineData(228 * 0.01, "2.28")]
    [InlineData(1e-6, "0.000001")]
    public void A_decimal_has_no_binary_error(double number, string expected) =>
        Assert.Equal(expected, FormattableString.Invariant($"{Rounding.ToDecimal(number)}"));
}
