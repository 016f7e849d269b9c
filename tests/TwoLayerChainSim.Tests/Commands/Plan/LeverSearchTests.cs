using System.Globalization;
using TwoLayerChainSim.Commands.Plan.Advice;
using TwoLayerChainSim.Commands.Plan.Questions;
using TwoLayerChainSim.Commands.Plan.Search;
using TwoLayerChainSim.Engine;

namespace TwoLayerChainSim.Tests.Commands.Plan;

/// <summary>The search along a lever, on invented delays with a deadline of 30 s.</summary>
public class LeverSearchTests
{
    private const int BaselineRuns = 59;

    /// <summary>A lever whose steps are named after their index.</summary>
    private static readonly PlanLever Lever =
        new("lever", [.. Enumerable.Range(0, 40).Select(step => new PlanVariation($"{step}", "a step"))]);

    private readonly HashSet<(int Step, int Replication)> _executed = [];

    [Fact]
    public void The_mildest_sufficient_step_is_found_with_few_runs_and_confirmed_on_new_ones()
    {
        var search = CreateSearch((step, _) => 90 - (2 * step));

        var estimate = search.Estimate(Lever)!;
        var runsOfEstimate = _executed.Count;
        var confirmed = search.Confirm(estimate);

        // Step 30 takes exactly 30 s, which leaves no margin.
        Assert.Equal((31, LeverStatus.Estimated), (estimate.StepIndex, estimate.Status));
        Assert.InRange(runsOfEstimate, 8, 15);
        Assert.Equal((31, LeverStatus.Confirmed), (confirmed.StepIndex, confirmed.Status));
        Assert.Equal(Enumerable.Range(BaselineRuns, 63), confirmed.Samples.Select(run => run.Replication));
    }

    [Fact]
    public void A_lever_that_does_not_address_the_cause_costs_one_run()
    {
        var result = CreateSearch((step, _) => 90 - (0.1 * step)).Estimate(Lever)!;

        Assert.Equal(LeverStatus.Insufficient, result.Status);
        Assert.Single(_executed);
    }

    [Theory]
    [InlineData(1000, 31)]
    [InlineData(10, 32)]
    public void Only_frequent_late_episodes_during_the_confirmation_lead_to_the_next_step(int interval, int expected)
    {
        bool IsLate(int replication) => replication >= 70 && (replication - 70) % interval == 0;
        var search = CreateSearch((step, replication) => 90 - (2 * step) + (IsLate(replication) ? 3 : 0));

        var result = search.Confirm(search.Estimate(Lever)!);

        Assert.Equal((expected, LeverStatus.Confirmed), (result.StepIndex, result.Status));
    }

    [Fact]
    public void A_step_that_misses_the_deadline_in_6_percent_of_the_episodes_is_rarely_confirmed()
    {
        const int Searches = 400;
        var draws = new RandomStreams(1, 0).Stream("delays");
        var estimate = new LeverResult(Lever, StepIndex: 0, LeverStatus.Estimated, Samples: []);
        var search = CreateSearch((_, _) => draws.NextDouble() < 0.06 ? 31 : 20);

        var confirmed = Enumerable.Range(0, Searches)
            .Count(_ => search.Confirm(estimate).Status == LeverStatus.Confirmed);

        Assert.InRange(confirmed, 1, 0.05 * Searches);
    }

    [Theory]
    [InlineData(0, 0, false)]
    [InlineData(20, 0.25, false)]
    [InlineData(30, 0.25, true)]
    public void A_fast_step_must_keep_enough_updates(int updates, double minUpdateShare, bool isUseful)
    {
        var result = CreateSearch((_, _) => 20, updates).Estimate(Lever with { MinUpdateShare = minUpdateShare })!;

        Assert.Equal(isUseful ? LeverStatus.Estimated : LeverStatus.Insufficient, result.Status);
    }

    [Fact]
    public void An_estimate_stays_unconfirmed_if_the_runs_end_early()
    {
        var search = CreateSearch((_, _) => 20, replications: BaselineRuns + 62);

        Assert.Equal(LeverStatus.Estimated, search.Confirm(search.Estimate(Lever)!).Status);
    }

    [Theory]
    [InlineData(29.9, true)]
    [InlineData(30.1, false)]
    public void A_lever_with_one_step_needs_no_margin(double seconds, bool isSufficient)
    {
        var result = CreateSearch((_, _) => seconds).Estimate(Lever with { Steps = [Lever.Steps[0]] })!;

        Assert.Equal(isSufficient ? LeverStatus.Estimated : LeverStatus.Insufficient, result.Status);
    }

    [Theory]
    [InlineData(20, true, true)]
    [InlineData(29.9, true, false)]
    [InlineData(30.1, false, false)]
    public void A_step_in_time_without_room_is_estimated_but_not_advised(double seconds, bool isInTime, bool isAdvised)
    {
        var result = CreateSearch((_, _) => seconds).EstimateWithCloseCall(Lever)!;

        Assert.Equal((isInTime, isAdvised), (result.Status == LeverStatus.Estimated, result.IsAdvisable));
    }

    private static PlanSample CreateRun(int replication, double seconds, int updates) =>
        new([seconds], EpisodesPerSecond: 1, Accuracy: double.NaN) { Replication = replication, Updates = updates };

    /// <summary>Creates a search whose baseline takes 90 s and has 100 updates.</summary>
    /// <param name="getSeconds">Returns the delay for a step and a replication.</param>
    private LeverSearch CreateSearch(Func<int, int, double> getSeconds, int updates = 100, int replications = 1000)
    {
        PlanSample[] baseline = [.. Enumerable.Range(0, BaselineRuns).Select(i => CreateRun(i, 90, updates: 100))];
        return new LeverSearch([PlanTarget.Parse("delay p95 <= 30 s", timeUnitSeconds: 1)!], baseline, Run);

        IEnumerable<PlanSample> Run(PlanVariation variation, int first)
        {
            var step = int.Parse(variation.Name, CultureInfo.InvariantCulture);
            for (var replication = first; replication < replications; replication++)
            {
                _executed.Add((step, replication));
                yield return CreateRun(replication, getSeconds(step, replication), updates);
            }
        }
    }
}
