using TwoLayerChainSim.Scenarios.Files.Inputs;
using TwoLayerChainSim.Studies.Assumptions;
using TwoLayerChainSim.Studies.Running;
using TwoLayerChainSim.Studies.Storage;

namespace TwoLayerChainSim.Commands.Compare.Assumptions;

/// <summary>A request to rank at least two designs under an alternative, or in the baseline if that is null.</summary>
internal sealed record Probe(Alternative? Alternative, ImmutableArray<string> Designs, int Replications)
{
    /// <summary>The world that replaces the baseline, with one replication; null for none.</summary>
    public DrawnWorld? World { get; init; }
}

/// <summary>The result of a <see cref="Probe"/>: a ranking, or the reason why there is none.</summary>
/// <param name="IsInvalid">
/// True if the alternative does not fit the scenario, causes an overload, or lets a design win without aggregating
/// updates. False if there is a ranking or a run failed.
/// </param>
internal sealed record ProbeResult(Ranking? Ranking, string Problem = "", bool IsInvalid = false)
{
    /// <summary>For each design, the mean number of updates in an episode's aggregate.</summary>
    public IReadOnlyDictionary<string, double?> Updates { get; init; } = new Dictionary<string, double?>();
}

/// <summary>Executes probes and returns their results in the same order.</summary>
internal delegate ImmutableArray<ProbeResult> MeasureProbes(IReadOnlyList<Probe> probes);

/// <summary>The translation of one question's probes into runs, and of their results into rankings.</summary>
internal sealed class ProbeSet(RankingQuestion question, StudyRunner runner)
{
    /// <summary>A review has about a thousand runs, so only these metrics are stored.</summary>
    private static readonly Metric[] StoredMetrics =
        [Metrics.Delay, Metrics.Accuracy, Metrics.Aggregated, PointStatuses.ExcludedHonest];

    /// <summary>Executes probes in parallel and returns their results in the same order.</summary>
    /// <exception cref="OperationCanceledException">The user stopped the study.</exception>
    public ImmutableArray<ProbeResult> Measure(IReadOnlyList<Probe> probes)
    {
        var problems = new Dictionary<Probe, string>();
        var runs = new Dictionary<Probe, ImmutableArray<PlannedRun>>();
        foreach (var probe in probes)
        {
            Attempt(probe, () => runs[probe] = probe.World is { } world
                ? question.PlanRuns(world)
                : question.PlanRuns(probe.Alternative, probe.Designs, probe.Replications));
        }

        try
        {
            // One batch loads the data once and keeps all threads busy.
            Run([.. runs.Values.SelectMany(planned => planned)]);
        }
        catch (InputException)
        {
            // Some probe cannot be built, and nothing has run. Find it by running the probes one by one.
            foreach (var probe in probes.Where(runs.ContainsKey))
            {
                Attempt(probe, () => Run(runs[probe]));
            }
        }

        return
        [
            .. probes.Select(probe => problems.TryGetValue(probe, out var problem)
                ? new ProbeResult(Ranking: null, problem, IsInvalid: true)
                : Rank(runs[probe])),
        ];

        void Attempt(Probe probe, Action step)
        {
            try
            {
                runner.Cancellation.ThrowIfCancellationRequested();
                step();
            }
            catch (InputException exception)
            {
                problems[probe] = Describe(exception);
            }
        }
    }

    /// <summary>Returns the first error without its file and line, because paths differ between machines.</summary>
    private static string Describe(InputException exception) =>
        exception.Diagnostics.Where(diagnostic => diagnostic.Severity == Severity.Error)
            .Select(diagnostic => $"{diagnostic.Key}: {diagnostic.Problem}".TrimStart(':', ' '))
            .FirstOrDefault(exception.Message);

    private ImmutableArray<ReplicationResult> Run(IReadOnlyList<PlannedRun> runs) =>
        runner.Run(question.Baseline, runs, metric => StoredMetrics.Contains(metric) || metric == question.Metric);

    private ProbeResult Rank(IReadOnlyList<PlannedRun> runs)
    {
        var results = Run(runs);
        if (results.FirstOrDefault(run => Measurement.GetFinal(run.Measurements, question.Metric) is null) is { } bad)
        {
            var reason = bad.Outcome.Reason ?? $"{bad.Run.Scheme} reports no {question.Metric.Name}";
            return new ProbeResult(Ranking: null, reason, IsInvalid: bad.Outcome.Status == RunStatus.Overloaded);
        }

        // An alternative that may change the winner is confirmed by more runs, so its intervals are not widened.
        var rows = new PointStatuses(runs, results).Mark(results.SelectMany(run => run.Rows()));
        var designs = MetricRanking.Collect(rows, question.Metric);
        var ranking = new Ranking(designs, MetricRanking.GetScale(question.Metric), comparisons: 1);
        var updates = results.GroupBy(run => run.Run.Scheme).ToDictionary(design => design.Key, design => design
            .SelectMany(run => TaskMetrics.SumByEpisode(
                run.Rows().Where(row => row.Measurement.Metric == Metrics.Aggregated)))
            .Average(row => row.Measurement.Value));

        // A lead over a design that has failed means nothing.
        return question.IsDelay && ranking.Contenders.Length < 2 && ranking.Designs[^1] is var last
            && last.Status.HasFailed()
            ? new ProbeResult(Ranking: null, $"{last.Id}: {last.Status.ToWords()}", IsInvalid: true)
            : new ProbeResult(ranking) { Updates = updates };
    }
}
