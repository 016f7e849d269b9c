using TwoLayerChainSim.Answers;
using TwoLayerChainSim.Answers.Findings;
using TwoLayerChainSim.Answers.Findings.Failures;
using TwoLayerChainSim.Answers.Page;
using TwoLayerChainSim.Answers.Sections;
using TwoLayerChainSim.Commands.Compare.Answer;
using TwoLayerChainSim.Commands.Compare.Answer.Figures;
using TwoLayerChainSim.Commands.Pipeline;
using TwoLayerChainSim.Commands.Run.Answer;
using TwoLayerChainSim.Model.Schemes.Chains.Loads;
using TwoLayerChainSim.Scenarios.Settings;
using TwoLayerChainSim.Studies.Results;
using TwoLayerChainSim.Studies.Running;

namespace TwoLayerChainSim.Commands.Run;

/// <summary>The command <c>run</c>: the replications of one scheme, episode by episode.</summary>
internal sealed class RunExperiment(ResolvedScenario scenario) : Experiment(scenario)
{
    private volatile byte[]? _model;

    /// <summary>True to write the final model of replication 0.</summary>
    public bool SavesModel { get; init; }

    public override string Topic => "One design";

    public override IReadOnlyList<PlannedRun> Runs { get; } = Study.FromScenario(scenario).PlanRuns();

    public override Legend Legend => field ??= Scenario.Settings.Compare.Variants.IsEmpty
        ? new([]) { SoleDesign = DesignNames.Identify(Scenario) }
        : Legend.OfLastVariant(Scenario);

    public override bool ExpectsVerdicts => true;

    public override bool WantsDevices => Scenario.Settings.DeviceTable != DeviceTable.Never;

    public override bool Run(StudyRunner runner, Preparation prepared)
    {
        runner.RecordsLoads = true;
        runner.RecordsLedger = true;
        if (!SavesModel || runner.Part.Count > 1)
        {
            return base.Run(runner, prepared);
        }

        var first = prepared.Runs[0];
        prepared.Factories[first.Scenario].OnFinished = KeepModel;
        if (runner.Folder.Holds(first.Key))
        {
            // The journal of a resumed or collected study has no models.
            runner.Simulate(Scenario, [first]);
        }

        var isComplete = base.Run(runner, prepared);
        if (_model is { } model)
        {
            runner.Folder.Write(SavedModel.FileName, model);
        }

        return isComplete;
    }

    public override StudyAnalysis Analyse(StudyResults results)
    {
        var schemeMetrics = SchemeCatalog.Find(Scenario.Settings.Scheme).Metrics?.Shown ?? [];
        var means = new RunMeans(
        [
            .. Metrics.Shown, .. Metrics.ShownOfIncentives, .. schemeMetrics, .. Metrics.SetUp, .. LoadMetrics.All,
            FaultTimeline.Lost,
        ]);

        var loads = DeploymentLoads.Create(Scenario, NetworkLoads.Average(results.Results.Select(run => run.Loads)));
        ReportContent Build(MetricTable table, IReadOnlyList<SummaryRow> summary)
        {
            var points = results.Observe(results.Runs, Legend);
            var point = points.FirstOrDefault();
            var own = new DeploymentAnswer(points, results.Results, table, Legend);
            var probed = Scenario.Settings.World.Privacy.Probe ? new PointResult(results.Runs, [.. table.Rows]) : null;
            ReportContent BuildUsual() => point is null
                ? own.Build(designs: null)
                : new RunAnswer(table, point, results.Results, means, Legend).Build(own.Build, loads);
            var opening = ReportContent.TryBuild(
                "the verdict", () => LeakageAnswer.Lead(BuildUsual(), probed, summary, table.Score, Legend));
            var curves = ComparisonReport.BuildCurves(table, summary, Legend, ComparisonFigures.GetLabels(table.Score));

            // More episodes do not fix a model that each episode ruins.
            var unsettled = point?.FindCause() == FailureCause.HugeUpdate
                ? null
                : UnsettledTraining.Find(new LearningCurves(results.Runs, summary, table.Score).Read(results.Runs));
            var asked = ReportContent.TryBuild(
                "the figures of the chosen metrics", () => DrawAsked(results, table));
            opening = opening with
            {
                Answer = opening.Answer with { FigureId = asked.Answer.FigureId ?? opening.Answer.FigureId },
            };
            return ReportContent.Join(opening, curves, own.Devices.BuildSections(opening.Answer), asked)
                .With(UnsettledText.List(unsettled, run => Legend.Label(run.Scheme)))
                .With(StudyFinding.FromSetting("saved-model", DescribeModel(table, point)));
        }

        return new StudyAnalysis(Build)
        {
            Means = means,
            Loads = loads,
            HasPlayer = true,
            BuildTables = _ => BuildTables(means, results.Ledgers),
        };
    }

