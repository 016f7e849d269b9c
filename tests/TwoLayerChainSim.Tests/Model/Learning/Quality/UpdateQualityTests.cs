using TwoLayerChainSim.Model.Learning.Aggregation;
using TwoLayerChainSim.Model.Learning.Quality;

namespace TwoLayerChainSim.Tests.Model.Learning.Quality;

public class UpdateQualityTests
{
    [Fact]
    public void RONI_rejects_what_raises_the_validation_loss_beyond_the_tolerance()
    {
        // The loss is the first parameter, 1 before the update (Kang et al. 2019, Sec. III).
        var verdicts = Judge(QualityCheck.Roni, new() { RoniTolerance = 0.25 }, [0.5f, 0], [-3, 0], [0.25f, 7]);
        Assert.Equal([false, true, true], verdicts);
    }

    [Fact]
    public void RONI_rejects_an_update_whose_loss_is_not_a_number() =>
        Assert.Equal([false], Judge(QualityCheck.Roni, new(), [float.NaN, 0]));

    [Theory]
    [InlineData(QualityCheck.Reference)]
    [InlineData(QualityCheck.Cosine)]
    public void An_update_that_is_not_finite_is_rejected_and_affects_no_other_verdict(QualityCheck check) =>
        Assert.Equal([true, false, true], Judge(check, new(), [1, 0.5f], [float.NaN, 0], [1, -0.5f]));

    [Fact]
    public void The_cosine_check_rejects_what_points_away_from_the_median()
    {
        // Coordinate-wise median (1, 1): cosines 1, 1/sqrt(2) and -1.
        var verdicts =
            Judge(QualityCheck.Cosine, new() { CosineThreshold = 0.5 }, [2, 2], [1, 0], [-1, -1], [1, 1], [3, 3]);
        Assert.Equal([true, true, false, true, true], verdicts);
    }

    [Fact]
    public void The_median_of_an_even_number_of_updates_is_the_middle_of_the_two()
    {
        // Median (0.5, 1): the cosine of (0, 1) to it is 2/sqrt(5) = 0.894.
        float[][] updates = [[0, 1], [1, 1]];
        Assert.Equal([true, true], Judge(QualityCheck.Cosine, new() { CosineThreshold = 0.89 }, updates));
        Assert.Equal([false, true], Judge(QualityCheck.Cosine, new() { CosineThreshold = 0.90 }, updates));
    }

    [Fact]
    public void Without_a_check_everything_is_accepted() =>
        Assert.Equal([true, true], Judge(QualityCheck.None, new(), [float.NaN, 0], [1e9f, 0]));

    private static bool[] Judge(QualityCheck check, QualityOptions options, params float[][] deltas) =>
        UpdateQuality.Judge(
            check, options, [.. deltas.Select((delta, device) => new ModelUpdate(device, 1, delta))],
            new FirstParameter());

    /// <summary>The loss is the first parameter, 1 without an update; the judge's own update follows it.</summary>
    private sealed class FirstParameter : IJudge
    {
        public int Episode => 1;

        public ModelUpdate Reference() => new(-1, 1, new float[] { 1, 0 });

        public double LossWith(ReadOnlySpan<float> update) => 1 + (update.IsEmpty ? 0 : update[0]);
    }
}
