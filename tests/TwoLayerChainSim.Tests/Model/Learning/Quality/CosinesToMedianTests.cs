using TwoLayerChainSim.Model.Learning.Aggregation;
using TwoLayerChainSim.Model.Learning.Quality;

namespace TwoLayerChainSim.Tests.Model.Learning.Quality;

/// <summary>Cosines with the median by hand.</summary>
public class CosinesToMedianTests
{
    [Fact]
    public void An_update_against_the_others_has_a_negative_cosine() =>
        // The median is (1, 1).
        Assert.Equal(
            [1, Math.Sqrt(0.5), -1, 3 / Math.Sqrt(10), 1], Cosines([1, 1], [2, 0], [-3, -3], [1, 2], [1, 1]),
            (a, b) => Math.Abs(a - b) < 1e-12);

    [Fact]
    public void The_median_of_an_even_count_is_the_mean_of_the_middle_two() => Assert.Equal(
        [1 / Math.Sqrt(5), 2 / Math.Sqrt(5)], Cosines([2, 0], [0, 4]), (a, b) => Math.Abs(a - b) < 1e-12);

    [Fact]
    public void A_zero_vector_has_no_cosine() =>
        Assert.All(Cosines([0, 0], [0, 0], [1, 1]), cosine => Assert.Equal(double.NaN, cosine));

    private static double[] Cosines(params float[][] updates) =>
        UpdateQuality.CosinesToMedian([.. updates.Select((update, device) => new ModelUpdate(device, 1, update))]);
}
