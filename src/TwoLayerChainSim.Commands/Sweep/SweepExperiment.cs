using TwoLayerChainSim.Answers;
using TwoLayerChainSim.Answers.Findings;
using TwoLayerChainSim.Answers.Findings.Caveats;
using TwoLayerChainSim.Answers.Page;
using TwoLayerChainSim.Answers.Sections;
using TwoLayerChainSim.Answers.Verdicts;
using TwoLayerChainSim.Commands.Pipeline;
using TwoLayerChainSim.Commands.Sweep.Answer;
using TwoLayerChainSim.Scenarios.Options;
using TwoLayerChainSim.Studies.Results;
using TwoLayerChainSim.Studies.Running;

namespace TwoLayerChainSim.Commands.Sweep;

/// <summary>The command <c>sweep</c>: the scenario at every combination of the axes' values.</summary>
internal sealed class SweepExperiment(SweepStudy study) : Experiment(study.Scenario)
{
    public override string Topic => study.IsComparison ? "A comparison of designs" : "A sweep";

    public override IReadOnlyList<PlannedRun> Runs => study.Runs;

    private ValidatorTradeOff? Validators { get; } = ValidatorTradeOff.Find(study);

    private Metric[] OpeningMetrics
    {
        get
        {
            Metric[] ofValidators = Validators is null ? [] : [Metrics.Delay, Metrics.BytesBetweenSites];
            var ofIncentives = IncentiveAxes.ListOpening([.. study.Axes.Select(axis => axis.Key)]);
            return Scenario.Settings.Sweep.Metrics.IsEmpty ? [.. ofIncentives, .. ofValidators] : [];
        }
    }

    public override StudyAnalysis Analyse(StudyResults results) => new((table, rows) =>
        BuildContent(results, table, new LearningCurves(results.Runs, rows, table.Score)))
    {
        // The tables for programs keep the units of the result files, and only the metrics that were named.
        BuildTables = content => content.Tables.With(OutcomeTables.FromFigures(content.Figures) with
        {
            Exact = OutcomeTables.FromFigures([.. ListNamedFigures(content)]).Exact,
        }),
    };

    /// <summary>Lists the figures of the named or the default metrics. The latter begin with the delay.</summary>
    private IEnumerable<Figure> ListNamedFigures(ReportContent content)
    {
        var unnamed = OpeningMetrics.Append(Metrics.TotalEnergy).Except(study.DrawnMetrics)
            .Select(metric => CurveChart.ToSlug(metric.Name));
        return content.Figures.Select(figure => figure.InStoredUnits ?? figure)
            .Where(figure => !unnamed.Any(name => figure.Id.StartsWith(name, StringComparison.Ordinal)))
            .OrderBy(figure => OpeningMetrics.Length > 0 && figure.Y.Column != Metrics.Delay.Name);
    }

    private ReportContent BuildContent(StudyResults results, MetricTable all, LearningCurves curves)
    {
        var swept = new SweptGrid(Runs, study.Axes.Select(axis => axis.Key), Legend);
        var bySuffix = results.Runs.ToLookup(run => run.ControlSuffix);
        var blockchains = results.Ledgers.Rows.Select(row => row.Run.Scheme).ToHashSet();
        ResultGrid Fill(string suffix) => swept.Fill(bySuffix[suffix], all, blockchains);

        PlannedRun[] runs = [.. Runs.Where(run => !run.IsAside)];
        var own = runs.Select(run => run.Key).ToHashSet();
        var table = new MetricTable(all.SweptKeys, all.Rows.Where(row => own.Contains(row.Run))) { Score = all.Score };
        var (axes, labels) = (swept.Keys, swept.Labels);
        var grid = Fill(suffix: string.Empty);
        var variesAttack = study.Axes.SelectMany(axis => axis.Keys)
            .Any(key => Flag.GetKey(key).StartsWith("attacks.", StringComparison.Ordinal));
        var comparesDesigns = axes is [DesignNames.Key] || (study.IsComparison && OpeningMetrics.Length == 0);
        var asksForAttack = variesAttack || (comparesDesigns && Scenario.Settings.World.Attacks.MaliciousFraction > 0);
        var targets = new TargetAnswer(grid, table.Score);
        var report = new SweepReport(swept, grid, table, curves)
        {
            Targets = targets,
            Validators = Validators,
            Asked = Scenario.Settings.Sweep.Metrics.IsEmpty ? [] : [.. study.DrawnMetrics],
            OpensWithScore = asksForAttack && Scenario.Settings.Sweep.Metrics.IsEmpty,
        };
        var designs = Runs.Select(run => run.Scenario).Distinct().Select(DesignNames.Identify).Distinct().ToArray();
        var design = designs is [var only] && !axes.Contains(DesignNames.Key) ? $"Design: {Legend.Label(only)}." : "";
        var metrics = Scenario.Settings.Sweep.Metrics.IsEmpty
            ? OpeningMetrics.Union(study.DrawnMetrics).ToImmutableArray()
                .Replace(LearningScore.Plain.Metric, table.Score.Metric)
            : study.DrawnMetrics;
        var asksForBudgets = axes.Contains(Flag.Budget.Key) && Scenario.Settings.Sweep.Metrics.IsEmpty;
        var content = !asksForBudgets && LoadGrid.Find(study, swept, grid, table) is { } loads
            ? new LoadGridAnswer(loads, labels, results.Observe(runs, Legend), targets).Build()
            : report.Build(metrics, AskedMetrics.GetReported);
        if (asksForBudgets)
        {
            var observed = results.Observe(runs, Legend);
            content = new BudgetAnswer(swept, grid, table.Score.Metric, observed, targets).Extend(content);
        }

        var differences = ReportContent.TryBuild(
            "the differences from the rivals",
            new VariantDifferences(grid, Legend, metrics.Select(AskedMetrics.GetReported)).Build);
        return ReportContent.Join(content with { Answer = targets.OpenWithTable(content.Answer) }, differences)
            .With(TargetAnswer.CheckTraining(Scenario, runs))
            .With(PublicNetworkText.List(grid, Fill(PublicNetwork.Suffix).Points))
            .With(ThresholdCaveats.List(runs, table, axes))
            .With(StudyFinding.From("design", Importance.Setup, design))
            .With(PaymentCaveats.CheckBudgets(runs, table, axes));
    }
}
