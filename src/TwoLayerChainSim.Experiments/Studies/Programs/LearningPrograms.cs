using TwoLayerChainSim.Experiments.Measurements;
using TwoLayerChainSim.Experiments.Scenario;
using TwoLayerChainSim.Model.Learning;
using TwoLayerChainSim.Model.Learning.Privacy;
using TwoLayerChainSim.Model.Schemes;

namespace TwoLayerChainSim.Experiments.Studies.Programs;

/// <summary>The users' programs that train or aggregate in one study.</summary>
/// <remarks>
/// A program is introduced before the first run: it is started, describes itself and passes a self-check. Disposing
/// this object ends all processes.
/// </remarks>
internal sealed class LearningPrograms : IDisposable
{
    private const string ProgramKey = "learning.program";
    private const string RuleKey = "aggregation.rule";
    private const string DataKey = "learning.data";
    private const string PartitionKey = "learning.partition";

    private readonly Dictionary<(ProgramCommand Command, ulong Seed), Entry> _programs = [];
    private readonly Dictionary<ResolvedScenario, ResolvedScenario> _introduced = [];
    private readonly HashSet<string> _reportedWarnings = [];
    private readonly OverwrittenFiles _overwritten = new();
    private readonly ProgramRecord _hashes;
    private readonly CancellationToken _cancellation;
    private readonly CancellationTokenRegistration _stopOnCancellation;
    private int _runs;

    /// <param name="cancellation">Kills all processes at once.</param>
    /// <param name="location">The destination of the results; null if none are written.</param>
    public LearningPrograms(CancellationToken cancellation, ResultLocation? location = null)
    {
        _hashes = new ProgramRecord(location);
        _cancellation = cancellation;
        _stopOnCancellation = cancellation.Register(StopAll);
    }

    /// <summary>Receives the notes and warnings about the programs; null to drop them.</summary>
    public Action<string>? Notify { get; init; }

    /// <summary>Returns the notes about the programs of some runs, as sentences for a report.</summary>
    public static IEnumerable<string> ListNotes(IEnumerable<PlannedRun> runs) => List(runs, facts => facts.Notes);

    /// <summary>Returns the warnings about the programs of some runs, as sentences for an answer.</summary>
    public static IEnumerable<string> ListWarnings(IEnumerable<PlannedRun> runs) => List(runs, facts => facts.Warnings);

    /// <summary>Introduces the program of a scenario, unless that has been done.</summary>
    /// <returns>The scenario with the program's facts and hash; the scenario itself if it has no program.</returns>
    /// <exception cref="InputException">The program fails, has changed, or does not fit the scenario.</exception>
    public ResolvedScenario Introduce(ResolvedScenario scenario)
    {
        var learning = scenario.Settings.World.Learning;
        if (learning.Program.IsNone || learning.ProgramFacts is not null)
        {
            return scenario;
        }

        if (_introduced.TryGetValue(scenario, out var known))
        {
            return known;
        }

        var hashed = _hashes.VerifyAndRecord(scenario);
        var facts = GetOrStart(hashed).Facts;
        ValidateFit(scenario, facts);
        var fitted = facts.Data is null ? hashed : FitDefaultsToData(hashed, facts.Data);
        var introduced = fitted.WithProgramFacts(AddMismatches(fitted, facts));
        WarnOfIgnoredKeys(introduced);

        // Resolving the keys again restores the defaults of the built-in model.
        return _introduced[scenario] = facts.HasOnlyRules ? introduced.Changed() : introduced;
    }

    /// <summary>
    /// Returns the runs with their programs introduced. Their computing cost is estimated again, because the size of
    /// the model is now known.
    /// </summary>
    public ImmutableArray<PlannedRun> Introduce(IReadOnlyList<PlannedRun> runs)
    {
        // A program is checked once, with the first scenario that uses it, and a timing-only scenario skips most of the
        // check. Scenarios that train therefore go first.
        foreach (var run in runs.Where(run => run.Trains))
        {
            Introduce(run.Scenario);
        }

        return [.. runs.Select(Introduce)];
    }

    /// <summary>Creates the trainer for one run of an introduced scenario; null if no program trains.</summary>
    /// <param name="threads">Number of devices that train in parallel, at least 1.</param>
    public ProgramTrainer? CreateTrainer(ResolvedScenario scenario, SimulatedWorld world, DigitData data, int threads)
    {
        if (FindEntry(scenario) is not (var program, { HasOnlyRules: false } facts))
        {
            return null;
        }

        var repeatsFirstRequest = world.Streams.Replication == 0 && !facts.GaveDifferentUpdates;
        return new ProgramTrainer(program, facts, data, threads, repeatsFirstRequest, CanCorruptModel(world.Options));
    }

