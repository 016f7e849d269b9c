using TwoLayerChainSim.Experiments.Commands.Compare.Studies;
using TwoLayerChainSim.Experiments.Measurements;
using TwoLayerChainSim.Experiments.Reports;
using TwoLayerChainSim.Experiments.Reports.Figures;
using TwoLayerChainSim.Experiments.Scenario;
using TwoLayerChainSim.Experiments.Studies;
using TwoLayerChainSim.Model.Learning.Quality;
using TwoLayerChainSim.Model.Schemes;

namespace TwoLayerChainSim.Experiments.Commands.Compare.Decisions;

/// <summary>The result of one <see cref="NamedStudy"/>, which the text and the figures of a comparison read.</summary>
internal sealed class StudyResult
{
    /// <param name="prepared">The runs of all studies, with the facts that their programs reported.</param>
    public StudyResult(
        NamedStudy study, IEnumerable<PlannedRun> prepared, MetricTable table, IReadOnlyList<SummaryRow> summary,
        Legend legend)
    {
        string Locate(Func<string, string> getValue) => string.Join(',', table.SweptKeys.Select(getValue));
        var keys = study.Runs.Select(run => run.Key).ToHashSet();
        var places = keys.Select(run => (run.Scheme, Locate(run.GetSweptValue))).ToHashSet();
        Study = study;
        Runs = [.. prepared.Where(run => keys.Contains(run.Key))];
        Table = new MetricTable(table.SweptKeys, table.Rows.Where(row => keys.Contains(row.Run)))
        {
            Score = table.Score,
        };
        Summary = [.. summary.Where(row => places.Contains((row.Scheme, Locate(row.GetSweptValue))))];

        var rows = Table.Rows.ToLookup(row => row.Run);
        Points =
        [
            .. Runs.OrderBy(run => legend.Rank(run.Key.Scheme))
                .GroupBy(run => Locate(run.Key.GetSweptValue))
                .Select(point => new PointResult(point, [.. point.SelectMany(run => rows[run.Key])]))
                .Where(point => point.Designs.Length > 0)
                .OrderBy(point => point.Settings.World.DeviceCount),
        ];
    }

    public NamedStudy Study { get; }

    /// <summary>The metric of a built-in study, in which the judging score takes the place of accuracy.</summary>
    public Metric Metric => Study.Metric == Metrics.Accuracy ? Table.Score.Metric : Study.Metric;

    public PlannedRun[] Runs { get; }

    /// <summary>The study's rows of metrics.csv.</summary>
    public MetricTable Table { get; }

    /// <summary>The study's rows of summary.csv.</summary>
    public SummaryRow[] Summary { get; }

    public LearningCurves Curves => field ??= new(Runs, Summary, Table.Score);

    /// <summary>The values of the axis at which a run finished, the smallest deployment first.</summary>
    public PointResult[] Points { get; }
}

/// <summary>The results of several designs in one deployment.</summary>
internal sealed class PointResult
{
    private readonly MetricRow[] _rows;

    public PointResult(IEnumerable<PlannedRun> runs, MetricRow[] rows)
    {
        _rows = rows;
        Designs = [.. runs.IntersectBy(Measure(Metrics.Delay).Select(design => design.Id), run => run.Key.Scheme)];
    }

    /// <summary>One run of each design that has a result.</summary>
    public PlannedRun[] Designs { get; }

    /// <summary>The settings of the first design.</summary>
    public ScenarioSettings Settings => Designs[0].Scenario.Settings;

    /// <summary>The deployment of each design. Variants may have their own sizes.</summary>
    public IEnumerable<WorldOptions> Worlds => Designs.Select(run => run.Scenario.Settings.World);

    public string Size => SizeText.Describe([.. Designs.Select(run => run.Scenario)]);

    public string[] Baselines =>
        [.. Designs.Where(run => run.Scenario.Settings.IsBaseline).Select(run => run.Key.Scheme)];

    public bool Has(string design) => Designs.Any(run => run.Key.Scheme == design);

    public ResolvedScenario GetScenario(string design) => Designs.First(run => run.Key.Scheme == design).Scenario;

    public ScenarioSettings GetSettings(string design) => GetScenario(design).Settings;

    /// <summary>Returns the id of the built-in variant that a design amounts to, or else its scheme.</summary>
    public string Identify(string design) => DesignNames.Identify(GetScenario(design));

    /// <summary>Returns the only one of several attacked designs that has an update check; otherwise null.</summary>
    public string? FindOnlyChecked()
    {
        var hasCheck = Designs.Where(run => !SchemeCatalog.Find(run.Scenario.Settings.Scheme).IgnoresAttacks)
            .ToLookup(run => run.Scenario.Settings.Check != QualityCheck.None, run => run.Key.Scheme);
        return hasCheck[true].Count() == 1 && hasCheck.Contains(false) ? hasCheck[true].First() : null;
    }

    public DesignResult[] Measure(Metric metric) => MetricRanking.Collect(_rows, metric);

    /// <summary>Returns a design's values in the replications; null if it did not measure the metric.</summary>
    public DesignResult? Find(string design, Metric metric) => Array.Find(Measure(metric), one => one.Id == design);

    public double? FindMean(string design, Metric metric) => Find(design, metric)?.Mean;

    /// <summary>Returns the energy of devices and sites; null for baselines, as pooled training counts none.</summary>
    public double? FindEnergy(string design) =>
        Baselines.Contains(design) ? null : FindMean(design, Metrics.TotalEnergy);

    /// <summary>Returns a design's mean over the replications in the last episode.</summary>
    public double MeasureLastEpisode(string design, Metric metric) => MetricRanking.Collect(
        _rows.Where(row => row.Run.Scheme == design && row.Measurement.Episode is not null), metric)[0].Mean;

    /// <param name="designs">The ids of the designs to rank; null for all.</param>
    public Ranking Rank(Metric metric, IEnumerable<string>? designs = null) => new(
        Measure(metric).Where(design => designs?.Contains(design.Id) ?? true), MetricRanking.GetScale(metric))
    {
        BoundModelError = metric == Metrics.Delay ? BoundTransferError : null,
    };

    public PointResult Only(IEnumerable<string> designs) =>
        new(designs.Select(id => Designs.First(run => run.Key.Scheme == id)), _rows);

    /// <summary>Adds the designs that only another result for the same deployment has.</summary>
    public PointResult Complete(PointResult other) =>
        new([.. Designs, .. other.Designs], [.. _rows, .. other._rows.Where(row => !Has(row.Run.Scheme))]);

    private double BoundTransferError(string design, string other)
    {
        var exchange = DelayStage.Exchange.Metric;
        return Has(design) && Has(other) && TransferError.Applies(GetSettings(design), GetSettings(other))
            ? TransferError.Bound(FindMean(design, exchange), FindMean(other, exchange))
            : 0;
    }
}
