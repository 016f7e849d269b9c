using System.Collections.Concurrent;
using System.Runtime.ExceptionServices;
using TwoLayerChainSim.Model.Schemes.Chains;
using TwoLayerChainSim.Model.Schemes.Learning;
using TwoLayerChainSim.Model.World;
using TwoLayerChainSim.Scenarios.Files.Inputs;
using TwoLayerChainSim.Studies.Grids;
using TwoLayerChainSim.Studies.Measurements;
using TwoLayerChainSim.Studies.Programs;
using TwoLayerChainSim.Studies.Running.Faults;
using TwoLayerChainSim.Studies.Statistics;
using TwoLayerChainSim.Studies.Storage;
using TwoLayerChainSim.Studies.Storage.Ledger;

namespace TwoLayerChainSim.Studies.Running;

/// <summary>Executes one run in a command's own way, and returns its measurements. It must be thread-safe.</summary>
internal delegate ReplicationResult MeasureRun(RunKey run, RunFactory factory, CancellationToken cancellation);

/// <summary>The parallel executor of a set of runs, which only <see cref="StudyRunner"/> uses.</summary>
/// <remarks>Long runs start first. Neither the order nor the number of threads affects the results.</remarks>
internal sealed class RunBatch
{
    private readonly IReadOnlyDictionary<ResolvedScenario, RunFactory> _factories;
    private readonly IReadOnlyList<PlannedRun> _runs;
    private readonly IProgress<ExperimentProgress> _progress;
    private readonly MeasureRun? _measure;
    private readonly Lock _gate = new();
    private double _totalWork;
    private double _doneWork;

    /// <summary>The number of threads that each run may use internally.</summary>
    private int _threadsPerRun;

    public RunBatch(
        IReadOnlyDictionary<ResolvedScenario, RunFactory> factories, IReadOnlyList<PlannedRun> runs,
        IProgress<ExperimentProgress> progress, MeasureRun? measure)
    {
        _measure = measure;
        _factories = factories;
        _progress = progress;
        _runs = runs;
    }

    /// <summary>Whether the runs record their rows of devices.csv.</summary>
    public bool RecordsDevices { get; init; }

    /// <summary>Whether the runs record the loads of their links and sites.</summary>
    public bool RecordsLoads { get; init; }

    /// <summary>Whether replication 0 records its blocks and their entries.</summary>
    public bool RecordsLedger { get; init; }

    /// <param name="store">Gets each result as soon as its run ends. Several threads call it concurrently.</param>
    /// <param name="threads">The maximum number of parallel runs, at least 1.</param>
    /// <exception cref="OperationCanceledException">The user stopped the study.</exception>
    public void Execute(Action<ReplicationResult> store, int threads, CancellationToken cancellation)
    {
        var simulations = PlanSimulations();
        _totalWork = _runs.Sum(run => run.Work + (_measure is null ? RecoveredTimes.EstimateWork(run) : 0));

        // With fewer runs than threads, the runs share the spare threads for training.
        _threadsPerRun = Math.Max(1, threads / Math.Max(1, simulations.Length));
        _progress.Report(new ExperimentProgress(0, _totalWork, "starting"));
        var options = new ParallelOptions { MaxDegreeOfParallelism = threads, CancellationToken = cancellation };
        try
        {
            // With NoBuffering, each thread takes one run at a time, so the runs start in their sorted order.
            Parallel.ForEach(
                Partitioner.Create(simulations, EnumerablePartitionerOptions.NoBuffering),
                options,
                runs => Execute(runs, store, cancellation));
        }
        catch (AggregateException exception)
        {
            // Report only the first error: one cause, such as a full disk, often stops several threads.
            ExceptionDispatchInfo.Throw(exception.InnerExceptions[0]);
        }
    }

    /// <summary>Lists the runs that each simulation serves, in the order of execution.</summary>
    /// <remarks>Runs that can share their updates stay together, and among them those of one design.</remarks>
    private PlannedRun[][] PlanSimulations() =>
    [
        .. (_measure is null && !RecordsDevices ? EqualRuns.Group(_runs) : _runs.Chunk(1))
            .GroupBy(runs => runs[0].TrainingGroup)
            .OrderByDescending(twins => Math.ILogB(twins.Max(runs => runs[0].Work)))
            .ThenBy(twins => twins.First()[0].Key.Replication)
            .SelectMany(twins => twins.GroupBy(runs => runs[0].Key.Scheme))
            .SelectMany(repeats => repeats),
    ];

