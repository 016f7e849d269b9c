using TwoLayerChainSim.Commands.Pipeline;
using TwoLayerChainSim.Commands.Stress.Answer;
using TwoLayerChainSim.Studies.Running;
using TwoLayerChainSim.Studies.Tables;

namespace TwoLayerChainSim.Commands.Stress.Suite;

/// <summary>The attack suite of the command <c>stress</c>, which executes only the runs that it needs.</summary>
/// <remarks>Each round of the search executes, in parallel, the next runs of every open series.</remarks>
internal sealed class SuiteExperiment(SuitePlan suite) : Experiment(suite.Scenario)
{
    /// <summary>The metrics that explain an outcome. All metrics would fill hundreds of megabytes.</summary>
    private static readonly HashSet<string> StoredMetrics =
    [
        "accuracy", "backdoor_success", "delay", "updates_aggregated", "honest_used", "malicious_kept_out", "lost",
        "captured", "balanced_accuracy",
    ];

    public override bool ReportsFailures => true;

    public override IReadOnlyList<PlannedRun> Runs { get; } = SuitePlan.ListRuns(suite.Series);

    public override bool IsSearch => true;

    public override ResultTable DryRunTable
    {
        get
        {
            var bound = ListWork(Runs, titlePrefix: "At most ", suite.GetRunLimit);
            var series = suite.Series.DistinctBy(one => one.Steps[0].Run.Key);
            var rounds = PlanRounds(suite.CreateSearch(findResult: _ => null), series);
            var seconds = rounds.Sum(one => one.Round.LaterWork)
                + rounds.SelectMany(one => one.Round.Runs).DistinctBy(run => run.Key).Sum(run => run.Work);
            return Runs.Any(run => run.Size.IsTimeUnknown)
                ? bound
                : bound with { Title = FormattableString.Invariant($"{bound.Title}; typically {seconds:0} s") };
        }
    }

    public override bool Run(StudyRunner runner, Preparation prepared)
    {
        var search = suite.CreateSearch(runner.Folder.Find);
        var open = suite.SelectPart(runner.Part).DistinctBy(series => series.Steps[0].Run.Key);
        runner.RunSearch(Scenario, IsStored, planRound: _ =>
        {
            // A search reads only stored results, which never change, so one that has ended is not replayed.
            var planned = PlanRounds(search, open);
            open = planned.Select(one => one.Series);
            return new([.. planned.SelectMany(one => one.Round.Runs)], planned.Sum(one => one.Round.LaterWork));
        });
        return true;
    }

    public override StudyAnalysis Analyse(StudyResults results)
    {
        var search = suite.CreateSearch(results.Folder.Find);
        var points = suite.Series.Select(search.Conclude);
        var decision = SuiteDecision.Create(suite, [.. points], run => results.Statuses[run]);
        return new StudyAnalysis((table, _) => new SuiteReport(suite, decision, Legend, table.Score).Build())
        {
            CoversBackdoors = true,
            Controls = Scenario.Settings.Compare.Variants.Where(StressDefence.IsRemovedBy)
                .Select(variant => variant.Id)
                .ToHashSet(),
            BuildTables = content => content.Tables,
        };
    }

    /// <summary>Returns the next round of each series whose search has not ended.</summary>
    private static (AttackSeries Series, SearchRound Round)[] PlanRounds(
        ProbabilitySearch search, IEnumerable<AttackSeries> series) =>
        [.. series.Select(one => (Series: one, Round: search.PlanRound(one))).Where(one => !one.Round.Runs.IsEmpty)];

    private static bool IsStored(Metric metric) =>
        StoredMetrics.Contains(metric.Name) || ProgramMetrics.Find(metric.Name) is not null;
}
