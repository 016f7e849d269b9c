using System.Collections.Concurrent;
using System.Runtime.ExceptionServices;
using TwoLayerChainSim.Experiments.Measurements;
using TwoLayerChainSim.Experiments.Scenario;
using TwoLayerChainSim.Experiments.Studies.Programs;
using TwoLayerChainSim.Model.Schemes;
using TwoLayerChainSim.Model.World;

namespace TwoLayerChainSim.Experiments.Studies;

/// <summary>
/// Executes runs in parallel, each on one thread, and keeps each as soon as it has finished. Long runs start first; neither
/// the order nor the number of threads shows in the results.
/// </summary>
internal sealed class RunBatch
{
    private readonly IReadOnlyDictionary<ResolvedScenario, RunFactory> _factories;
    private readonly ImmutableArray<PlannedRun> _runs;
    private readonly IProgress<ExperimentProgress> _progress;
    private readonly Lock _gate = new();
    private double _totalWork;
    private double _doneWork;
    private int _threadsOfRun;

    public RunBatch(
        IReadOnlyDictionary<ResolvedScenario, RunFactory> factories, IReadOnlyList<PlannedRun> runs, IProgress<ExperimentProgress> progress)
    {
        (_factories, _progress) = (factories, progress);

        // Among runs of about the same length those of one replication are neighbours: schemes may train in common.
        _runs = [.. runs.OrderByDescending(run => Math.ILogB(run.Work)).ThenBy(run => run.Key.Replication)];
    }

    /// <summary>Number of its runs.</summary>
    public int Count => _runs.Length;

    /// <summary>Runs a study that leaves no folder.</summary>
    /// <param name="threads">Runs at the same time, at least 1.</param>
    /// <exception cref="InvalidOperationException">A run failed.</exception>
    public static MetricTable Measure(ResolvedScenario scenario, IReadOnlyList<PlannedRun> runs, int threads)
    {
        var results = new ConcurrentBag<ReplicationResult>();
        new RunBatch(Preparation.Of(scenario, runs).Factories, runs, new Progress<ExperimentProgress>())
            .Execute(_ => false, results.Add, threads, CancellationToken.None);
        return results.FirstOrDefault(result => result.CensoredBecause is not null) is { } failed
            ? throw new InvalidOperationException(failed.CensoredBecause)
            : new(
                [.. runs.SelectMany(run => run.Key.Swept).Select(swept => swept.Key).Distinct()],
                results.SelectMany(result => result.Rows()));
    }

    /// <summary>Runs everything that is not done yet, or until cancelled.</summary>
    /// <param name="isDone">Whether a run is done.</param>
    /// <param name="keep">Keeps what a run left, as soon as it has finished; called by several threads.</param>
    /// <param name="threads">Runs at the same time, at least 1.</param>
    public void Execute(Func<RunKey, bool> isDone, Action<ReplicationResult> keep, int threads, CancellationToken cancellation)
    {
        PlannedRun[] left = [.. _runs.Where(run => !isDone(run.Key))];
        _totalWork = left.Sum(run => run.Work);
        _threadsOfRun = Math.Max(1, threads / Math.Max(1, left.Length)); // What the runs leave idle, devices train with.
        _progress.Report(new(0, _totalWork, "starting"));
        var options = new ParallelOptions { MaxDegreeOfParallelism = threads, CancellationToken = cancellation };
        try
        {
            Parallel.ForEach(
                Partitioner.Create(left, EnumerablePartitionerOptions.NoBuffering),
                options,
                run => Execute(run, keep, cancellation));
        }
        catch (OperationCanceledException) when (cancellation.IsCancellationRequested)
        {
            // The caller sees it on its token; what is finished is kept.
        }
        catch (AggregateException exception)
        {
            // The same full disk may have stopped several threads.
            ExceptionDispatchInfo.Throw(exception.InnerExceptions[0]);
        }
    }

    private void Execute(PlannedRun planned, Action<ReplicationResult> keep, CancellationToken cancellation)
    {
        if (planned.Trials is null && _factories[planned.Scenario].Overload is { } reason)
        {
            keep(ReplicationResult.Censored(planned.Key, reason));
            return;
        }

        try
        {
            keep(planned.Trials is { } point ? Try(planned, point, cancellation) : Run(planned, cancellation));
        }
        catch (Exception exception) when (ReplicationResult.IsOfTheRun(exception))
        {
            // Programs that train are ended with this one: that is no failure of their run.
            cancellation.ThrowIfCancellationRequested();
            keep(ReplicationResult.Failed(planned.Key, ProgramException.Reason(exception)));
        }
    }

