using System.Collections.Concurrent;
using TwoLayerChainSim.Model.Learning.Quality;
using TwoLayerChainSim.Scenarios.Settings;
using TwoLayerChainSim.Studies.Grids;
using TwoLayerChainSim.Studies.Measurements;
using TwoLayerChainSim.Studies.Statistics;

namespace TwoLayerChainSim.Studies.Results;

/// <summary>The results of several designs in one deployment.</summary>
internal sealed class PointResult
{
    private readonly MetricRow[] _rows;
    private readonly Func<PlannedRun, string> _identify;
    private readonly Dictionary<string, string> _idsByPoint;
    private readonly Dictionary<string, PlannedRun> _designs;
    private readonly ConcurrentDictionary<string, DesignResult[]> _results = [];

    /// <param name="identify">Returns a run's id if the designs differ in more than their scheme or variant.</param>
    public PointResult(IEnumerable<PlannedRun> runs, MetricRow[] rows, Func<PlannedRun, string>? identify = null)
    {
        (_rows, _identify) = (rows, identify ?? (run => run.Design));
        _idsByPoint = runs.DistinctBy(run => run.Key.Point).ToDictionary(run => run.Key.Point, _identify);
        Designs = [.. runs.IntersectBy(Measure(Metrics.Delay).Select(design => design.Id), _identify)];
        _designs = Designs.ToDictionary(_identify);
    }

    /// <summary>One run of each design that has a result.</summary>
    public PlannedRun[] Designs { get; }

    /// <summary>The settings of the first design.</summary>
    public ScenarioSettings Settings => Designs[0].Scenario.Settings;

    /// <summary>The deployment of each design. Variants may have their own sizes.</summary>
    public IEnumerable<WorldOptions> Worlds => Designs.Select(run => run.Scenario.Settings.World);

    public string[] Baselines => [.. Designs.Where(run => run.Scenario.Settings.IsBaseline).Select(GetId)];

    public bool Has(string design) => _designs.ContainsKey(design);

    public string GetId(PlannedRun run) => _identify(run);

    public PlannedRun GetRun(string design) => _designs[design];

    public ResolvedScenario GetScenario(string design) => GetRun(design).Scenario;

    public ScenarioSettings GetSettings(string design) => GetScenario(design).Settings;

    /// <summary>Returns false for the <see cref="AccuracyControl"/> in time, traffic and energy.</summary>
    public bool Competes(string design, Metric metric) =>
        !MetricRanking.GetScale(metric).IsCost || !AccuracyControl.Is(GetRun(design));

    /// <summary>Returns the id of the built-in variant that a design amounts to, or else its scheme.</summary>
    public string Identify(string design) => DesignNames.Identify(GetScenario(design));

    /// <summary>Returns the only one of several attacked designs that has an update check; otherwise null.</summary>
    public string? FindOnlyChecked()
    {
        var hasCheck = Designs.Where(run => !SchemeCatalog.Find(run.Scenario.Settings.Scheme).IgnoresAttacks)
            .ToLookup(run => run.Scenario.Settings.Check != QualityCheck.None, GetId);
        return hasCheck[true].Count() == 1 && hasCheck.Contains(false) ? hasCheck[true].First() : null;
    }

    public DesignResult[] Measure(Metric metric) =>
        _results.GetOrAdd(metric.Name, _ => MetricRanking.Collect(SelectRows(metric), metric, GetId));

    /// <summary>Returns a design's values in the replications; null if it did not measure the metric.</summary>
    public DesignResult? Find(string design, Metric metric) => Array.Find(Measure(metric), one => one.Id == design);

    public double? FindMean(string design, Metric metric) => Find(design, metric)?.Mean;

    /// <remarks>Under overload, a time says only how long the queue was.</remarks>
    public bool IsOverloaded(string design) => FindMean(design, LoadMetrics.TransactionsOverloaded) > 0;

    /// <summary>Returns false for the storage of a design without a ledger.</summary>
    public bool CanHave(string design, Metric metric) =>
        !AskedMetrics.NeedsLedger(metric) || FindMean(design, Metrics.LedgerBytes) > 0;

    /// <summary>Returns the energy of devices and sites; null for baselines, as pooled training counts none.</summary>
    public double? FindEnergy(string design) =>
        Baselines.Contains(design) ? null : FindMean(design, Metrics.TotalEnergy);

    /// <summary>Returns an amount of all tasks in the last episode, as the mean over the replications.</summary>
    public double MeasureLastEpisode(string design, Metric amount) => CollectLastEpisode(design, amount).Mean;

    /// <summary>Returns an amount of all tasks in the last episode of each replication.</summary>
    public DesignResult CollectLastEpisode(string design, Metric amount) => MetricRanking.Collect(
        TaskMetrics.SumByEpisode(SelectRows(amount).Where(row => GetId(row.Run) == design)), amount)[0];

    /// <summary>Returns the time in which a design's concurrent tasks finish one episode each, on average.</summary>
    /// <remarks>It is the harmonic mean of their delays, because a fast task finishes more episodes.</remarks>
    public double? MeasureCommonEpisode(string design) => SelectRows(Metrics.Delay)
        .Where(row => GetId(row.Run) == design)
        .GroupBy(row => row.Run, row => row.Measurement)
        .Average(run => 1 / run.GroupBy(delay => delay.Task)
            .Average(task => 1 / Measurement.GetFinal(task, Metrics.Delay)));

    /// <summary>Lists a design's times to a target accuracy, one entry per task; empty without training.</summary>
    public TargetTimes[] ListTimes(string design, AccuracyTarget target) =>
    [
        .. target.Metrics.SelectMany(SelectRows).Where(row => GetId(row.Run) == design)
            .GroupBy(row => row.Measurement.Task, (_, rows) => TargetTimes.FromRows(target, rows))
            .Where(times => times.Runs > 0),
    ];

    /// <param name="designs">The ids of the designs to rank; null for all.</param>
    public Ranking Rank(Metric metric, IEnumerable<string>? designs = null) =>
        Rank(metric, Measure(metric).Where(design => designs?.Contains(design.Id) ?? true), comparisons: null);

    /// <param name="comparisons">The number of intervals that must hold together; null for this ranking's.</param>
    public Ranking Rank(Metric metric, IEnumerable<DesignResult> results, int? comparisons) =>
        new(results, MetricRanking.GetScale(metric), comparisons)
        {
            BoundModelError = metric == Metrics.Delay ? BoundTransferError : null,
            TestsDifference = true,
        };

    public double MeasureStage(string design, DelayStage stage) => stage.Measure(metric => FindMean(design, metric));

    public PointResult Only(IEnumerable<string> designs) => new(designs.Select(GetRun), _rows, _identify);

    /// <summary>Adds the designs that only another result for the same deployment has.</summary>
    public PointResult Complete(PointResult other) => new(
        [.. Designs, .. other.Designs], [.. _rows, .. other._rows.Where(row => !Has(other.GetId(row.Run)))], _identify);

    private string GetId(RunKey run) => _idsByPoint.GetValueOrDefault(run.Point, run.Scheme);

    private IEnumerable<MetricRow> SelectRows(Metric metric) =>
        _rows.Where(row => row.Measurement.Metric.Name == metric.Name);

    private double BoundTransferError(string design, string other)
    {
        var exchange = DelayStage.Exchange.Metric;
        return Has(design) && Has(other) && TransferError.Applies(GetSettings(design), GetSettings(other))
            ? TransferError.Bound(FindMean(design, exchange), FindMean(other, exchange))
            : 0;
    }
}
