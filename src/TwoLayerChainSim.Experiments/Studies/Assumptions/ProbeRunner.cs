using TwoLayerChainSim.Experiments.Measurements;
using TwoLayerChainSim.Experiments.Scenario;
using TwoLayerChainSim.Experiments.Studies.Programs;
using TwoLayerChainSim.Model.Schemes;

namespace TwoLayerChainSim.Experiments.Studies.Assumptions;

/// <summary>A request to measure some designs (schemes or variants) with an alternative value of one setting.</summary>
/// <param name="Alternative">
/// The change to the baseline, which is the scenario with its own settings. Null measures the baseline itself.
/// </param>
/// <param name="Designs">The ids of at least two schemes or variants.</param>
internal sealed record Probe(Alternative? Alternative, ImmutableArray<string> Designs, int Replications);

/// <summary>The result of a <see cref="Probe"/>: a ranking, or the reason why there is none.</summary>
/// <param name="IsInvalid">
/// True if the alternative does not fit the scenario, causes an overload, or lets a design win without aggregating
/// updates. False if there is a ranking or a run failed.
/// </param>
internal sealed record ProbeResult(Ranking? Ranking, string Problem = "", bool IsInvalid = false);

/// <summary>Executes probes and returns their results in the same order.</summary>
internal delegate ImmutableArray<ProbeResult> MeasureProbes(IReadOnlyList<Probe> probes);

/// <summary>The executor of probes. It stores each run in the result folder and never repeats a stored run.</summary>
/// <param name="programs">The user's training programs.</param>
internal sealed class ProbeRunner(
    ResultFolder folder,
    ExperimentSettings settings,
    LearningPrograms programs,
    IProgress<ExperimentProgress> progress,
    CancellationToken cancellation)
{
    /// <summary>
    /// The only metrics that are stored, to keep the tables small. A review of a comparison's assumptions has about a
    /// thousand runs.
    /// </summary>
    private static readonly Metric[] StoredMetrics = [Metrics.Delay, Metrics.Accuracy, Metrics.Aggregated];

    /// <summary>Executes probes in parallel and returns their results in the same order.</summary>
    /// <exception cref="OperationCanceledException">The user stopped the study.</exception>
    public ImmutableArray<ProbeResult> Measure(RankingQuestion question, IReadOnlyList<Probe> probes)
    {
        var problems = new Dictionary<Probe, string>();
        var runs = new Dictionary<Probe, PlannedRun[]>();
        foreach (var probe in probes)
        {
            Attempt(probe, () => runs[probe] = Plan(question, probe));
        }

        try
        {
            // One batch loads the data once and keeps all threads busy.
            RunMissing(question, runs.Values.SelectMany(planned => planned));
        }
        catch (InputException)
        {
            // Some probe cannot be built, and nothing has run. Find it by running the probes one by one.
            foreach (var probe in probes.Where(runs.ContainsKey))
            {
                Attempt(probe, () => RunMissing(question, runs[probe]));
            }
        }

        return
        [
            .. probes.Select(probe => problems.TryGetValue(probe, out var problem)
                ? new ProbeResult(Ranking: null, problem, IsInvalid: true)
                : Rank(question, runs[probe])),
        ];

        // Runs a step, and records an input error as the problem of the probe.
        void Attempt(Probe probe, Action step)
        {
            try
            {
                cancellation.ThrowIfCancellationRequested();
                step();
            }
            catch (InputException exception)
            {
                problems[probe] = Describe(exception);
            }
        }
    }

    /// <summary>
    /// Returns the first error without its file and line, because paths differ between machines.
    /// </summary>
    private static string Describe(InputException exception) =>
        exception.Diagnostics.Where(diagnostic => diagnostic.Severity == Severity.Error)
            .Select(diagnostic => $"{diagnostic.Key}: {diagnostic.Problem}".TrimStart(':', ' '))
            .FirstOrDefault(exception.Message);

    /// <summary>Returns the value of the whole run, or else of its last episode, averaged over the tasks.</summary>
    private static double? GetValue(ReplicationResult run, Metric metric)
    {
        const int WholeRun = int.MaxValue; // A measurement of the whole run has no episode number.
        var tasks = run.Measurements.Where(one => one.Metric == metric).GroupBy(one => one.Task);
        return tasks.Average(task => task.MaxBy(one => one.Episode ?? WholeRun).Value);
    }

    /// <summary>Summarises the replications of one design.</summary>
    private static DesignResult Summarise(IGrouping<string, ReplicationResult> design, Metric metric)
    {
        // The metric Aggregated is the number of updates that went into an episode's aggregate.
        var updates = design.SelectMany(run => run.Measurements).Where(one => one.Metric == Metrics.Aggregated);
        return new DesignResult(
            design.Key, [.. design.Select(run => GetValue(run, metric)!.Value)], updates.Average(one => one.Value));
    }

    /// <summary>
    /// Plans the runs of a probe. A stored run's key contains a hash of the result folder's settings
    /// (<c>Configuration</c>). The planned keys get that hash too, so that runs already stored are found.
    /// </summary>
    private PlannedRun[] Plan(RankingQuestion question, Probe probe) =>
    [
        .. question.PlanRuns(probe.Alternative, probe.Designs, probe.Replications)
            .Select(run => run with { Key = run.Key with { Configuration = folder.Plan.Configuration } }),
    ];

    private void RunMissing(RankingQuestion question, IEnumerable<PlannedRun> runs)
    {
        // Introduce asks the user's training programs, if there are any, for the sizes of their models.
        var missing = programs.Introduce([.. runs.Where(run => !folder.Holds(run.Key)).DistinctBy(run => run.Key)]);
        if (!missing.IsEmpty)
        {
            var factories = Preparation.Create(question.Baseline, missing, settings.Calendar, programs).Factories;
            new RunBatch(factories, missing, progress).Execute(folder.Holds, Store, settings.Threads, cancellation);
            cancellation.ThrowIfCancellationRequested();
        }
    }

    /// <summary>Stores a run with its main metrics only. A censored run, one that failed, has no metrics.</summary>
    private void Store(ReplicationResult run)
    {
        Measurement[] stored = [.. run.Measurements.Where(measurement => StoredMetrics.Contains(measurement.Metric))];
        folder.Append(run.CensoredBecause is not null
            ? run
            : ReplicationResult.Finished(run.Run, stored) with { Ledgers = run.Ledgers, Activity = run.Activity });
    }

    private ProbeResult Rank(RankingQuestion question, PlannedRun[] runs)
    {
        ReplicationResult[] results = [.. runs.Select(run => folder.Find(run.Key)!)];
        if (Array.Find(results, run => GetValue(run, question.Metric) is null) is { } failed)
        {
            var reason = failed.CensoredBecause ?? $"{failed.Run.Scheme} reports no {question.Metric.Name}";

            // A run is skipped if its background load exceeds the capacity of a link or a chain. Such an overload makes
            // the alternative invalid; it is not a failure.
            return new ProbeResult(Ranking: null, reason, IsInvalid: Overload.IsReason(reason));
        }

        var designs = results.GroupBy(run => run.Run.Scheme).Select(design => Summarise(design, question.Metric));
        var ranking = new Ranking(question.IsDelay, designs);

        // The first design of a ranking is the winner. It must not count as the fastest merely because it aggregates no
        // updates and so learns nothing.
        return question.IsDelay && ranking.Designs[0] is { Updates: 0 } idle
            ? new ProbeResult(Ranking: null, $"{idle.Id} aggregates no updates", IsInvalid: true)
            : new ProbeResult(ranking);
    }
}