    /// <summary>Draws the metrics of <c>--metric</c>, and names the first figure. The score always has one.</summary>
    private ReportContent DrawAsked(StudyResults results, MetricTable table)
    {
        Metric[] metrics = [.. AskedMetrics.List(Scenario).Except([table.Score.Metric])];
        if (metrics.Length == 0)
        {
            return ReportContent.Empty;
        }

        // The summary of a report has only the last episode of most metrics.
        var rows = results.Folder.Rows(seen: (_, _) => { });
        var byMetric = rows.Where(row => row.Measurement.Metric == Metrics.Completed
            || metrics.Contains(row.Measurement.Metric)).GroupBy(row => row.Measurement.Metric);
        var drawn = byMetric.SelectMany(series => series.Key.IsAdditive ? TaskMetrics.SumByEpisode(series) : series);
        var summary = Summary.Compute(new MetricTable(table.SweptKeys, drawn));
        var point = new PointResult(results.Runs, [.. table.Rows]);
        Figure[] figures = [.. metrics.SelectMany(metric => new AskedFigures(metric, Legend).Draw(point, summary))];
        return new(figures, StudyAnswer.None with { FigureId = figures.FirstOrDefault()?.Id });
    }

    private OutcomeTables BuildTables(RunMeans means, LedgerVerdicts ledgers)
    {
        var settings = Scenario.Settings;
        var tables =
            OutcomeTables.BuildEpisodeTables(settings.Scheme, means, hasIncentive: settings.Incentive != "none");
        if (settings.Replications == 1)
        {
            tables = tables.Append(exact: ledgers.Table, rounded: ledgers.Failed);
        }

        var setUp = OutcomeTables.BuildRunTable("setup", "Once, before the first episode", Metrics.SetUp, means);

        // Without shared nodes, transaction_latency can only be that of the episodes, which their table has.
        var ofLoad = settings.World.Load.Tasks > 0 ? means : new RunMeans([]);
        var load =
            OutcomeTables.BuildRunTable("load", "Sites that tasks share, after a warm-up", LoadMetrics.All, ofLoad);
        return tables
            .Append(exact: setUp, rounded: setUp)
            .Append(exact: load, rounded: OutcomeTables.WithBottleneck(load, ofLoad));
    }

    private void KeepModel(SchemeRun run)
    {
        if (run.World.Streams.Replication == 0)
        {
            _model = SavedModel.Encode(run);
        }
    }

    private string DescribeModel(MetricTable table, ObservedPoint? point)
    {
        if (_model is null)
        {
            return string.Empty;
        }

        var score = table.GetRows(table.Score.Metric)
            .LastOrDefault(row => row is { Run.Replication: 0, Measurement.Task: "0" })?.Measurement.Value;
        var quality = score is null ? "" : $", with {table.Score.WithArticle} of {score:0.000}";
        var privacy = point is { LacksAskedNoise: true } ? " It was trained without noise, and is not private." : "";
        return $"{SavedModel.FileName} has the final model of replication 0{quality}.{privacy}";
    }
}
