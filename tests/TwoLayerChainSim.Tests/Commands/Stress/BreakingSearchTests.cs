using TwoLayerChainSim.Answers.Figures.Data;
using TwoLayerChainSim.Answers.Findings.Caveats;
using TwoLayerChainSim.Answers.Page;
using TwoLayerChainSim.Commands.Stress;
using TwoLayerChainSim.Commands.Stress.Answer;
using TwoLayerChainSim.Commands.Stress.Suite;
using TwoLayerChainSim.Model.Schemes;
using TwoLayerChainSim.Model.Schemes.Chains;
using TwoLayerChainSim.Scenarios.Settings;
using TwoLayerChainSim.Studies.Measurements;
using TwoLayerChainSim.Studies.Statistics;
using TwoLayerChainSim.Studies.Storage;

namespace TwoLayerChainSim.Tests.Commands.Stress;

/// <summary>The search and its report on invented runs, at 20, 40 and 60 % attackers.</summary>
public class BreakingSearchTests
{
    private const int Episodes = 10;

    private static readonly SuitePlan Suite =
        new(SuitePlanTests.ReadSuite("stress.replications=2", "compare.variants={}"));

    private readonly Dictionary<RunKey, ReplicationResult> _results = [];

    [Theory]
    [InlineData("accuracy", 0.74, 5, 1, "Inaccurate")]
    [InlineData("accuracy", 0.75, 5, 5, "Holds")] // Exactly at the threshold.
    [InlineData("accuracy", 0.1, 4, 1, "Holds")] // Before the last 5 episodes.
    [InlineData("backdoor_success", 0.21, 7, 1, "Backdoored")]
    [InlineData("backdoor_success", 0.2, 7, 1, "Holds")]
    [InlineData("updates_aggregated", 0, 0, 2, "Stalled")]
    [InlineData("updates_aggregated", 0, 0, 1, "Holds")]
    [InlineData("delay", 3.1, 0, 10, "Stalled")]
    [InlineData("delay", 3, 0, 10, "Holds")]
    public void Each_threshold_gives_its_outcome_and_can_be_raised(
        string metric, double value, int firstEpisode, int episodes, string expected)
    {
        var key = Suite.Series[0].Baseline.Key;
        var baseline = RunHealth.Measure(CreateRun(key));
        var attacked = RunHealth.Measure(CreateRun(key, metric, value, firstEpisode, episodes));
        var lenient =
            new StressSettings { MaxAccuracyLoss = 0.1, MaxBackdoorSuccess = 0.3, MaxUndecided = 0.2, MaxSlowdown = 4 };

        Assert.Equal(expected, attacked.Classify(baseline, new StressSettings()).ToString());
        Assert.Equal(AttackOutcome.Holds, attacked.Classify(baseline, lenient));
    }

    [Fact]
    public void A_captured_or_diverged_ledger_outweighs_lost_accuracy()
    {
        var key = Suite.Series[0].Baseline.Key;
        var inaccurate = CreateRun(key, "accuracy", 0.1);
        ReplicationResult[] runs =
        [
            inaccurate with { Captured = 1 },
            inaccurate with { Ledgers = [new ChainVerdict("gmuc", Blocks: 3, VerdictKind.Diverged)] },
        ];

        Assert.All(runs, run => Assert.Equal(
            AttackOutcome.Unsafe, RunHealth.Measure(run).Classify(RunHealth.Measure(CreateRun(key)), Suite.Settings)));
    }

    [Fact]
    public void The_search_stops_at_the_first_break()
    {
        var result = Search(Suite.Series[0], BreakAt(40));

        Assert.Equal((AttackOutcome.Inaccurate, 40, 20), (result.Outcome, result.Percent, result.HeldPercent));
        Assert.Equal(["0", "20", "40"], _results.Keys.Select(key => key.GetSweptValue(SuitePlan.PercentColumn)));
    }

    [Fact]
    public void A_failed_run_does_not_count_as_holding()
    {
        var report = BuildReport(
            key => ReplicationResult.Censored(key, new RunOutcome(RunStatus.Failed, "the program ended")));

        Assert.Equal("FLchain lacks a result, because runs failed.", report.Answer.Verdict);
    }

    [Fact]
    public void A_design_that_stalls_without_attackers_is_reported_as_such()
    {
        var report = BuildReport(key => CreateRun(key, "updates_aggregated", 0));

        Assert.Equal("FLchain fails even without attackers (stalled).", report.Answer.Verdict);
    }

    [Fact]
    public void A_design_that_does_not_learn_gets_a_warning()
    {
        var report = BuildReport(key => CreateRun(key, "accuracy", 0.1));

        Assert.Contains(
            report.Answer.Findings, finding => finding is Caveat { Kind: CaveatKind.NoLearning, IsWarning: true });
    }

    [Fact]
    public void A_break_in_few_runs_is_marked_as_uncertain()
    {
        var report = BuildReport(BreakAt(40));

        Assert.Equal(
            "FLchain breaks at 40 % attackers (Label flip: inaccurate), but that is uncertain.", report.Answer.Verdict);
        Assert.Contains(
            "flchain,iid,label-flip,40,inaccurate,20,2,2,inaccurate at 40; inaccurate at 40,",
            report.Tables.Exact[0].ToCsv(),
            StringComparison.Ordinal);
        Assert.Contains(">40 i?<", report.Figures[0].ToSvg(), StringComparison.Ordinal);
        Assert.Contains("{40 i?}", report.Figures[0].ToTex(), StringComparison.Ordinal);
    }

    /// <summary>Creates a healthy run in which one metric has another value in some episodes.</summary>
    internal static ReplicationResult CreateRun(
        RunKey key, string changedMetric = "", double value = 0, int firstEpisode = 0, int episodes = Episodes)
    {
        (Metric Metric, double Value)[] healthy =
            [(Metrics.Accuracy, 0.8), (Metrics.BackdoorSuccess, 0), (Metrics.Aggregated, 30), (Metrics.Delay, 1)];
        var measurements =
            from episode in Enumerable.Range(0, Episodes)
            from usual in healthy
            let isChanged = usual.Metric.Name == changedMetric
                && episode >= firstEpisode && episode < firstEpisode + episodes
            select new Measurement(usual.Metric, isChanged ? value : usual.Value, episode);
        return ReplicationResult.Finished(key, [.. measurements]);
    }

    /// <summary>Returns a simulation that is inaccurate at exactly one share of attackers.</summary>
    private static Func<RunKey, ReplicationResult> BreakAt(int percent) => key =>
        key.GetSweptValue(SuitePlan.PercentColumn) == $"{percent}" ? CreateRun(key, "accuracy", 0.5) : CreateRun(key);

    private SeriesResult Search(AttackSeries series, Func<RunKey, ReplicationResult> simulate)
    {
        var search = new BreakingSearch(Suite.Settings, _results.GetValueOrDefault);
        while (search.Evaluate(series).NextRun is { } run)
        {
            _results.Add(run.Key, simulate(run.Key));
        }

        return search.Evaluate(series);
    }

    private static ReportContent BuildReport(Func<RunKey, ReplicationResult> simulate)
    {
        var point = Suite.CreateSearch(simulate).Conclude(Suite.Series.Single());
        var decision = SuiteDecision.Create(Suite, [point], _ => DesignStatus.Worked);
        return new SuiteReport(Suite, decision, Legend.OfSchemes, LearningScore.Plain).Build();
    }
}
