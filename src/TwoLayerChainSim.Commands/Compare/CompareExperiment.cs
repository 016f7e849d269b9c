using TwoLayerChainSim.Answers.Findings;
using TwoLayerChainSim.Answers.Page;
using TwoLayerChainSim.Commands.Compare.Answer;
using TwoLayerChainSim.Commands.Compare.Answer.Figures;
using TwoLayerChainSim.Commands.Compare.Decisions;
using TwoLayerChainSim.Commands.Compare.Studies;
using TwoLayerChainSim.Commands.Pipeline;
using TwoLayerChainSim.Studies.Running;

namespace TwoLayerChainSim.Commands.Compare;

/// <summary>The command <c>compare</c>: accuracy and delay of several designs or incentives.</summary>
internal sealed class CompareExperiment(Comparison comparison) : Experiment(comparison.Scenario)
{
    public override string Topic => "A comparison of designs";

    public override IReadOnlyList<PlannedRun> Runs => comparison.Runs;

    public override bool ExpectsVerdicts => true;

    /// <summary>True to put the figures of <see cref="ComparisonCharts.DrawDeployment"/> first.</summary>
    public bool DrawsDeployment { get; init; }

    /// <summary>True if options have replaced the verdict of Fig. 5b by that of the trained deployment.</summary>
    public bool HasLostPaperVerdict { get; init; }

    /// <summary>The own deployment comes first, then the curves, then the replications of the verdict.</summary>
    public override IEnumerable<PlannedRun[]> ListFirstBatches(IReadOnlyList<PlannedRun> runs)
    {
        var own = comparison.Studies
            .Where(study => study.Kind is StudyKind.Accuracy or StudyKind.Deployment)
            .SelectMany(study => study.Runs, (_, run) => run.Key).ToHashSet();
        return runs.GroupBy(run => (IsRepeat: run.Key.Replication > 0, IsOther: !own.Contains(run.Key)))
            .OrderBy(batch => batch.Key).SkipLast(1).Select(batch => batch.ToArray());
    }

    public override Preparation Prepare(StudyRunner runner)
    {
        comparison = CheatingStudies.DropUnshown(comparison, run => runner.Introduce(run.Scenario).Settings);
        if (Runs.Any(run => run.ReportsScores && runner.Introduce(run.Scenario).Settings.HasOwnRules))
        {
            comparison = comparison.KeepTraining();
        }

        return base.Prepare(runner);
    }

    public override StudyAnalysis Analyse(StudyResults results)
    {
        var timed = comparison.Studies.Where(study => study.Kind == comparison.VerdictKind && !Scenario.Trains)
            .SelectMany(study => study.Runs, (_, run) => run.Key)
            .ToHashSet();
        bool IsDescribed(PlannedRun run) => !run.IsAside && (timed.Count == 0 || timed.Contains(run.Key));
        var points = results.Observe(results.Runs.Where(IsDescribed), Legend);
        return new StudyAnalysis((table, summary) => BuildContent(results, points, table, summary))
        {
            HasPlayer = true,
            IsDescribed = IsDescribed,
        };
    }

    protected override IEnumerable<PlannedRun[]> ListDecidingRuns() =>
        comparison.ListDecidingRuns().Select(stage => stage.ToArray());

    private ReportContent BuildContent(
        StudyResults results, ImmutableArray<ObservedPoint> points, MetricTable table,
        IReadOnlyList<SummaryRow> summary)
    {
        var studies = comparison.Studies.Select(study => new StudyResult(study, results.Runs, table, summary, Legend));
        var result = new ComparisonResult(comparison, [.. studies], results.Ledgers.Rows, Legend)
        {
            Observe = results.Observe,
        };
        var tolerance = new ToleranceAnswer(table, Runs, result.Settings.MaliciousValidators).Describe();
        var delays = new DelayAnalysis(results.Runs, results.Folder, Legend, results.Threads);

        // The content for the other score gives only tables, so it needs no simulation for its sentences.
        var content = new ComparisonReport(result, rankings => results.CanReplay ? delays.Explain(rankings) : [])
            .Build(new DeploymentAnswer(points, results.Results, table, Legend), tolerance)
            .With(UnusedMechanisms.ListWarnings(Scenario, points, [.. result.ObserveStudies()]))
            .With(HasLostPaperVerdict ? [PaperVerdict.Replaced] : []);
        if (!DrawsDeployment)
        {
            return content;
        }

        var charts = new ComparisonCharts(result, new OptionalSections()).DrawDeployment();
        return content with { Figures = [.. charts.UnionBy(content.Figures, figure => figure.Id)] };
    }
}
