using TwoLayerChainSim.Engine.Causes;
using TwoLayerChainSim.Engine.Events;
using TwoLayerChainSim.Model.Learning;
using TwoLayerChainSim.Model.Schemes.Learning;
using TwoLayerChainSim.Scenarios.Files.Inputs;
using TwoLayerChainSim.Studies.Grids;
using TwoLayerChainSim.Studies.Measurements;
using TwoLayerChainSim.Studies.Programs;
using TwoLayerChainSim.Studies.Running;
using TwoLayerChainSim.Studies.Running.Faults;
using TwoLayerChainSim.Studies.Statistics;
using TwoLayerChainSim.Studies.Storage;

namespace TwoLayerChainSim.Studies.Explaining;

/// <summary>The explanation of an episode's duration.</summary>
/// <param name="Path">The critical path; null if the chain of causes does not reach the start of the episode.</param>
/// <param name="Savings">The changes that would alter the duration, the largest saving first.</param>
/// <param name="Names">The formatter that turns the causes on the path into text.</param>
internal sealed record Explanation(
    string Scheme, EpisodeReport Episode, CriticalPath? Path, ImmutableArray<Saving> Savings, CauseNames Names)
{
    /// <summary>The mean delay of all episodes over some replications; null if one episode was asked for.</summary>
    public Estimate? Mean { get; init; }

    /// <summary>True if the episode was chosen after the warm-up of a load, or the onset of lasting faults.</summary>
    public bool IsAfterWarmUp { get; init; }

    /// <summary>The measured runs, with the attacks and faults that acted in them.</summary>
    public ImmutableArray<ReplicationResult> Runs { get; init; } = [];

    /// <summary>The time that other tasks cost the episode; null if there are none, or they cost little.</summary>
    public TaskWait? Wait { get; init; }
}

/// <summary>The difference that one change makes to an episode, found by running it again.</summary>
/// <param name="Condition">The description of the change, e.g. <c>if no MEC node malfunctioned</c>.</param>
/// <param name="Time">The time saved; negative if the episode becomes longer.</param>
/// <param name="Resource">The resource whose speed changed; the default value if a fault was removed instead.</param>
internal sealed record Saving(string Condition, SimDuration Time, Cause Resource);

