using TwoLayerChainSim.Model.Learning.Privacy;
using TwoLayerChainSim.Tests.Support;

namespace TwoLayerChainSim.Tests.Model.Learning.Privacy;

/// <summary>The true epsilon where losses are rare, epsilon is far from 1, or hardly a record takes part.</summary>
public class PrivacyLossTests
{
    [Fact]
    public void Rare_losses_over_many_releases_add_up_to_the_true_epsilon() =>
        Assert.All(ReferenceData.Load("privacy-low-rates.json").GetProperty("entries").EnumerateArray(), entry =>
        {
            var epsilon = new SampledGaussian(entry.Number("noise"), entry.Number("rate")).Epsilon(
                entry.GetProperty("releases").GetInt32(), entry.Number("delta"), Accountant.Exact);
            Assert.InRange(epsilon / entry.Number("true_epsilon"), 0.999, 1.001);
        });

    /// <summary>
    /// One release has a closed form (Balle and Wang 2018), which does not use the distribution of the loss.
    /// </summary>
    [Theory]
    [InlineData(0.001, 1e-3, 1e-4)]
    [InlineData(0.1, 1e-2, 1e-5)]
    [InlineData(0.1, 0.9999, 1e-5)]
    [InlineData(20, 1e-4, 1e-8)]
    [InlineData(708, 0.01, 1e-5)]
    [InlineData(712, 0.01, 1e-5)]
    [InlineData(1000, 0.5, 0.1)]
    public void One_release_keeps_delta_exactly(double epsilon, double rate, double delta)
    {
        var noise = SampledGaussian.NoiseFor(epsilon, rate, 1, delta, Accountant.Exact);
        Assert.InRange(GaussianMechanism.Delta(epsilon, noise, rate) / delta, 0.99, 1.01);
    }

    /// <summary>Without sampling, many releases equal one with less noise, and all accountants nearly agree.</summary>
    [Theory]
    [InlineData(0.001, 1)]
    [InlineData(0.1, 1_000_000)]
    [InlineData(0.1, 100)]
    [InlineData(1000, 100)]
    public void Every_accountant_reaches_every_epsilon(double epsilon, int releases)
    {
        var truth = GaussianMechanism.Noise(epsilon, 1e-5) * Math.Sqrt(releases);
        Assert.InRange(SampledGaussian.NoiseFor(epsilon, 1, releases, 1e-5, Accountant.Exact) / truth, 0.999, 1.001);
        Assert.InRange(SampledGaussian.NoiseFor(epsilon, 1, releases, 1e-5, Accountant.Renyi) / truth, 0.999, 1.4);
    }

    [Fact]
    public void A_rarely_sampled_record_needs_no_noise()
    {
        Assert.Equal(0, SampledGaussian.NoiseFor(1, 1e-4, 10, 0.0011, Accountant.Exact));
        Assert.True(SampledGaussian.NoiseFor(1, 1e-4, 10, 0.0009, Accountant.Exact) > 0);
    }
}