    /// <param name="runs">A group of <see cref="EqualRuns"/>.</param>
    private void Execute(PlannedRun[] runs, Action<ReplicationResult> store, CancellationToken cancellation)
    {
        var (planned, stored) = (runs[0], 0);
        var factory = _factories[planned.Scenario];
        var log = new RuleLog();
        var control = new BackdoorControl(planned, factory, _threadsPerRun, cancellation);
        try
        {
            IEnumerable<ReplicationResult> results =
                planned.Trials is { } trials ? [RunTrials(planned, trials, cancellation)]
                : factory.OverloadReason is { } capacity
                    ? runs.Select(run => ReplicationResult.Censored(run.Key, new(RunStatus.Overloaded, capacity)))
                : _measure is not null ? [_measure(planned.Key, factory, cancellation)]
                : RunScheme(runs, log, control, cancellation);
            foreach (var result in results.Select(control.Complete))
            {
                store(result with { Printed = log.Read() });
                stored++;
            }
        }
        catch (Exception exception) when (ReplicationResult.EndsOnlyItsRun(exception))
        {
            // Cancellation also ends the user's learning programs; the resulting error is not a failure of the run.
            cancellation.ThrowIfCancellationRequested();
            var failed = ReplicationResult.Failed(runs[stored].Key, ProgramException.Unwrap(exception));
            store(failed with { Printed = log.Read() });

            // A shorter run may end before the error.
            if (stored + 1 < runs.Length)
            {
                Execute(runs[(stored + 1)..], store, cancellation);
            }
        }
    }

    private IEnumerable<ReplicationResult> RunScheme(
        PlannedRun[] runs, RuleLog log, BackdoorControl control, CancellationToken cancellation)
    {
        var planned = runs[0];
        var run = _factories[planned.Scenario].Create(planned.Key.Replication, _threadsPerRun, log: log);
        using var devices = RecordsDevices ? new DeviceCsv(run, SampleDivision.NameDevices(run.World)) : null;
        var recorder = RecordsLedger && planned.Key.Replication == 0 && run.NetworkLoad.HasLedger
            ? new LedgerRecorder(run, SampleDivision.NameDevices(run.World))
            : null;
        ReplicationResult[] results = [];
        Measurement[] setUp = [];

        // A scheme's one-time setup is a separate simulation, so it can run in parallel with the episodes.
        var hasSetUp = SchemeCatalog.Find(planned.Scenario.Settings.Scheme).HasSetUp && !planned.SkipsSetUp;
        var simulations = hasSetUp ? 2 : 1;
        ParallelLoop.For(
            simulations,
            index =>
            {
                if (index == 0)
                {
                    results = RunEpisodes(run, runs, control, cancellation);
                }
                else
                {
                    setUp = [.. MeasureSetUp(run.World.Topology, planned, cancellation)];
                }
            },
            _threadsPerRun);
        _factories[planned.Scenario].OnFinished?.Invoke(run);
        var readDevices = KeepInMemory(devices?.Finish());
        var ledger = recorder is null ? null : new Lazy<RecordedLedger>(recorder.Finish());
        return results.Select(result => result.WithMeasurements([.. setUp, .. result.Measurements]) with
        {
            ReadDevices = readDevices,
            RecordedLedger = ledger,
        });
    }

    private static Func<byte[]>? KeepInMemory(byte[]? rows) => rows is null ? null : () => rows;

    /// <summary>Executes the longest of some runs, and takes the result of each where its episodes end.</summary>
    private ReplicationResult[] RunEpisodes(
        SchemeRun run, PlannedRun[] served, BackdoorControl control, CancellationToken cancellation)
    {
        var reports = new List<EpisodeReport>();
        var results = new Dictionary<RunKey, ReplicationResult>();
        var recovered = new Dictionary<RunKey, RecoveredTimes?>();
        var byLength = served.ToLookup(planned => planned.Scenario.Settings.Episodes);
        var workPerEpisode = served.Sum(planned => planned.Work) / (run.Episodes * run.Tasks.Count);
        var mayStop = served.All(planned => planned is { StopsWhenRuined: true, Scenario.Settings.IsBuiltIn: true });
        using var stop = CancellationTokenSource.CreateLinkedTokenSource(cancellation);
        run.EpisodeCompleted += report =>
        {
            reports.Add(report);
            AddProgress(workPerEpisode, served[0]);
            if (report.Episode < run.Episodes && byLength.Contains(report.Episode))
            {
                Conclude(report.Episode, run.VerifyLedgers());
            }

            if (mayStop && !stop.IsCancellationRequested && PointStatuses.IsRuined(report, served[0].Scenario, control))
            {
                Conclude(run.Episodes, run.VerifyLedgers());
                stop.Cancel();
            }
        };
        try
        {
            var verdicts = run.Execute(stop.Token);
            if (!results.ContainsKey(served[0].Key))
            {
                Conclude(run.Episodes, verdicts);
            }
        }
        catch (OperationCanceledException) when (results.ContainsKey(served[0].Key))
        {
            // The result was taken when the model was ruined.
        }

        return [.. served.Select(Complete)];

        ReplicationResult Complete(PlannedRun planned)
        {
            var (own, factory) = (results[planned.Key], _factories[planned.Scenario]);
            var result = recovered[planned.Key]?.Apply(own, factory, work => AddProgress(work, planned), cancellation);
            return LateOnset.Apply(result ?? own, planned, factory, cancellation);
        }

        void Conclude(int episodes, ImmutableArray<ChainVerdict> ledgers)
        {
            foreach (var planned in byLength[episodes])
            {
                var result = Measure(planned, run, reports) with
                {
                    Ledgers = [.. ledgers],
                    Loads = RecordsLoads ? run.NetworkLoad.Measure() : null,
                };
                results[planned.Key] = planned.TrainsOnlyForTimes ? RemoveScores(result, planned) : result;
                recovered[planned.Key] = RecoveredTimes.Find(planned, new(run, reports, ledgers));
            }
        }

        ReplicationResult RemoveScores(ReplicationResult scored, PlannedRun planned)
        {
            var status = PointStatuses.Judge(control.Complete(scored), planned.Scenario);
            var isRuined = status is DesignStatus.LearnedNothing or DesignStatus.Backdoored;
            var unscored = Measure(planned, run, reports.ConvertAll(report => report.WithoutScores()));
            return scored.WithMeasurements([.. unscored.Measurements]) with
            {
                Activity = scored.Activity! with { ModelFailure = isRuined ? status : null },
            };
        }
    }

