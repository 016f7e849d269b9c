using System.Collections.Immutable;
using System.Globalization;
using TwoLayerChainSim.Commands.Plan.Questions;
using TwoLayerChainSim.Commands.Plan.Search;

namespace TwoLayerChainSim.Tests.Commands.Plan;

public class PlanTargetTests
{
    private static readonly PlanSample Run = new([1, 2, 3, 4], 1.5, 0.9);

    [Theory]
    [InlineData("delay p95 <= 3 s", 0.95, 0.75, 4)]
    [InlineData("delay p50 <= 20 t", 0.5, 0.5, 2)]
    [InlineData("delay p99.9<=4000 ms", 0.999, 1, 4)]
    [InlineData("delay mean <= 2.5 s", 0.5, 0.5, 2.5)]
    [InlineData("delay mean <= 1 s", 0.5, -0.25, 2.5)]
    [InlineData("throughput >= 1.5", 0.5, 0.5, 1.5)]
    [InlineData("throughput >= 0.1", 0.5, 1, 1.5)]
    [InlineData("accuracy >= 0.8", 0.8, 0.9, 0.9)]
    public void A_run_has_a_score_and_a_measured_number(string text, double least, double score, double measured)
    {
        var target = PlanTarget.Parse(text, timeUnitSeconds: 0.1)!;

        Assert.Equal((least, score, measured), (target.Least, target.Score(Run), target.Measure([Run])));
    }

    [Theory]
    [InlineData("delay <= 3 s")]
    [InlineData("delay p95 <= 3")]
    [InlineData("delay p95 <= 3 m")]
    [InlineData("delay p95 >= 3 s")]
    [InlineData("delay p0 <= 3 s")]
    [InlineData("throughput >= 3 s")]
    [InlineData("throughput >= 0")]
    [InlineData("accuracy >= 1")]
    [InlineData("accuracy >= 0.9.1")]
    [InlineData("price <= 3")]
    public void Invalid_target_texts_are_rejected(string text) =>
        Assert.Null(PlanTarget.Parse(text, timeUnitSeconds: 0.1));

    /// <summary>The score says so by a share, the measured number by a quantile or a mean.</summary>
    [Theory]
    [InlineData("delay p55 <= {0} ms")]
    [InlineData("delay p95 <= {0} ms")]
    [InlineData("delay p99.9 <= {0} ms")]
    [InlineData("delay mean <= {0} ms")]
    public void A_run_has_the_wanted_score_exactly_when_its_measured_number_is_within_the_limit(string text)
    {
        for (var episodes = 1; episodes <= 200; episodes++)
        {
            var run = Run with { Delays = [.. Enumerable.Range(1, episodes).Select(delay => (double)delay)] };
            for (var limit = Math.Max(1, (episodes / 2) - 2); limit <= episodes; limit++)
            {
                var target = PlanTarget.Parse(
                    string.Format(CultureInfo.InvariantCulture, text, 1000 * limit), timeUnitSeconds: 0.1)!;
                Assert.True(
                    target.Measure([run]) <= limit == target.Score(run) >= target.Least,
                    $"{target.Text} with {episodes} episodes");
            }
        }
    }

    [Theory]
    [InlineData(0)]
    [InlineData(9)]
    public void Rare_slow_runs_count_in_full_against_a_mean(int slow)
    {
        var target = PlanTarget.Parse("delay mean <= 5 s", 0.1)!;
        var search = new PlanSearch(
            1, [target.Demand],
            (_, first) => Enumerable.Range(first, 1000).Select(ImmutableArray<double> (run) =>
                [target.Score(Run with { Delays = [run % 10 == slow ? 100 : 1] })]),
            500);

        search.Run();

        Assert.False(search.Trials[0].Meets); // The mean is 10.9 s.
    }

    [Fact]
    public void A_run_without_episodes_is_not_in_time()
    {
        var nothing = Run with { Delays = [] };

        Assert.All(
            (ImmutableArray<string>)["delay p95 <= 3 s", "delay mean <= 3 s"],
            text => Assert.Equal(0, PlanTarget.Parse(text, 0.1)!.Score(nothing)));
    }
}
