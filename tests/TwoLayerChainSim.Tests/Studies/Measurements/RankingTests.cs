using TwoLayerChainSim.Studies.Statistics;

namespace TwoLayerChainSim.Tests.Studies.Measurements;

public class RankingTests
{
    [Theory]
    [InlineData("Better", 98.0, 98.1, 97.9)]
    [InlineData("Worse", 102.0, 102.1, 101.9)]
    [InlineData("Same", 99.5, 99.5, 99.5)] // A steady lead, but within the margin.
    [InlineData("Unconfirmed", 10.0, 130.0, 40.0)]
    [InlineData("Unconfirmed", 99.0, 100.0, 101.0)] // Equal means, but the interval exceeds the margin.
    [InlineData("Unconfirmed", 10.0)]
    public void A_standing_needs_both_the_margin_and_the_interval(string expected, params double[] delays)
    {
        var ranking =
            new Ranking([Design("a", delays), Design("b", [.. delays.Select(_ => 100.0)])], RankingScale.Delay);

        Assert.Equal(expected, ranking.Compare("a", "b").ToString());
        Assert.Equal(expected switch { "Better" => "a", "Worse" => "b", _ => null }, ranking.Winner);
    }

    [Fact]
    public void The_margin_and_the_number_of_comparisons_are_parameters()
    {
        // The lead is 5 % with a standard error of 1 %. The quantile of t is 4.3 for one comparison and 6.2 for two.
        DesignResult[] designs = [Design("a", 95 - Math.Sqrt(3), 95, 95 + Math.Sqrt(3)), Design("b", 100, 100, 100)];

        Assert.Equal("a", new Ranking(designs, RankingScale.Delay).Winner);
        Assert.Null(new Ranking(designs, RankingScale.Delay, comparisons: 2).Winner);
        Assert.Null(new Ranking(designs, RankingScale.Delay, margin: 6).Winner);
    }

    [Fact]
    public void Accuracies_are_compared_in_points_and_a_few_equal_leads_confirm_nothing()
    {
        var varied = new Ranking([Design("b", 0.5, 0.6, 0.7), Design("a", 0.60, 0.71, 0.82)], RankingScale.Accuracy);
        var equal = new Ranking([Design("b", 0.5, 0.625), Design("a", 0.75, 0.875)], RankingScale.Accuracy);

        Assert.Equal(11, varied.ComputeLead("a"), 1e-9);
        Assert.Equal("a", varied.Winner);
        Assert.Equal(Standing.Unconfirmed, equal.Compare("a", "b"));
    }

    [Fact]
    public void A_tier_holds_the_designs_that_its_best_one_does_not_beat()
    {
        var ranking = new Ranking(
            [Design("slow", 200, 202, 201), Design("b", 100.5, 101.5, 99.5), Design("a", 100, 101, 99)],
            RankingScale.Delay);

        Assert.Equal(["a b", "slow"], ranking.Tiers.Select(tier => string.Join(' ', tier.Select(design => design.Id))));
        Assert.Null(ranking.Winner);
    }

    private static DesignResult Design(string id, params double[] values) =>
        new(id, values.Index().ToDictionary(value => value.Index, value => value.Item), DesignStatus.Worked);
}