    private ReplicationResult Run(PlannedRun planned, CancellationToken cancellation)
    {
        var run = _factories[planned.Scenario].Create(planned.Key.Replication, _threadsOfRun);
        var (reports, verdicts) = (new List<EpisodeReport>(), ImmutableArray<ChainVerdict>.Empty);
        var setUp = Array.Empty<Measurement>();
        ParallelLoop.For(
            SchemeCatalog.Find(planned.Scenario.Settings.Scheme).HasSetUp ? 2 : 1,
            part =>
            {
                if (part == 0)
                {
                    (reports, verdicts) = RunEpisodes(run, planned, cancellation);
                }
                else
                {
                    setUp = [.. SetUp(run.World.Topology, planned, cancellation)];
                }
            },
            _threadsOfRun);
        var targets = AccuracyTarget.Measure(reports, planned.Scenario.Settings.Compare.TargetAccuracy);
        var load = run.Load is null ? [] : Measurement.Of(LoadMetrics.All, run.Load);
        return ReplicationResult.Finished(planned.Key, [.. setUp, .. Measurement.Of(reports), .. targets, .. load]) with
        {
            Activity = RunActivity.Count(run),
            Ledgers = [.. verdicts],
            Captured = reports.Sum(report => report.Counts.Captured),
            Remark = Divergence.CreateRemark(run) + Remark(planned.Key.Replication, reports) + StandingStill(run.World),
        };
    }

    private (List<EpisodeReport> Reports, ImmutableArray<ChainVerdict> Verdicts) RunEpisodes(
        SchemeRun run, PlannedRun planned, CancellationToken cancellation)
    {
        var reports = new List<EpisodeReport>();
        var share = planned.Work / (run.Episodes * run.Tasks.Count);
        run.EpisodeCompleted += report =>
        {
            reports.Add(report);
            Report(share, planned);
        };
        return (reports, run.Execute(cancellation));
    }

    /// <summary>The numbers of episode 0; none where there is nothing to set up, or no decision on it.</summary>
    private IEnumerable<Measurement> SetUp(Topology topology, PlannedRun planned, CancellationToken cancellation)
    {
        var reports = new List<EpisodeReport>();
        var run = _factories[planned.Scenario].CreateSetUp(planned.Key.Replication, topology);
        run.EpisodeCompleted += reports.Add;
        return run.Execute(cancellation).All(ledger => ledger.Problem is null)
            ? reports.SelectMany(report => Measurement.OfTask(Metrics.SetUp, report))
            : [];
    }

    private static string Remark(int replication, IEnumerable<EpisodeReport> reports)
    {
        if (reports.FirstOrDefault(report => report.Incentive.Reason.Length > 0) is not { } report)
        {
            return string.Empty;
        }

        var (episode, incentive) = (report.Episode, report.Incentive);
        return FormattableString.Invariant($"Replication {replication}, episode {episode}: ")
            + FormattableString.Invariant($"{incentive.Abstaining} abstain, {incentive.Renegotiated} renegotiated; ")
            + $"{incentive.Reason}.";
    }

    /// <summary>What a reader should know when a trace moved nobody.</summary>
    private static string StandingStill(SimulatedWorld world)
    {
        var (movement, end) = (world.Options.Movement, (world.Simulator.Now - SimTime.Zero).TotalSeconds);
        if (movement.Model != MovementModel.Trace || world.Options.Trace is not { } trace)
        {
            return string.Empty;
        }

        var first = trace.FirstMovementSeconds(world.Topology.Devices.Length, movement.TraceOffset.TotalSeconds);
        return first < end ? string.Empty : FormattableString.Invariant($"No device moved in this run of {end:0} s: ")
            + "in movement.trace-file "
            + (first is null ? "nobody does." : FormattableString.Invariant($"the first does after {first:0} s (movement.trace-offset)."));
    }

    private ReplicationResult Try(PlannedRun planned, TrialPoint point, CancellationToken cancellation)
    {
        var share = planned.Work / point.Trials;
        return ReplicationResult.Finished(
            planned.Key,
            [
                .. Measurement.Of(
                    TrialMetrics.All,
                    _factories[planned.Scenario].CreateTrials().Try(point, () => Report(share, planned), cancellation)),
            ]);
    }

    private void Report(double work, PlannedRun planned)
    {
        lock (_gate)
        {
            _doneWork += work;
            _progress.Report(new(_doneWork, _totalWork, planned.Key.Scheme));
        }
    }
}
