using System.Collections.Concurrent;
using TwoLayerChainSim.Scenarios.Files.Inputs;
using TwoLayerChainSim.Studies.Grids;
using TwoLayerChainSim.Studies.Measurements;
using TwoLayerChainSim.Studies.Programs;
using TwoLayerChainSim.Studies.Storage;

namespace TwoLayerChainSim.Studies.Running;

/// <summary>The source of the results of all runs that a study requests.</summary>
/// <remarks>
/// It prepares a run, executes it, turns an error into a failed result, and stores the result in the folder. A run that
/// the folder already has is never repeated.
/// </remarks>
/// <param name="programs">The user's training programs; null if the caller only checks or times the runs.</param>
internal sealed class StudyRunner(
    ExperimentSettings settings, LearningPrograms? programs, IProgress<ExperimentProgress> progress,
    CancellationToken cancellation)
{
    private static readonly IProgress<ExperimentProgress> NoProgress = new SilentProgress();

    private readonly Dictionary<ResolvedScenario, RunFactory> _factories = [];
    private readonly Dictionary<RunKey, ReplicationResult> _computedAhead = [];
    private Preparation? _prepared;

    /// <summary>Creates a runner without a folder, programs or progress.</summary>
    public StudyRunner(int threads = 1, CancellationToken cancellation = default)
        : this(new ExperimentSettings { Threads = threads }, programs: null, NoProgress, cancellation)
    {
    }

    /// <summary>The folder of the results. It is set after the preparation, so that bad input writes nothing.</summary>
    public ResultFolder Folder
    {
        get => field ?? throw new InvalidOperationException("the study has no result folder yet");
        set;
    }

    /// <summary>The share of the study that this process executes.</summary>
    public StudyPart Part => settings.Share?.Part ?? new StudyPart(Number: 1, Count: 1);

    /// <inheritdoc cref="RunBatch.RecordsDevices"/>
    public bool RecordsDevices { get; set; }

    /// <inheritdoc cref="RunBatch.RecordsLoads"/>
    public bool RecordsLoads { get; set; }

    /// <inheritdoc cref="RunBatch.RecordsLedger"/>
    public bool RecordsLedger { get; set; }

    /// <summary>The runs of earlier studies, which are not repeated; null for none.</summary>
    public RunCache? Cache { get; init; }

    /// <summary>True if no run that trains will be executed.</summary>
    public bool IsDryRun { get; init; }

    public int Threads => settings.Threads;

    public IProgress<ExperimentProgress> Progress => progress;

    public CancellationToken Cancellation => cancellation;

    /// <summary>Executes runs without a result folder, and returns their metrics.</summary>
    /// <exception cref="InvalidOperationException">A run failed.</exception>
    public static MetricTable Measure(ResolvedScenario scenario, IReadOnlyList<PlannedRun> runs, int threads)
    {
        var results = new StudyRunner(threads).Simulate(scenario, runs);
        if (results.FirstOrDefault(result => !result.IsFinished) is { } failed)
        {
            throw new InvalidOperationException(failed.Outcome.Reason);
        }

        return new MetricTable(PlannedRun.ListSweptKeys(runs), results.SelectMany(result => result.Rows()));
    }

    /// <summary>Returns a scenario with the facts that its training program, if any, reports.</summary>
    public ResolvedScenario Introduce(ResolvedScenario scenario) => programs?.Introduce(scenario) ?? scenario;

    /// <summary>Loads the data of runs, checks that they can be built, and keeps both for later requests.</summary>
    /// <exception cref="InputException">A run is too large or cannot be built.</exception>
    public Preparation Prepare(ResolvedScenario scenario, IReadOnlyList<PlannedRun> runs)
    {
        var prepared = Preparation.Create(Introduce(scenario), Introduce(runs), settings.Calendar, programs, IsDryRun);
        foreach (var (point, factory) in prepared.Factories)
        {
            _factories[point] = factory;
        }

        return _prepared = prepared;
    }

    /// <summary>Frees the training data, because tables and figures need the memory.</summary>
    public void ReleaseData()
    {
        _factories.Clear();
        _prepared = null;
    }

    /// <summary>Returns the results of runs in their order, and stores those that it had to execute.</summary>
    /// <param name="scenario">The scenario from which the runs derive, for error messages.</param>
    /// <param name="isStored">Selects the metrics to keep; null for all.</param>
    /// <param name="ownProgress">Replaces <see cref="Progress"/> for these runs.</param>
    /// <exception cref="InputException">A run cannot be built; none of these runs was executed.</exception>
    /// <exception cref="OperationCanceledException">The user stopped the study; finished runs are stored.</exception>
    public ImmutableArray<ReplicationResult> Run(
        ResolvedScenario scenario, IReadOnlyList<PlannedRun> runs, Func<Metric, bool>? isStored = null,
        IProgress<ExperimentProgress>? ownProgress = null)
    {
        PlannedRun[] missing = [.. runs.Where(run => !Folder.Holds(run.Key)).DistinctBy(run => run.Key)];
        Execute(scenario, missing, ownProgress ?? progress, measure: null, result =>
            Folder.Append(isStored is null ? result : result.KeepMetrics(isStored)));
        return [.. runs.Select(run => Folder.Find(run.Key)!)];
    }

    /// <summary>Returns the result of one run of a sequential test, and stores only that one.</summary>
    /// <remarks>
    /// Idle threads compute the following runs ahead. They are stored only when they are requested, so the
    /// number of threads does not affect the folder.
    /// </remarks>
    /// <param name="following">The runs that will probably be requested next, in order.</param>
    /// <exception cref="OperationCanceledException">The user stopped the study.</exception>
    public ReplicationResult RunInSequence(PlannedRun run, IEnumerable<PlannedRun> following, MeasureRun measure)
    {
        if (Folder.Find(run.Key) is { } stored)
        {
            return stored;
        }

        if (!_computedAhead.ContainsKey(run.Key))
        {
            var next = following.Where(later => !Folder.Holds(later.Key) && !_computedAhead.ContainsKey(later.Key));
            foreach (var made in Simulate(run.Scenario, [run, .. next.Take(Threads - 1)], measure))
            {
                _computedAhead[made.Run] = made;
            }
        }

        _computedAhead.Remove(run.Key, out var result);
        Folder.Append(result!);
        return Folder.Find(run.Key)!;
    }

    /// <summary>Returns the results of runs in their order, without reading or writing the folder.</summary>
    /// <exception cref="OperationCanceledException">The user stopped the study.</exception>
    public ImmutableArray<ReplicationResult> Simulate(
        ResolvedScenario scenario, IReadOnlyList<PlannedRun> runs, MeasureRun? measure = null)
    {
        var results = new ConcurrentDictionary<RunKey, ReplicationResult>();
        Execute(scenario, runs, NoProgress, measure, result => results[result.Run] = result);
        return [.. runs.Select(run => results[run.Key])];
    }

    private IReadOnlyList<PlannedRun> Introduce(IReadOnlyList<PlannedRun> runs) => programs?.Introduce(runs) ?? runs;

    private void Execute(
        ResolvedScenario scenario, IReadOnlyList<PlannedRun> runs, IProgress<ExperimentProgress> batchProgress,
        MeasureRun? measure, Action<ReplicationResult> store)
    {
        if (Cache is { } cache)
        {
            var known = runs.Select(cache.Find).OfType<ReplicationResult>().ToList();
            known.ForEach(store);
            runs = [.. runs.ExceptBy(known.Select(result => result.Run), run => run.Key)];
            var planned = runs.ToDictionary(run => run.Key);
            store += result => cache.Add(planned[result.Run], result);
        }

        if (runs.Count == 0)
        {
            return;
        }

        // A search may visit thousands of scenarios, so unprepared ones are prepared for this batch only.
        runs = Introduce(runs);
        var factories = runs.All(run => _factories.ContainsKey(run.Scenario))
            ? _factories
            : Preparation.Create(scenario, runs, settings.Calendar, programs, earlier: _prepared).Factories;
        new RunBatch(factories, runs, batchProgress, measure)
        {
            RecordsDevices = RecordsDevices,
            RecordsLoads = RecordsLoads,
            RecordsLedger = RecordsLedger,
        }.Execute(store, Threads, cancellation);
    }

    private sealed class SilentProgress : IProgress<ExperimentProgress>
    {
        public void Report(ExperimentProgress value)
        {
        }
    }
}