/// <summary>The analysis of why an episode of one replication took as long as it did.</summary>
/// <remarks>
/// One run records the causes and finds the critical path. Then one rerun follows for each suspected bottleneck
/// and each fault. It changes only that one thing, from the start of the episode on, and uses the same random numbers.
/// </remarks>
/// <param name="scenario">A scenario that trains, if at all, without a user's program.</param>
/// <param name="planted">Known slowdowns that tests apply to all runs, to see whether the analysis finds them.</param>
internal sealed class Explainer(
    ResolvedScenario scenario, int replication, params ImmutableArray<ResourceChange> planted)
{
    /// <summary>The most replications behind the mean delay.</summary>
    private const int MaxReplications = 12;

    private readonly Lazy<DigitData?> _data = new(() => scenario.Trains ? Preparation.LoadData(scenario).Images : null);

    /// <summary>A rerun with a faster resource mostly repeats the same updates.</summary>
    private readonly CommonTraining _training = new();

    /// <summary>The warnings and notes about the scenario's input files.</summary>
    public IReadOnlyList<ScenarioDiagnostic> FileWarnings { get; private init; } = [];

    /// <summary>The episodes behind the mean delay under lasting faults; null if there are none.</summary>
    private RecoveryWindow? _recovery;

    private LoadOptions Load => scenario.Settings.World.Load;

    private bool HasTotalLoad => scenario.Settings.World.Transactions.Total > 0;

    /// <summary>
    /// Creates the explainer of a scenario's first replication, after the checks that precede any study.
    /// </summary>
    /// <exception cref="InputException">A run is too large or cannot be built from the scenario.</exception>
    public static Explainer Create(ResolvedScenario scenario)
    {
        using var programs = new LearningPrograms(CancellationToken.None);

        // Start the user's learning program, if there is one, to learn the size of its model.
        scenario = programs.Introduce(scenario);
        if (scenario.Settings.HasOwnRules)
        {
            throw new InputException("why cannot replay own rules for reputation, selection or reward; "
                + "the command run gives the stages of an episode with them, and devices.csv");
        }

        var prepared = Preparation.Create(scenario, Study.FromScenario(scenario).PlanRuns());
        return new Explainer(scenario, replication: 0) { FileWarnings = prepared.ListFileWarnings() };
    }

    /// <summary>Measures the mean delay, as the command <c>run</c> does.</summary>
    /// <param name="task">The task whose delay counts if the tasks are unequal.</param>
    public (Estimate Mean, ImmutableArray<ReplicationResult> Runs) Measure(
        bool isOneRun, int task, int threads, CancellationToken cancellation)
    {
        var study = new Study(scenario, [], isOneRun ? 1 : Math.Min(scenario.Settings.Replications, MaxReplications));
        var results = new StudyRunner(threads, cancellation).Simulate(scenario, study.PlanRuns());
        var delays = results.Select(result => Measurement.GetFinal(
            result.Measurements.Where(one => !Load.HasUnequalTasks || one.Task == $"{task}"), Metrics.Delay));
        return (Estimate.OfMean([.. delays.OfType<double>()]), results);
    }

    /// <summary>Lists the episodes behind the mean delay under a total load or lasting faults; else none.</summary>
    /// <param name="task">Number of the task; null for all.</param>
    public EpisodeReport[] ListSteadyEpisodes(
        int? task, CancellationToken cancellation, ResourceChange? change = null,
        Func<WorldOptions, WorldOptions>? world = null)
    {
        if (!HasTotalLoad && _recovery is null)
        {
            return [];
        }

        var episodes = _recovery is null ? scenario.Settings.Episodes : _recovery.Onset + _recovery.Rotation;
        var (run, reports, _) = Execute(ChangeRun(episodes, world), cancellation, change);
        var steady = HasTotalLoad
            ? run.Load?.SteadyEpisodes ?? []
            : reports.Where(report => report.Episode > _recovery!.Onset);
        return [.. steady.Where(report => task is null || report.Task == task)];
    }

    /// <summary>Finds the critical path of an episode and measures the saving of each change.</summary>
    /// <param name="number">Number of the episode, from 1; null for the longest of those behind the mean.</param>
    /// <param name="threads">The number of parallel runs, at least 1.</param>
    /// <param name="areKindsEnough">
    /// True to speed up only whole kinds of resource, such as all cellular links, and no single ones. This saves most
    /// of the runs.
    /// </param>
    /// <param name="task">Number of the task; null for the one with the smallest model or longest episode.</param>
    public Explanation Explain(
        int? number, int threads, CancellationToken cancellation, bool areKindsEnough = false, int? task = null)
    {
        task ??= Load.HasUnequalTasks ? Load.GroupTasksBySize()[0].First() : null;
        EpisodeReport? stalled = null;
        if (number is null && !HasTotalLoad && !Load.HasUnequalTasks && LastingFaults.List(scenario).Any())
        {
            (_recovery, stalled) = FindRecovery(task, cancellation);
        }

        if (number is null && HasTotalLoad && LastingFaults.List(scenario).Any(fault => fault.BeginsLater))
        {
            var own = Execute(new(scenario.Settings.Episodes, world => world), cancellation);
            _recovery = LateOnset.Find(scenario, RunActivity.Count(own.Run, own.Reports));
        }

        var steady = number is null ? ListSteadyEpisodes(task, cancellation).MaxBy(report => report.Delay.Total) : null;
        if (stalled?.Delay.Total > steady?.Delay.Total)
        {
            (_recovery, steady, number, task) = (null, null, stalled.Episode, stalled.Task);
        }

        var (explained, path, recordedRun) =
            FindLongestEpisode(steady?.Episode ?? number, steady?.Task ?? task, cancellation);
        var names = new CauseNames(recordedRun.World);
        var start = explained.EndedAt - explained.Delay.Total;

        var suspects = path is null ? [] : Suspects.Find(path, recordedRun.World.Simulator.Causes!.MeanSeconds);
        var faults = new EpisodeFaults(Settle(scenario.Settings.World), explained, HasTotalLoad && steady is null)
        {
            AreRemovedWhole = HasTotalLoad || steady is not null,
        };

        // A faster episode may escape a timed outage, which would then hit a later one and so is no saving.
        var withoutOutages = faults.FindRemovalOfNewOutages();
        var undisturbed = withoutOutages is null ? explained : Rerun(explained, cancellation, world: withoutOutages);
        var whatIfs = new List<WhatIf>();
        var skipsSingleResources = areKindsEnough || Load.HasUnequalTasks || steady is not null;
        foreach (var suspect in suspects.Where(suspect => suspect.IsKind || !skipsSingleResources))
        {
            // Under a load, the episode would otherwise still wait behind the backlog of the slow resource.
            var since = steady is null ? start : faults.FindLastChange();
            var change = new ResourceChange(suspect.Resource, suspect.Factor, since);
            whatIfs.Add(new WhatIf(names.DescribeChange(suspect), suspect.Resource, change, withoutOutages));
        }

        foreach (var (condition, changeWorld) in faults.ListRemovals())
        {
            whatIfs.Add(new WhatIf(condition, Resource: default, Change: null, changeWorld));
        }

        var savings = whatIfs.AsParallel().AsOrdered().WithDegreeOfParallelism(threads).WithCancellation(cancellation)
            .Select(MeasureSaving)
            .Where(saving => saving.Time != SimDuration.Zero)
            .OrderByDescending(saving => saving.Time);
        return new Explanation(scenario.Settings.Scheme, explained, path, [.. savings], names)
        {
            IsAfterWarmUp = steady is not null,
            Wait = path is not null && Load.Tasks > 1 && !areKindsEnough
                && FindLongestEpisode(explained.Episode, explained.Task, cancellation, isAlone: true)
                    is (var alone, { } pathAlone, _)
                ? TaskWait.Find(explained, path, alone, pathAlone, names)
                : null,
        };

        Saving MeasureSaving(WhatIf whatIf)
        {
            // A recurring timeout would only move to another episode, so a steady state is measured anew.
            var inSteadyState =
                steady is null ? [] : ListSteadyEpisodes(task, cancellation, whatIf.Change, whatIf.ChangeWorld);
            var changed = inSteadyState.MaxBy(report => report.Delay.Total)
                ?? Rerun(explained, cancellation, whatIf.Change, whatIf.ChangeWorld);
            var baseline = whatIf.Change is null ? explained : undisturbed;
            return new Saving(whatIf.Condition, baseline.Delay.Total - changed.Delay.Total, whatIf.Resource);
        }
    }

    /// <summary>
    /// Returns the critical path of an episode; null if the chain of causes does not reach its start.
    /// </summary>
    public CriticalPath? FindCriticalPath(int number, int task, CancellationToken cancellation) =>
        FindLongestEpisode(number, task, cancellation).Path;

    /// <summary>
    /// Runs the scenario and returns the longest episode with this number and task. Null matches any number or task.
    /// </summary>
    private (EpisodeReport Episode, CriticalPath? Path, SchemeRun Run) FindLongestEpisode(
        int? number, int? task, CancellationToken cancellation, bool isAlone = false)
    {
        (EpisodeReport? Episode, CriticalPath? Path) longest = default;
        var recorder = new CauseRecorder(new LadderCalendar(), planted);
        var run = CreateRun(recorder, number, task, isAlone: isAlone);
        run.EpisodeCompleted += report =>
        {
            var isWanted = (number is null || number == report.Episode) && (task is null || task == report.Task);
            if (isWanted && (longest.Episode is null || report.Delay.Total > longest.Episode.Delay.Total))
            {
                longest = (report, CriticalPath.To(recorder.Current, report.EndedAt - report.Delay.Total));
            }
        };
        run.Execute(cancellation);
        return longest.Episode is null
            ? throw new InputException($"task {task} has no episode{(number is null ? "" : $" {number}")} in this run; "
                + "tasks are numbered from 0, and episodes from 1")
            : (longest.Episode, longest.Path, run);
    }

    /// <summary>Runs the scenario again and collects the time spans of an episode's activities, for a trace.</summary>
    /// <param name="wanted">Node names, such as "device 3". A span must mention one; empty to keep all spans.</param>
    public CausalTrace Trace(
        EpisodeReport explained, IReadOnlyCollection<string> wanted, CancellationToken cancellation)
    {
        var recorder = new CauseRecorder(new LadderCalendar(), planted);
        var run = CreateRun(recorder, explained.Episode, explained.Task);
        var start = explained.EndedAt - explained.Delay.Total;
        var names = new CauseNames(run.World);
        var check = BackboneFile.CreateNameCheck(scenario, run.World.Topology.Backbone);
        var trace = new CausalTrace(names, start, explained.EndedAt, TracedNodes.Resolve(wanted, names, check));
        recorder.Named += trace.Add;
        run.Execute(cancellation);
        return trace;
    }

    /// <summary>Records an episode for the animated replay in the report.</summary>
    /// <param name="task">Number of the task; null for the one whose episode is the longest.</param>
    /// <param name="mostEvents">The maximum number of events to keep; further events are thinned out.</param>
    public Recording Record(string label, int number, int? task, int mostEvents, CancellationToken cancellation)
    {
        var (episode, path, _) = FindLongestEpisode(number, task, cancellation);
        var recorder = new CauseRecorder(new LadderCalendar(), planted);
        var run = CreateRun(recorder, number, episode.Task);
        var recording = new Recording(label, run, episode, path, mostEvents);
        recorder.Named += recording.Add;
        run.Execute(cancellation);
        return recording;
    }

    /// <summary>Finds the episodes of a long operation, and the longest one with a passing fault.</summary>
    private (RecoveryWindow? Window, EpisodeReport? Stalled) FindRecovery(int? task, CancellationToken cancellation)
    {
        var own = Execute(new(scenario.Settings.Episodes, world => world), cancellation);
        var passing = new PassingFaults(scenario, own.Reports);

        // An election is not behind the mean, so a vote counts only if such a fault may have delayed it.
        var stalled = own.Reports.Where(one => (task is null || one.Task == task) && passing.Hit(one))
            .MaxBy(one => passing.CountOnVotes(one) > 0 ? one.Delay.Total : one.Delay.Total - one.Delay.GlobalChain);
        return (FindWindow(own, passing, cancellation), stalled);
    }

    /// <summary>Returns null if the design does not notice the lasting faults, or if they stop it in time.</summary>
    private RecoveryWindow? FindWindow(EndedRun own, PassingFaults passing, CancellationToken cancellation)
    {
        if (!RecoveryWindow.IsNeeded(scenario, own))
        {
            return null;
        }

        // After an election, the episodes would meet other traces than those of the mean.
        if (RecoveryWindow.HasTraces(own.Run) && !RecoveryWindow.HasRecurringTimeouts(scenario)
            && LastingFaults.ListOfSites(scenario).All(fault => fault.IsOutage))
        {
            return RecoveryWindow.AvoidTimeouts(scenario, passing);
        }

        return RecoveryWindow.FindOwn(scenario, own)
            ?? RecoveryWindow.Simulate(scenario, passing, change => Execute(change, cancellation));
    }

    /// <summary>Gives a world the faults behind the mean delay.</summary>
    private WorldOptions Settle(WorldOptions world) => _recovery?.Apply(world) ?? world;

    private RunChange ChangeRun(int episodes, Func<WorldOptions, WorldOptions>? change) =>
        new(episodes, world => change?.Invoke(Settle(world)) ?? Settle(world));

    private EndedRun Execute(RunChange run, CancellationToken cancellation, ResourceChange? change = null)
    {
        var factory = new RunFactory(scenario, _data.Value, () => CreateCalendar(change), _training);
        return EndedRun.Execute(factory.Create(replication, change: run), cancellation);
    }

    /// <summary>Runs the scenario with a change and returns its report of the explained episode.</summary>
    private EpisodeReport Rerun(
        EpisodeReport explained, CancellationToken cancellation, ResourceChange? change = null,
        Func<WorldOptions, WorldOptions>? world = null)
    {
        EpisodeReport? again = null;
        var run = CreateRun(CreateCalendar(change), explained.Episode, explained.Task, world);
        run.EpisodeCompleted += report =>
        {
            if (report.Episode == explained.Episode && report.Task == explained.Task)
            {
                again = report;
            }
        };
        run.Execute(cancellation);
        return again!;
    }

    /// <summary>Creates a calendar that applies changes of speed, but records no causes.</summary>
    private CauseRecorder CreateCalendar(ResourceChange? change) =>
        new(new LadderCalendar(), change is null ? planted : planted.Add(change)) { Remembers = false };

    /// <summary>Creates a run that lasts until an episode of a task has ended; null stands for all.</summary>
    /// <param name="isAlone">True to leave out the other tasks.</param>
    private SchemeRun CreateRun(
        IEventCalendar calendar, int? number, int? task, Func<WorldOptions, WorldOptions>? world = null,
        bool isAlone = false)
    {
        // A slow task need not reach the episode of a fast one. A load may have taken all tasks beyond their last.
        var episodes = Load.HasUnequalTasks && !isAlone && !HasTotalLoad ? null : number;
        var run = new RunFactory(scenario, _data.Value, () => calendar, _training).Create(
            replication, change: ChangeRun(episodes ?? scenario.Settings.Episodes, world));

        // A load need not run on after the explained episode.
        run.World.TransactionMeter?.ExtendsRun = false;
        var hasEnded = false;
        run.ReportsExtraEpisodes = Load.HasUnequalTasks;
        run.IsWanted = one => !hasEnded && (!isAlone || one == task);
        run.EpisodeCompleted += report =>
            hasEnded |= (Load.HasUnequalTasks || isAlone) && report.Episode == number && report.Task == task;
        return run;
    }

    /// <summary>A run that differs from the explained one in a resource's speed or in the world's options.</summary>
    private sealed record WhatIf(
        string Condition, Cause Resource, ResourceChange? Change, Func<WorldOptions, WorldOptions>? ChangeWorld);
}
