using System.Collections.Immutable;
using System.Text.Json;
using TwoLayerChainSim.Commands.Plan.Search;
using TwoLayerChainSim.Engine;
using TwoLayerChainSim.Tests.Support;

namespace TwoLayerChainSim.Tests.Commands.Plan;

/// <summary>The search against questions whose answers are known.</summary>
public class PlanSearchTests
{
    private const int Budget = 20_000;

    /// <summary>The distance from the demand within which "cannot tell" is also correct.</summary>
    private const double NearTie = 0.02;

    public static TheoryData<string> Queues =>
        [.. Reference.EnumerateArray().Select(queue => queue.At("id").GetString()!)];

    private static JsonElement Reference => ReferenceData.Load("planning.json").At("mmc_smallest");

    [Theory]
    [MemberData(nameof(Queues))]
    public void The_minimum_number_of_servers_is_the_answer_or_an_open_candidate(string id)
    {
        var queue = Reference.EnumerateArray().Single(one => one.At("id").GetString() == id);
        var service = queue.At("mean_service_s").GetDouble();
        var load = queue.At("arrivals_per_s").GetDouble() * service;

        Check(
            load, queue.At("target_s").GetDouble() / service, queue.At("quantile").GetDouble(),
            queue.At("servers").GetInt32());
    }

    [Fact]
    public void Random_queues_get_the_correct_number_of_servers()
    {
        var draws = new RandomStreams(3, 0).Stream("plans");
        var certain = 0;
        const int plans = 40;
        for (var plan = 0; plan < plans;)
        {
            var load = 0.3 * Math.Pow(100, draws.NextDouble());
            var quantile = 0.5 + (0.49 * draws.NextDouble());
            var time = -Math.Log(1 - quantile) * (1.02 + draws.NextDouble());
            var fewest = Fewest(load, time, quantile);
            if (Fewest(load, time * (1 + NearTie), quantile) == fewest
                && Fewest(load, time * (1 - NearTie), quantile) == fewest)
            {
                certain += Check(load, time, quantile, fewest) ? 1 : 0;
                plan++;
            }
        }

        Assert.InRange(certain, 0.95 * plans, plans);
    }

    [Fact]
    public void The_search_does_not_assume_monotone_candidates()
    {
        var search = Search([0.2, 1, 0.2, 0.2, 1, 1, 1]); // Bisection finds the fifth.

        Assert.Equal(1, search.Best);
        Assert.Empty(search.Open);
    }

    [Fact]
    public void The_search_reports_that_no_candidate_meets_the_demand()
    {
        var search = Search([0.2, 0.5, 0.8]);

        Assert.Null(search.Best);
        Assert.Empty(search.Open);
    }

    [Fact]
    public void An_inconclusive_candidate_stays_open()
    {
        var search = Search([0.2, 0.9, 1]);

        Assert.Equal(2, search.Best);
        Assert.Equal(1, Assert.Single(search.Open));
        Assert.Equal(double.PositiveInfinity, search.Trials[1].RunsToGo(isHopeful: false));
    }

    [Fact]
    public void A_candidate_with_a_failed_run_stays_open_and_the_others_are_judged()
    {
        var search = new PlanSearch(
            3, [new(0.9, 0.005)],
            (k, _) => Enumerable.Repeat<ImmutableArray<double>>([k == 0 ? 0.2 : 1], k == 1 ? 3 : int.MaxValue), 2000);
        search.Run();

        Assert.Equal((2, 1), (search.Best, Assert.Single(search.Open)));
        Assert.True(search.Trials[1].HasFailed);
    }

    private static PlanSearch Search(double[] scores)
    {
        var search = new PlanSearch(
            scores.Length, [new(0.9, 0.005)],
            (k, _) => Enumerable.Repeat<ImmutableArray<double>>([scores[k]], int.MaxValue), 2000);
        search.Run();
        return search;
    }

    /// <returns>Whether the answer is certain.</returns>
    private static bool Check(double load, double time, double quantile, int expected)
    {
        var least = (int)Math.Floor(load) + 1;
        var search = new PlanSearch(
            Math.Max(10, 2 * (expected - least) + 3), [new(quantile, 0)],
            (k, first) => Enumerable.Range(first, int.MaxValue - first)
                .Select(ImmutableArray<double> (run) => [new ServerQueue(load, least + k).Run(time, run)]),
            Budget);
        search.Run();

        Assert.Contains(expected - least, search.Best is { } best ? search.Open.Add(best) : search.Open);
        return search.Open.IsEmpty;
    }

    private static int Fewest(double load, double time, double quantile) =>
        Enumerable.Range((int)Math.Floor(load) + 1, 1000)
            .First(servers => new ServerQueue(load, servers).Later(time) <= 1 - quantile);
}
