using TwoLayerChainSim.Experiments.Scenario;
using TwoLayerChainSim.Experiments.Studies.Programs;
using TwoLayerChainSim.Model.Schemes;

namespace TwoLayerChainSim.Experiments.Studies;

/// <summary>Why an episode took its time.</summary>
/// <param name="Path">Its critical path; null when the chain of causes does not reach its beginning.</param>
/// <param name="Savings">What would have made it shorter, the most first.</param>
internal sealed record Explanation(
    string Scheme, EpisodeReport Episode, CriticalPath? Path, ImmutableArray<Saving> Savings, CauseNames Names);

/// <summary>The difference that one change makes to an episode, found by running it again.</summary>
/// <param name="If">Under which condition, e.g. <c>if no MEC node malfunctioned</c>.</param>
/// <param name="Time">By how much the episode is shorter; negative when it is longer.</param>
/// <param name="Resource">What took another time; without words for a fault that was left out.</param>
internal sealed record Saving(string If, SimDuration Time, Cause Resource);

/// <summary>
/// Explains an episode of a replication without training: one run that remembers causes, then one for each suspect in which only
/// that is changed, from the first instant of the episode on, with the same random numbers.
/// </summary>
/// <param name="scenario">One that does not train.</param>
/// <param name="planted">Resources that are slower in all these runs than the scenario says, for tests.</param>
internal sealed class Explainer(ResolvedScenario scenario, int replication, params ImmutableArray<ResourceChange> planted)
{
    /// <summary>For the first replication of a scenario, after the checks that a verb makes before its first run.</summary>
    /// <exception cref="InputException">A run is too large or cannot be built from the scenario.</exception>
    public static Explainer Of(ResolvedScenario scenario)
    {
        using var programs = new LearningPrograms(CancellationToken.None);
        scenario = programs.Introduce(scenario);
        Preparation.Of(scenario, Study.OfScheme(scenario).Runs());
        return new(scenario, 0);
    }

    /// <param name="number">Number of the episode, from 1; null for the longest.</param>
    /// <param name="threads">Runs at the same time, at least 1.</param>
    /// <param name="areKindsEnough">Whether to leave out single resources, which saves most of the runs.</param>
    /// <param name="task">Number of the task; null for the one whose episode is the longest.</param>
    public Explanation Explain(
        int? number, int threads, CancellationToken cancellation, bool areKindsEnough = false, int? task = null)
    {
        var (explained, path, first) = Longest(number, task, cancellation);
        var names = new CauseNames(first.World);
        var start = explained.EndedAt - explained.Delay.Total;
        var suspects = path is null ? [] : Suspects.Of(path, first.World.Simulator.Causes!.MeanSeconds);
        (string If, Cause Resource, Func<EpisodeReport> Again)[] changes =
        [
            .. suspects.Where(suspect => suspect.IsKind || !areKindsEnough).Select(suspect => (
                names.Condition(suspect), suspect.Resource,
                (Func<EpisodeReport>)(() => Again(explained, cancellation, new ResourceChange(suspect.Resource, suspect.Factor, start))))),
            .. WithoutFaults(explained.Episode).Select(fault => (
                fault.If, default(Cause), (Func<EpisodeReport>)(() => Again(explained, cancellation, world: fault.World)))),
        ];
        var savings = changes.AsParallel().AsOrdered().WithDegreeOfParallelism(threads).WithCancellation(cancellation)
            .Select(change => new Saving(change.If, explained.Delay.Total - change.Again().Delay.Total, change.Resource));
        return new(
            scenario.Settings.Scheme, explained, path,
            [.. savings.Where(saving => saving.Time != SimDuration.Zero).OrderByDescending(saving => saving.Time)], names);
    }

    /// <summary>The critical path of an episode; null when the chain of causes does not reach its beginning.</summary>
    public CriticalPath? PathOf(int number, int task, CancellationToken cancellation) =>
        Longest(number, task, cancellation).Path;

