using TwoLayerChainSim.Engine;
using TwoLayerChainSim.Model.Learning.Privacy;
using TwoLayerChainSim.Tests.Model.Schemes;

namespace TwoLayerChainSim.Tests.Model.Learning.Privacy;

/// <summary>The privacy budget that devices spend, and the effect of noise on learning.</summary>
public class PrivacyBudgetTests
{
    [Theory]
    [InlineData(PrivacyNoise.Gaussian, false)]
    [InlineData(PrivacyNoise.Gaussian, true)]
    [InlineData(PrivacyNoise.Laplace, false)]
    [InlineData(PrivacyNoise.Laplace, true)]
    public void A_run_spends_its_epsilon_and_no_more(PrivacyNoise noise, bool decay)
    {
        const int episodes = 12;
        var budget = new PrivacyBudget(new() { Noise = noise, Epsilon = 5, Decay = decay }, episodes);
        var before = 0.0;
        for (var episode = 0; episode < episodes; episode++)
        {
            budget.Ended(episode % 2 == 0 ? [0, 1] : [0], loss: 1); // It never falls, so noise decays if it may.
            Assert.InRange(budget.Spent(4).Largest, before, 5 + 1e-9);
            before = budget.Spent(4).Largest;
        }

        Assert.Equal(5, before, 1e-9);
        // Of four devices one sent always, one half of the time.
        Assert.InRange(budget.Spent(4).Mean, 5 / 4.0, 5 / 2.0);
    }

    /// <summary>The example of the released code of Ma et al.: 5 of 50 episodes, then 40 are planned.</summary>
    [Fact]
    public void Noise_decreases_when_the_loss_stops_falling()
    {
        var budget = new PrivacyBudget(new() { Noise = PrivacyNoise.Gaussian, Decay = true }, 50);
        var first = budget.Noise;
        double[] losses = [5, 4, 3, 2, 2];
        Array.ForEach(losses, loss => budget.Ended([0], loss));

        Assert.Equal(first * 0.0123213811361873 / 0.0139711329836546, budget.Noise, 1e-12);
    }

    /// <summary>A budget that is spent early is not spent again: then nothing more is said.</summary>
    [Fact]
    public void Noise_that_decays_never_rises_until_updates_are_empty()
    {
        var budget = new PrivacyBudget(new() { Noise = PrivacyNoise.Gaussian, Decay = true }, 20);
        var sent = new List<double>();
        while (budget.Protect([1], 1, new(1)) is not [0])
        {
            sent.Add(budget.Noise);
            budget.Ended([0], loss: 1);
        }

        Assert.InRange(sent.Count, 2, 19);
        Assert.Equal(sent.OrderDescending(), sent);
    }

    [Fact]
    public void A_sent_update_is_clipped_and_has_the_requested_noise()
    {
        var options = new PrivacyOptions { Noise = PrivacyNoise.Gaussian, Clip = 1, Protects = PrivacyUnit.Device };
        var budget = new PrivacyBudget(options, 1);
        var update = Enumerable.Repeat(10f, 40_000).ToArray();

        var sent = budget.Protect(update, 100, new RandomStreams(1, 0).Stream("noise"));

        var mean = sent.Average();
        var deviation = Math.Sqrt(sent.Average(value => (value - mean) * (value - mean)));
        Assert.Equal(2 * budget.Noise, deviation, 0.02 * deviation); // Two updates of length 1 are at most 2 apart.
        Assert.Equal(1 / Math.Sqrt(sent.Length), mean, 5 * deviation / Math.Sqrt(sent.Length));
    }

    [Fact]
    public void A_smaller_epsilon_lowers_accuracy_and_no_noise_changes_nothing()
    {
        double Accuracy(params string[] settings) => SchemeRuns.Run(
            "flchain",
            [SchemeRuns.Training, "episodes=6", "learning.local-epochs=3", .. settings]).Last.Accuracy!.Value;

        double Hidden(string epsilon) => Accuracy("privacy.noise=gaussian", $"privacy.epsilon={epsilon}");
        var (open, weak, strong) = (Accuracy(), Hidden("1000"), Hidden("1"));

        Assert.Equal(open, Accuracy("privacy.epsilon=1"));
        Assert.True(weak > strong + 0.1, $"{open}, {weak}, {strong}");
        Assert.True(open >= weak - 0.1, $"{open}, {weak}, {strong}");
    }
}
