using TwoLayerChainSim.Engine;
using TwoLayerChainSim.Studies.Statistics;

namespace TwoLayerChainSim.Tests.Studies.Measurements;

public class PairedComparisonTests
{
    [Fact]
    public void The_difference_is_taken_replication_by_replication()
    {
        var comparison = PairedComparison.Compute(Values(3, 5, 9), Values(1, 2, 3));

        Assert.Equal(Estimate.OfMean([2, 3, 6]), comparison.Difference);
        Assert.Equal(0, comparison.Unpaired);
    }

    [Fact]
    public void A_replication_that_only_one_scheme_finished_is_left_out_and_counted()
    {
        var comparison = PairedComparison.Compute(Values(3, 5, 9), Values(1, 2));

        Assert.Equal(2, comparison.Difference.Count);
        Assert.Equal(1, comparison.Unpaired);
    }

    /// <summary>
    /// Differences 1..3, two degrees of freedom: t at 1 - 0.05/8 is (2p - 1)/√(2p(1 - p)) in closed form.
    /// </summary>
    [Fact]
    public void The_interval_of_one_of_four_comparisons_has_a_quarter_of_the_risk()
    {
        const double p = 1 - (0.05 / 8);

        var comparison = PairedComparison.Compute(Values(1, 2, 3), Values(0, 0, 0), comparisons: 4);

        Assert.Equal(
            ((2 * p) - 1) / Math.Sqrt(2 * p * (1 - p)) / Math.Sqrt(3), comparison.Difference.HalfWidth!.Value, 1e-9);
    }

    [Fact]
    public void One_pair_allows_no_interval()
    {
        Assert.Null(PairedComparison.Compute(Values(1), Values(2)).Difference.Low);
    }

    /// <summary>Five equal signs occur by chance in 1 of 16 cases, six in 1 of 32.</summary>
    [Theory]
    [InlineData(2, 1, false)]
    [InlineData(5, 1, false)]
    [InlineData(6, 1, true)]
    [InlineData(6, 3, false)]
    [InlineData(7, 3, true)]
    public void Equal_differences_have_an_interval_only_if_the_sign_test_is_significant(
        int pairs, int comparisons, bool hasInterval)
    {
        var second = Enumerable.Range(0, pairs).Select(pair => 0.1 * pair).ToArray();

        var difference = PairedComparison.Compute(
            Values([.. second.Select(value => value - 0.002)]), Values(second), comparisons).Difference;

        Assert.Equal(hasInterval, difference.Low is not null);
        Assert.Equal((pairs, -0.002), (difference.Count, Math.Round(difference.Mean!.Value, 12)));
    }

    /// <summary>With common random numbers the variance of the difference is far smaller.</summary>
    [Fact]
    public void Common_random_numbers_narrow_the_interval()
    {
        var stream = new RandomStreams(7, 0).Stream("common");
        var common = Enumerable.Range(0, 30).Select(_ => 10 * stream.NextNormal()).ToArray();

        var paired = PairedComparison.Compute(
            Values([.. common.Select(x => x + 1 + (0.1 * stream.NextNormal()))]), Values([.. common]));

        Assert.True(paired.Difference.HalfWidth < 0.1);
        Assert.True(paired.Difference.Low > 0);
    }

    private static Dictionary<int, double> Values(params double[] values) =>
        values.Select((value, replication) => (value, replication)).ToDictionary(x => x.replication, x => x.value);
}