    /// <summary>The longest episode of one number or of all, and of one task or of all, with its path and its run.</summary>
    private (EpisodeReport Episode, CriticalPath? Path, SchemeRun Run) Longest(
        int? number, int? task, CancellationToken cancellation)
    {
        (EpisodeReport? Episode, CriticalPath? Path) longest = default;
        var recorder = new CauseRecorder(new LadderCalendar(), planted);
        var run = Create(recorder, number ?? scenario.Settings.Episodes);
        run.EpisodeCompleted += report =>
        {
            if ((number ?? report.Episode) == report.Episode && (task ?? report.Task) == report.Task
                && !(report.Delay.Total <= longest.Episode?.Delay.Total))
            {
                longest = (report, CriticalPath.To(recorder.Current, report.EndedAt - report.Delay.Total));
            }
        };
        run.Execute(cancellation);
        return (longest.Episode!, longest.Path, run);
    }

    /// <summary>All that took time in an episode and has a name.</summary>
    /// <param name="wanted">Words of which one must stand in what is kept; none for everything.</param>
    public CausalTrace Trace(EpisodeReport explained, IReadOnlyCollection<string> wanted, CancellationToken cancellation)
    {
        var recorder = new CauseRecorder(new LadderCalendar(), planted);
        var run = Create(recorder, explained.Episode);
        var trace = new CausalTrace(new(run.World), explained.EndedAt - explained.Delay.Total, explained.EndedAt, wanted);
        recorder.Named += trace.Add;
        run.Execute(cancellation);
        return trace;
    }

    /// <summary>An episode as the player shows it.</summary>
    /// <param name="task">Number of the task; null for the one whose episode is the longest.</param>
    public Recording Record(string label, int number, int? task, int mostEvents, CancellationToken cancellation)
    {
        var (episode, path, _) = Longest(number, task, cancellation);
        var recorder = new CauseRecorder(new LadderCalendar(), planted);
        var run = Create(recorder, number);
        var recording = new Recording(label, run, episode, path, mostEvents);
        recorder.Named += recording.Add;
        run.Execute(cancellation);
        return recording;
    }

    private EpisodeReport Again(
        EpisodeReport explained, CancellationToken cancellation, ResourceChange? change = null,
        Func<WorldOptions, WorldOptions>? world = null)
    {
        EpisodeReport? again = null;
        var changes = change is null ? planted : planted.Add(change);
        var run = Create(new CauseRecorder(new LadderCalendar(), changes) { Remembers = false }, explained.Episode, world);
        run.EpisodeCompleted += report =>
            again = report.Episode == explained.Episode && report.Task == explained.Task ? report : again;
        run.Execute(cancellation);
        return again!;
    }

    private SchemeRun Create(IEventCalendar calendar, int episodes, Func<WorldOptions, WorldOptions>? world = null) =>
        new RunFactory(scenario, data: null, () => calendar).Create(
            replication, change: new(episodes, world ?? (options => options)));

    /// <summary>The worlds in which one of the things that go wrong in an episode does not.</summary>
    private IEnumerable<(string If, Func<WorldOptions, WorldOptions> World)> WithoutFaults(int episode)
    {
        var (attacks, faults) = (scenario.Settings.World.Attacks, scenario.Settings.World.Faults.Faults);
        if (attacks is { MalfunctioningMecNodes: > 0, MalfunctionStrength: > 0 })
        {
            yield return ("if no MEC node malfunctioned", world => world with
            {
                Attacks = attacks with { LastMalfunction = episode - 1 },
            });
        }

        foreach (var fault in faults.Where(fault => fault.FirstEpisode <= episode && fault.LastEpisode >= episode))
        {
            yield return ($"without the fault {(fault.Name.Length > 0 ? fault.Name : fault.Kind.Name)}", world => world with
            {
                Faults = new(faults.Replace(fault, fault with { LastEpisode = episode - 1 })),
            });
        }
    }
}