    /// <summary>
    /// Creates the program's own aggregation for one run. Returns null if a built-in rule aggregates, or if the program
    /// keeps state, in which case the process from <see cref="CreateSession"/> aggregates.
    /// </summary>
    /// <param name="world">The run's options, without attacks if its scheme ignores them.</param>
    public static ProgramAggregation? CreateAggregation(ReservedProcess process, WorldOptions world, DigitData data) =>
        world.Learning.ProgramFacts is { Aggregates: true, KeepsState: false } facts
            ? new ProgramAggregation(process, new ProgramRequests(facts, data), CanCorruptModel(world))
            : null;

    /// <summary>Returns the process for the rules of one run; null without a program.</summary>
    public ReservedProcess? Reserve(ResolvedScenario scenario, RuleLog? log) =>
        FindEntry(scenario) is { } entry ? new(entry.Program, Interlocked.Increment(ref _runs), log) : null;

    /// <summary>Creates the session of one learning task of a run; null unless the program keeps state.</summary>
    public ProgramSession? CreateSession(ResolvedScenario scenario, SimulatedWorld world, DigitData data)
    {
        var (program, facts) = _programs[GetKey(scenario)];
        return facts.KeepsState
            ? new ProgramSession(
                program, facts, data, world.Topology.PhysicalDeviceCount, CanCorruptModel(world.Options))
            : null;
    }

    /// <inheritdoc/>
    public void Dispose()
    {
        _stopOnCancellation.Dispose();
        foreach (var entry in _programs.Values)
        {
            entry.Program.Dispose();
        }

        // The loss depends on the number of threads, so it is no part of the stored answer.
        if (_overwritten.DescribeLoss() is { } loss)
        {
            WarnOnce(loss);
        }
    }

    private static IEnumerable<string> List(
        IEnumerable<PlannedRun> runs, Func<ProgramFacts, IEnumerable<string>> selectTexts) => runs
        .Select(run => run.Scenario.Settings.World.Learning.ProgramFacts)
        .OfType<ProgramFacts>()
        .SelectMany(selectTexts)
        .Distinct()
        .Select(text => $"{text}.");

    private static (ProgramCommand Command, ulong Seed) GetKey(ResolvedScenario scenario) =>
        (scenario.Settings.World.Learning.Program, scenario.Seed);

    /// <summary>Adapts the keys that the user left unset to a program's own data.</summary>
    private static ResolvedScenario FitDefaultsToData(ResolvedScenario scenario, DigitData data) =>
        !data.Owners.IsEmpty && !scenario.IsWritten(PartitionKey)
            ? scenario.With(new ScenarioOverride(PartitionKey, "natural")).Scenario!
            : scenario;

    /// <summary>
    /// Returns whether attacks, faults or privacy noise can corrupt the model. A model that diverges is then a result
    /// of the run, not an error of the program.
    /// </summary>
    private static bool CanCorruptModel(WorldOptions world) =>
        (world.Attacks.MaliciousFraction > 0 && world.Attacks.SpoilsUpdates)
        || world.Attacks.MalfunctioningMecNodes > 0
        || world.Attacks.MaliciousMecNodes > 0
        || !world.Faults.Faults.IsEmpty
        || world.Privacy.Noise != PrivacyNoise.None;

    /// <summary>
    /// Checks that the scenario agrees with the program on the source of the data and on aggregation.
    /// </summary>
    private static void ValidateFit(ResolvedScenario scenario, ProgramFacts facts)
    {
        var rule = scenario[RuleKey];
        if (facts.Aggregates && rule.Value.Text != rule.Key.Default)
        {
            throw CreateError(
                scenario,
                RuleKey,
                problem: $"found {rule.Value.Yaml}, but {ProgramKey} aggregates too",
                allowed: $"{rule.Key.Default}, or a program without aggregate");
        }

        if (scenario.Settings.World.Learning.Table is not null && !facts.HasOnlyRules)
        {
            throw CreateError(
                scenario, DataFiles.LabelKey, $"only the built-in model learns a table, not '{facts.Command}'",
                allowed: $"none; {ImageLimits.ProgramAdvice}");
        }

        if (scenario.Settings.IsBaseline && facts.KeepsState)
        {
            throw CreateError(
                scenario, DesignNames.Key, $"'{facts.Command}' keeps one federation, so it has no baselines",
                allowed: "a design other than local and pooled");
        }

        var expectsOwnData = scenario.Settings.World.Learning.Data == ImageOrigin.Program;
        if (expectsOwnData && facts.Data is null)
        {
            var problem = $"found program, but '{facts.Command}' has no data of its own";
            throw CreateError(scenario, DataKey, problem, allowed: "generated, idx");
        }

        if (!expectsOwnData && facts.Data is not null)
        {
            throw CreateError(scenario, DataKey, $"'{facts.Command}' has data of its own", allowed: "program");
        }
    }

