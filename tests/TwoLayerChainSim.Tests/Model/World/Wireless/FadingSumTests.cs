using TwoLayerChainSim.Engine;
using TwoLayerChainSim.Model.World.Wireless;

namespace TwoLayerChainSim.Tests.Model.World.Wireless;

public class FadingSumTests
{
    /// <summary>Against sums of gains drawn one by one; 3 standard errors each, seed fixed.</summary>
    [Theory]
    [InlineData(0.1)]
    [InlineData(30)]
    [InlineData(1e5)]
    public void A_drawn_sum_has_the_mean_and_variance_of_the_exact_sum(double snr)
    {
        const int count = 2_000;
        var streams = new RandomStreams(1, 0);
        var drawn = Moments(i => FadingSum.Draw(streams.Stream("fading-sum", i), snr, FadingSum.MinimumBlocks));
        var summed = Moments(i =>
        {
            var gains = streams.Stream("fading-gains", i);
            return Enumerable.Range(0, FadingSum.MinimumBlocks)
                .Sum(_ => Math.Log2(1 + (snr * gains.NextExponential())));
        });

        Assert.InRange((drawn.Mean - summed.Mean) / Math.Sqrt((drawn.Variance + summed.Variance) / count), -3, 3);
        Assert.InRange(Math.Log(drawn.Variance / summed.Variance) / Math.Sqrt(4.0 / count), -3, 3);

        static (double Mean, double Variance) Moments(Func<int, double> sum)
        {
            double[] sums = [.. Enumerable.Range(0, count).Select(sum)];
            var mean = sums.Average();
            return (mean, sums.Sum(one => (one - mean) * (one - mean)) / (count - 1));
        }
    }
}
