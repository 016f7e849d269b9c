using TwoLayerChainSim.Engine.Numerics;

namespace TwoLayerChainSim.Tests.Engine;

public class PortableMathTests
{
    [Fact]
    public void Exponentials_match_the_library_up_to_the_last_bit()
    {
        // 110,001 values: the last vector is not full. Below −103.97 the result is 0.
        float[] powers = [.. Enumerable.Range(0, 110_001).Select(i => i * -0.001f)];
        var values = powers.ToArray();

        PortableMath.Exp(values);

        Assert.Equal(1, values[0]);
        Assert.Equal(0, values[^1]);
        Assert.All(powers.Zip(values), pair =>
        {
            var expected = (float)Math.Exp(pair.First);
            Assert.InRange(pair.Second, MathF.BitDecrement(expected), MathF.BitIncrement(expected));
        });
    }

    [Fact]
    public void Exp_keeps_NaN_and_maps_minus_infinity_to_0()
    {
        float[] values = [float.NaN, float.NegativeInfinity, 0];

        PortableMath.Exp(values);

        Assert.Equal([float.NaN, 0, 1], values);
    }

    [Theory]
    [InlineData(0)]
    [InlineData(7)]
    [InlineData(8)]
    [InlineData(29)]
    public void A_product_sums_every_pair_once(int count)
    {
        // Whole numbers, so that the order does not matter.
        float[] x = [.. Enumerable.Range(1, count)];
        float[] y = [.. Enumerable.Range(1, count).Select(i => 1000f - (i * i))];

        Assert.Equal(x.Zip(y).Sum(pair => (double)pair.First * pair.Second), PortableMath.Dot(x, y));
    }
}
