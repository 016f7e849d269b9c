using TwoLayerChainSim.Commands.Compare.Assumptions;
using TwoLayerChainSim.Scenarios;
using TwoLayerChainSim.Studies.Assumptions;
using TwoLayerChainSim.Studies.Grids;
using TwoLayerChainSim.Studies.Statistics;

namespace TwoLayerChainSim.Tests.Commands.Compare;

/// <summary>The search on designs with known delays: "b" follows a formula, and the others take 100 s.</summary>
public class AssumptionSearchTests
{
    [Fact]
    public void A_reversal_is_confirmed_and_its_crossover_is_located()
    {
        var review = Search("backbone.rate", (rate, _) => 70 + (90e9 / rate));

        var reversal = Assert.Single(review.Reversals);
        Assert.Equal(("10 Gbit/s", 6), (reversal.Alternative.Value, reversal.Ranking!.Replications));
        Assert.True(reversal.Crossover!.IsAbove);
        Assert.InRange(reversal.Crossover.Number, 2.9e9, 3.1e9);
        Assert.Equal(
            (AlternativeOutcome.Holds, 1), (review.Results[1].Outcome, review.Results[1].Ranking!.Replications));
    }

    [Fact]
    public void The_crossover_of_a_whole_number_is_the_nearest_losing_value()
    {
        var review = Search("network.devices-per-mec", (devices, _) => 45 + (10 * devices));

        Assert.Equal(new Crossover(5, IsAbove: false), Assert.Single(review.Reversals).Crossover);
    }

    [Fact]
    public void There_is_no_crossover_between_no_limit_and_a_limit()
    {
        var review = Search("backbone.tcp-window", (bits, _) => bits > 0 ? 50 : 150);

        Assert.Null(Assert.Single(review.Reversals).Crossover);
    }

    [Fact]
    public void A_reversal_in_the_first_replication_only_is_not_reported()
    {
        var review = Search("backbone.rate", (rate, replication) => rate > 1e9 && replication == 0 ? 95 : 150);

        Assert.All(review.Results, result => Assert.Equal(AlternativeOutcome.Holds, result.Outcome));
        Assert.Equal(6, review.Results[0].Ranking!.Replications);
    }

    [Fact]
    public void A_lost_lead_without_a_new_winner_is_a_tie()
    {
        var review = Search("backbone.rate", (rate, replication) => rate > 1e9 ? 95 + (10 * (replication % 2)) : 150);

        Assert.Equal([AlternativeOutcome.Ties, AlternativeOutcome.Holds], review.Results.Select(one => one.Outcome));
    }

    [Fact]
    public void A_confirmation_stops_early_when_the_winner_stays_clearly_ahead()
    {
        var review = Search("backbone.rate", (rate, _) => rate > 1e9 ? 103 : 150);

        Assert.Equal(
            (AlternativeOutcome.Holds, 3), (review.Results[0].Outcome, review.Results[0].Ranking!.Replications));
    }

    [Fact]
    public void A_tie_ends_when_one_of_three_equal_designs_falls_behind()
    {
        var review = Search("backbone.rate", (rate, _) => rate > 1e9 ? 120 : 100, designs: ["a", "twin-of-a", "b"]);

        var reversal = Assert.Single(review.Reversals);
        Assert.Equal(("10 Gbit/s", "b", null), (reversal.Alternative.Value, reversal.Rival, reversal.Crossover));
    }

    /// <param name="delayOfB">Computes the delay of "b" from the setting's value and the replication.</param>
    private static AssumptionReview Search(
        string key, Func<double, int, double> delayOfB, string[]? designs = null)
    {
        var question = new RankingQuestion(
            Affects.Delay, ResolvedScenario.Default, new Axis("scheme", [.. designs ?? ["a", "b"]]), replications: 6);
        var alternatives = AssumptionCatalog.All.Single(one => one.Key == key).ListAlternatives(question.Baseline);
        MeasureProbes measure = probes => [.. probes.Select(Measure)];
        return CrossoverSearch.AddCrossovers(AssumptionSearch.Run(question, [.. alternatives], measure), measure);

        ProbeResult Measure(Probe probe)
        {
            var value = question.Baseline.Changed(probe.Alternative?.Changes ?? [])[key].Value.Number;
            var replications = Enumerable.Range(0, probe.Replications);
            var results = probe.Designs.Select(id => new DesignResult(
                id, replications.ToDictionary(number => number, number => id == "b" ? delayOfB(value, number) : 100),
                DesignStatus.Worked));
            return new ProbeResult(new Ranking(results, RankingScale.Delay, comparisons: 1));
        }
    }
}
