using TwoLayerChainSim.Experiments.Measurements;
using TwoLayerChainSim.Experiments.Reports;
using TwoLayerChainSim.Experiments.Studies;
using TwoLayerChainSim.Model.Schemes;

namespace TwoLayerChainSim.Experiments;

/// <summary>The attack suite of the command <c>stress</c>, which executes only the runs that it needs.</summary>
/// <remarks>Each round of the search executes, in parallel, the next runs of every open series.</remarks>
internal sealed class SuiteExperiment(SuitePlan suite) : Experiment(suite.Scenario)
{
    /// <summary>The metrics that explain an outcome. All metrics would fill hundreds of megabytes.</summary>
    private static readonly HashSet<string> StoredMetrics =
    [
        "accuracy", "backdoor_success", "delay", "updates_aggregated", "honest_used", "malicious_kept_out", "lost",
        "captured",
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
        var doneWork = 0.0;
        while (PlanRounds(search, open) is [_, ..] planned)
        {
            // A search reads only stored results, which never change, so one that has ended is not replayed.
            open = planned.Select(one => one.Series);
            var rounds = planned.Select(one => one.Round);
            PlannedRun[] runs =
            [
                .. rounds.SelectMany(round => round.Runs)
                    .DistinctBy(run => run.Key)
                    .Where(run => !runner.Folder.Holds(run.Key)),
            ];
            var progress = new RoundProgress(runner.Progress, doneWork, rounds.Sum(round => round.LaterWork));
            runner.Run(Scenario, runs, IsStored, progress);
            doneWork += runs.Sum(run => run.Work);
        }

        return true;
    }

    public override StudyAnalysis Analyse(StudyResults results)
    {
        var search = suite.CreateSearch(results.Folder.Find);
        var points = suite.Series.GroupBy(series => series.Case).Select(search.Conclude);
        var report = new SuiteReport(suite, [.. points], Legend);
        return new StudyAnalysis((_, _) => report.Build())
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
        ISuiteSearch search, IEnumerable<AttackSeries> series) =>
        [.. series.Select(one => (Series: one, Round: search.PlanRound(one))).Where(one => !one.Round.Runs.IsEmpty)];

    private static bool IsStored(Metric metric) =>
        StoredMetrics.Contains(metric.Name) || ProgramMetrics.Find(metric.Name) is not null;

    /// <summary>Converts the progress of one round to the progress of the whole search.</summary>
    internal sealed class RoundProgress(IProgress<ExperimentProgress> whole, double earlierWork, double laterWork)
        : IProgress<ExperimentProgress>
    {
        public void Report(ExperimentProgress value) =>
            whole.Report(value with { Done = earlierWork + value.Done, Total = earlierWork + value.Total + laterWork });
    }
}
