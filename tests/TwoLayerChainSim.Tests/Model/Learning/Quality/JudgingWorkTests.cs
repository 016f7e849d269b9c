using TwoLayerChainSim.Model.Learning.Aggregation;
using TwoLayerChainSim.Model.Learning.Networks;
using TwoLayerChainSim.Model.Learning.Quality;

namespace TwoLayerChainSim.Tests.Model.Learning.Quality;

/// <summary>The operation counts of the update checks, compared with the work they do.</summary>
public class JudgingWorkTests
{
    private const int Samples = 20;

    /// <summary>10 features and 3 classes: 33 parameters, and as many multiply-adds for a sample.</summary>
    private static readonly DenseNetwork Model = DenseNetwork.SoftmaxRegression(10, 3);

    [Theory]
    [InlineData(1)]
    [InlineData(7)]
    public void The_loss_check_costs_one_pass_over_the_samples_per_loss(int updates)
    {
        var judge = new CountingJudge();
        UpdateQuality.Judge(
            QualityCheck.Roni, new(),
            [.. Enumerable.Range(0, updates).Select(device => new ModelUpdate(device, 1, new float[33]))], judge);

        Assert.Equal(
            judge.Losses * Samples * 33 * 2.0,
            QualityOptions.Operations(QualityCheck.Roni, updates, Model, Samples, 5));
    }

    /// <summary>Every update has a length, a cosine to the reference, and one to each update before it.</summary>
    [Theory]
    [InlineData(1)]
    [InlineData(7)]
    [InlineData(200)]
    public void A_check_by_a_reference_compares_all_updates_with_each_other(int updates)
    {
        var products = 0;
        for (var update = 0; update < updates; update++)
        {
            products += 2;
            for (var earlier = 0; earlier < update; earlier++)
            {
                products++;
            }
        }

        // Backwards through the network costs twice as much as forwards.
        const double training = 5 * Samples * (1 + 2) * 33 * 2;
        Assert.Equal(
            training + (products * 33 * 2.0),
            QualityOptions.Operations(QualityCheck.Reference, updates, Model, Samples, localEpochs: 5));
    }

    private sealed class CountingJudge : IJudge
    {
        public int Losses { get; private set; }

        public int Episode => 1;

        public ModelUpdate Reference() => throw new NotSupportedException();

        public double LossWith(ReadOnlySpan<float> update) => ++Losses;
    }
}