    /// <summary>Creates an error about a key. If the key was not written, the error points to the program.</summary>
    private static InputException CreateError(ResolvedScenario scenario, string key, string problem, string allowed)
    {
        var origin = scenario.FindOrigin([key, ProgramKey]);
        return new InputException([new ScenarioDiagnostic(Severity.Error, origin, key, problem, allowed)]);
    }

    /// <summary>Adds a warning for each setting that does not fit the program, and reports each one once.</summary>
    private ProgramFacts AddMismatches(ResolvedScenario scenario, ProgramFacts facts)
    {
        // The answer has a caveat of its own for an attack that never acted.
        if (ProgramMismatches.DescribeIgnoredLabelAttack(scenario, facts) is { } ignoredAttack)
        {
            WarnOnce(ignoredAttack);
        }

        string[] mismatches = [.. ProgramMismatches.Find(scenario, facts)];
        Array.ForEach(mismatches, WarnOnce);
        return facts with { Warnings = [.. facts.Warnings, .. mismatches] };
    }

    private void WarnOfIgnoredKeys(ResolvedScenario scenario)
    {
        // The user did not write the alternatives that a review of assumptions tries.
        var warnings = IgnoredKeys.ListLeftToProgram(scenario).Where(item => item.Origin.Source != "--assumptions");
        foreach (var warning in warnings)
        {
            WarnOnce($"{warning.Origin}: {warning.Key}: {warning.Message}");
        }
    }

    private void WarnOnce(string warning)
    {
        if (_reportedWarnings.Add(warning))
        {
            Notify?.Invoke($"warning: {warning}");
        }
    }

    private PlannedRun Introduce(PlannedRun run)
    {
        var scenario = Introduce(run.Scenario);
        return scenario == run.Scenario
            ? run
            : run with
            {
                Scenario = scenario,

                // Consensus trials use no model, so their cost does not change.
                Size = run.Trials is null ? WorkEstimate.EstimateRun(scenario) : run.Size,
            };
    }

    private Entry? FindEntry(ResolvedScenario scenario) =>
        scenario.Settings.World.Learning.Program.IsNone ? null : _programs[GetKey(scenario)];

    private Entry GetOrStart(ResolvedScenario scenario)
    {
        if (_programs.TryGetValue(GetKey(scenario), out var known))
        {
            return known;
        }

        var learning = scenario.Settings.World.Learning;
        var timeout = TimeSpan.FromSeconds(learning.ProgramTimeout.TotalSeconds);
        var program = new LearningProgram(learning.Program, scenario.Seed, timeout, _cancellation)
        {
            TypicalDevices = scenario.Settings.World.MecNodes * scenario.Settings.World.DevicesPerMec,
            Overwritten = _overwritten,
        };
        ProgramFacts facts;
        try
        {
            using var stopOnCancellation = _cancellation.Register(program.Stop);

            facts = program.Introduce(scenario.Trains, hello => ProgramIntroduction.Complete(scenario, program, hello));
        }
        catch (Exception exception)
        {
            program.Dispose();
            if (exception is not ProgramException)
            {
                throw;
            }

            var error =
                new ScenarioDiagnostic(Severity.Error, scenario[ProgramKey].Origin, ProgramKey, exception.Message);
            throw new InputException([error], exception);
        }

        var notices = facts.Notes.Select(note => $"note: {note}")
            .Concat(facts.Warnings.Select(warning => $"warning: {warning}"));
        foreach (var notice in notices)
        {
            Notify?.Invoke(notice);
        }

        lock (_programs)
        {
            return _programs[GetKey(scenario)] = new Entry(program, facts);
        }
    }

    private void StopAll()
    {
        lock (_programs)
        {
            foreach (var entry in _programs.Values)
            {
                entry.Program.Stop();
            }
        }
    }

    private sealed record Entry(LearningProgram Program, ProgramFacts Facts);
}