    private static ReplicationResult Measure(PlannedRun planned, SchemeRun run, List<EpisodeReport> reports)
    {
        var judging = LearningScore.Choose(planned.Scenario);
        var timesToAccuracy = AccuracyTarget.Measure(reports, planned.Scenario);
        var loadMetrics = run.Load is null ? [] : Measurement.Collect(LoadMetrics.All, run.Load);
        var ofEpisodes = TaskMetrics.Collect(run, reports, planned.WarmUpEpisodes);
        return ReplicationResult.Finished(planned.Key, [.. ofEpisodes, .. timesToAccuracy, .. loadMetrics]) with
        {
            Outcome = RunOutcome.Finished with
            {
                DivergedInEpisode = Divergence.FindFirstEpisode(run),
                HasLeakedState = run.Tasks.Any(entry =>
                    entry.Task.Learning is RealLearning { Trainer: ProgramTrainer { HasLeakedState: true } }),
            },
            Activity = RunActivity.Count(run, reports, SampleDivision.NameDevices) with
            {
                IsJudgedBalanced = judging == LearningScore.Balanced,
                AddedEpisodes = EpisodeOutcome.ListAdded(run),
                PartialStop = PartialStop.Find(run, reports, judging),
            },
            Captured = reports.Sum(report => report.Counts.Captured),
            Remark = DescribeIncentive(planned.Key.Replication, reports)
                + TraceFile.DescribeStandstill(run.World, reports),
        };
    }

    /// <summary>Measures the setup before the first episode. Returns nothing if one of its ledgers failed.</summary>
    private IEnumerable<Measurement> MeasureSetUp(Topology topology, PlannedRun planned, CancellationToken cancellation)
    {
        var run = _factories[planned.Scenario].CreateSetUp(planned.Key.Replication, topology);
        var (_, reports, ledgers) = EndedRun.Execute(run, cancellation);
        return ledgers.All(ledger => ledger.Problem is null)
            ? TaskMetrics.AddTotals(
                run, [.. reports.SelectMany(report => Measurement.CollectForTask(Metrics.SetUp, report))])
            : [];
    }

    /// <summary>
    /// Returns a remark on the first episode in which devices declined the incentive's offer (abstained) or took part
    /// on other terms (renegotiated), with the first device's reason; empty if there is no such episode.
    /// </summary>
    private static string DescribeIncentive(int replication, IEnumerable<EpisodeReport> reports)
    {
        if (reports.FirstOrDefault(report => report.Incentive.Reason.Length > 0) is not { } report)
        {
            return string.Empty;
        }

        var incentive = report.Incentive;
        return FormattableString.Invariant($"Replication {replication}, episode {report.Episode}: ")
            + FormattableString.Invariant($"{incentive.Abstaining} abstain, {incentive.Renegotiated} renegotiated; ")
            + $"{incentive.Reason}.";
    }

    private ReplicationResult RunTrials(PlannedRun planned, TrialPoint point, CancellationToken cancellation)
    {
        var workPerTrial = planned.Work / point.Trials;
        var runner = _factories[planned.Scenario].CreateTrials();
        var outcome = runner.Run(point, () => AddProgress(workPerTrial, planned), cancellation);
        return ReplicationResult.Finished(planned.Key, [.. Measurement.Collect(TrialMetrics.All, outcome)]);
    }

    private void AddProgress(double work, PlannedRun planned)
    {
        lock (_gate)
        {
            _doneWork += work;
            _progress.Report(new ExperimentProgress(_doneWork, _totalWork, planned.Key.Scheme));
        }
    }
}
