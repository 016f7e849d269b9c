using System.Globalization;
using TwoLayerChainSim.Answers.Figures.Data;
using TwoLayerChainSim.Answers.Findings.Caveats;
using TwoLayerChainSim.Commands.Stress;
using TwoLayerChainSim.Commands.Stress.Answer;
using TwoLayerChainSim.Commands.Stress.Suite;
using TwoLayerChainSim.Engine;
using TwoLayerChainSim.Studies.Measurements;
using TwoLayerChainSim.Studies.Statistics;
using TwoLayerChainSim.Studies.Storage;

namespace TwoLayerChainSim.Tests.Commands.Stress;

/// <summary>The search of version 2 and its report on invented runs, at 10, 20, 40 and 60 % attackers.</summary>
public class ProbabilitySearchTests
{
    private static readonly SuitePlan Poisoning = CreatePlan("stress.attacks=[label-flip]");

    private readonly Dictionary<RunKey, ReplicationResult> _results = [];

    [Fact]
    public void Replications_go_to_the_two_shares_around_the_breaking_point()
    {
        var point = Search(Poisoning, (percent, _) => percent >= 40).Single();

        Assert.Equal((40, 20, false), (point.Result.Percent, point.HeldPercent, point.IsUncertain));
        Assert.Equal(["10: 0 of 1", "20: 0 of 8", "40: 8 of 8"], Describe(point));
        Assert.Equal(1 + 8 + 8 + 8, _results.Count); // The last eight are the baselines.
    }

    [Fact]
    public void One_unlucky_replication_does_not_lower_the_breaking_point()
    {
        var point = Search(Poisoning, (percent, replication) => percent >= 60 || replication == 0).Single();

        Assert.Equal((60, false), (point.Result.Percent, point.IsUncertain));
        Assert.Equal(["10: 1 of 12", "20: 1 of 12", "40: 1 of 12", "60: 8 of 8"], Describe(point));
    }

    [Fact]
    public void One_lucky_replication_does_not_raise_the_breaking_point()
    {
        var point = Search(Poisoning, (percent, replication) => percent >= 20 && replication > 0).Single();

        Assert.Equal((20, 10, false), (point.Result.Percent, point.HeldPercent, point.IsUncertain));
    }

    [Theory]
    [InlineData(6, 40)] // Exactly one half does not pass it.
    [InlineData(7, 20)]
    public void A_probability_near_one_half_uses_all_runs_and_is_marked(int brokenOfTwelve, int expected)
    {
        var points = Search(
            Poisoning,
            (percent, replication) => percent >= 40 || (percent == 20 && replication * 5 % 12 < brokenOfTwelve));

        var decision = SuiteDecision.Create(Poisoning, [.. points], _ => DesignStatus.Worked);
        var report = new SuiteReport(Poisoning, decision, Legend.OfSchemes, LearningScore.Plain).Build();

        Assert.Contains($"20: {brokenOfTwelve} of 12", Describe(points[0]));
        Assert.Equal(
            $"FLchain breaks at {expected} % attackers (Label flip: inaccurate), but that is uncertain.",
            report.Answer.Verdict);
        Assert.Contains($">{expected} i?<", report.Figures[0].ToSvg(), StringComparison.Ordinal);
        Assert.EndsWith("Raise stress.replications (12).", report.Answer.Caveats[0].Text, StringComparison.Ordinal);
    }

    [Fact]
    public void The_table_of_probabilities_has_exact_intervals()
    {
        var points = Search(Poisoning, (_, _) => true);
        var decision = SuiteDecision.Create(Poisoning, [.. points], _ => DesignStatus.Worked);

        var table = SuiteTables.BuildProbabilities(decision);

        // The lower end for 8 of 8 is the eighth root of 0.025.
        Assert.Contains("flchain,iid,label-flip,10,8,8,1,0.6305", table.ToCsv(), StringComparison.Ordinal);
    }

