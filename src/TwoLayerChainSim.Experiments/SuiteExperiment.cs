using TwoLayerChainSim.Experiments.Measurements;
using TwoLayerChainSim.Experiments.Reports;
using TwoLayerChainSim.Experiments.Scenario;
using TwoLayerChainSim.Experiments.Studies;
using TwoLayerChainSim.Model.Schemes;

namespace TwoLayerChainSim.Experiments;

/// <summary>The attack suite of the command <c>stress</c>, which executes only the runs that it needs.</summary>
/// <remarks>Each round of the search executes, in parallel, the next run of every series that has not ended.</remarks>
internal sealed class SuiteExperiment : Experiment
{
    /// <summary>The metrics that explain an outcome. All metrics would fill hundreds of megabytes.</summary>
    private static readonly HashSet<string> StoredMetrics =
    [
        "accuracy", "backdoor_success", "delay", "updates_aggregated", "honest_used", "malicious_kept_out", "lost",
        "captured",
    ];

    private readonly SuitePlan _suite;

    public SuiteExperiment(ResolvedScenario scenario)
        : base(scenario)
    {
        _suite = new SuitePlan(scenario);
        Runs = SuitePlan.ListRuns(_suite.Series);
    }

    public override IReadOnlyList<PlannedRun> Runs { get; }

    public override bool IsSearch => true;

    public override ResultTable DryRunTable => ListWork(Runs, titlePrefix: "At most ");

    public override bool Run(StudyRunner runner, Preparation prepared)
    {
        var search = new BreakingSearch(_suite.Settings, runner.Folder.Find);
        var ownSeries = _suite.SelectPart(runner.Part);
        var doneWork = 0.0;
        while (ownSeries.Select(search.Evaluate).Where(state => state.NextRun is not null).ToArray() is [_, ..] open)
        {
            PlannedRun[] round = [.. open.Select(series => series.NextRun!).DistinctBy(run => run.Key)];
            var progress = new RoundProgress(runner.Progress, doneWork, laterWork: open.Sum(EstimateLaterWork));
            runner.Run(Scenario, round, IsStored, progress);
            doneWork += round.Sum(run => run.Work);
        }

        return true;
    }

    public override StudyAnalysis Analyse(StudyResults results)
    {
        var search = new BreakingSearch(_suite.Settings, results.Folder.Find);
        var report = new SuiteReport(_suite, BreakingPoint.Collect([.. _suite.Series.Select(search.Evaluate)]), Legend);
        return new StudyAnalysis((_, _) => report.Build())
        {
            CoversBackdoors = true,
            BuildTables = content => content.Tables,
        };
    }

    private static bool IsStored(Metric metric) =>
        StoredMetrics.Contains(metric.Name) || ProgramMetrics.Find(metric.Name) is not null;

    /// <summary>A series ends when its design breaks, so half of its remaining steps are assumed to run.</summary>
    private static double EstimateLaterWork(SeriesResult state) =>
        state.Series.Steps.Where(step => step.Percent > state.Percent).Sum(step => step.Run.Work) / 2;

    /// <summary>Converts the progress of one round to the progress of the whole search.</summary>
    private sealed class RoundProgress(IProgress<ExperimentProgress> whole, double earlierWork, double laterWork)
        : IProgress<ExperimentProgress>
    {
        public void Report(ExperimentProgress value) =>
            whole.Report(value with { Done = earlierWork + value.Done, Total = earlierWork + value.Total + laterWork });
    }
}