    [Fact]
    public void The_weakest_point_is_the_worse_of_both_questions_and_placement_has_its_own_number()
    {
        var suite = CreatePlan("stress.attacks=[label-flip, voters, voters-placed]", "stress.trials=8");
        var breaksAt = new Dictionary<string, int> { ["label-flip"] = 40, ["voters"] = 60, ["voters-placed"] = 20 };

        var points = Search(suite, key => Simulate(key, (percent, _) =>
            percent >= breaksAt[key.GetSweptValue(SuitePlan.AttackColumn)]));
        var decision = SuiteDecision.Create(suite, [.. points], _ => DesignStatus.Worked);
        var answer = new SuiteReport(suite, decision, Legend.OfSchemes, LearningScore.Plain).Build().Answer;

        Assert.EndsWith(" at 20 % attackers (Voters, placed: inaccurate).", answer.Verdict, StringComparison.Ordinal);
        Assert.Contains("FLchain,40,60 / 20,", answer.Table!.ToCsv(), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(100, true)]
    [InlineData(60, false)]
    public void A_chain_that_no_run_broke_gets_a_caveat(int breaksAt, bool hasCaveat)
    {
        var suite = CreatePlan("stress.attacks=[voters]", "stress.trials=8");

        var points = Search(suite, (percent, _) => percent >= breaksAt);

        var decision = SuiteDecision.Create(suite, [.. points], _ => DesignStatus.Worked);
        var answer = new SuiteReport(suite, decision, Legend.OfSchemes, LearningScore.Plain).Build().Answer;
        Assert.Equal(hasCaveat, answer.Caveats.Any(caveat => caveat.Kind == CaveatKind.UntouchedChains));
    }

    [Fact]
    public void A_failed_run_ends_the_search_without_a_breaking_point()
    {
        var failure = new RunOutcome(RunStatus.Failed, "the program ended");

        var point = Search(Poisoning, key => key.Replication == 3
            ? ReplicationResult.Censored(key, failure)
            : Simulate(key, (percent, _) => percent >= 40)).Single();

        Assert.Equal((AttackOutcome.Unknown, true), (point.Result.Outcome, point.IsUncertain));
    }

    [Theory]
    [InlineData("label-flip")]
    [InlineData("voters")]
    public void A_share_that_breaks_40_percent_of_runs_is_rarely_a_certain_breaking_point(string attack)
    {
        const int Searches = 100;
        var suite = CreatePlan($"stress.attacks=[{attack}]", "stress.trials=100", "stress.malicious-devices=[20]");
        var stream = new RandomStream(1);

        var certainAndWrong = Enumerable.Range(0, Searches).Count(_ =>
        {
            _results.Clear();
            var point = Search(suite, (_, _) => stream.NextDouble() < 0.4).Single();
            return point is { Result.IsBroken: true, IsUncertain: false };
        });

        Assert.InRange(certainAndWrong, 0, 1);
    }

    private static SuitePlan CreatePlan(params string[] settings) => new(SuitePlanTests.ReadSuite(
    [
        .. settings, "stress.suite=v2", "stress.replications=12", "compare.variants={}",
        "stress.malicious-devices=[10, 20, 40, 60]",
    ]));

    private static IEnumerable<string> Describe(BreakingPoint point) =>
        point.Samples.Select(sample => $"{sample.Percent}: {sample.Breaks.Successes} of {sample.Breaks.Trials}");

    /// <param name="breaks">Decides from the share of attackers and the replication whether a run breaks.</param>
    private static ReplicationResult Simulate(RunKey key, Func<int, int, bool> breaks)
    {
        var percent = int.Parse(key.GetSweptValue(SuitePlan.PercentColumn), CultureInfo.InvariantCulture);
        return percent > 0 && breaks(percent, key.Replication)
            ? BreakingSearchTests.CreateRun(key, "accuracy", 0.5)
            : BreakingSearchTests.CreateRun(key);
    }

    private BreakingPoint[] Search(SuitePlan suite, Func<int, int, bool> breaks) =>
        Search(suite, key => Simulate(key, breaks));

    private BreakingPoint[] Search(SuitePlan suite, Func<RunKey, ReplicationResult> simulate)
    {
        var search = suite.CreateSearch(_results.GetValueOrDefault);
        while (suite.Series.SelectMany(series => search.PlanRound(series).Runs).ToArray() is [_, ..] runs)
        {
            foreach (var run in runs.Where(run => !_results.ContainsKey(run.Key)))
            {
                _results.Add(run.Key, simulate(run.Key));
            }
        }

        return [.. suite.Series.Select(search.Conclude)];
    }
}
