using TwoLayerChainSim.Model.Learning;
using TwoLayerChainSim.Scenarios.Files.Inputs;
using TwoLayerChainSim.Scenarios.Resolving;
using TwoLayerChainSim.Studies.Grids;
using TwoLayerChainSim.Studies.Grids.Forecasts;
using TwoLayerChainSim.Studies.Programs.Processes;
using TwoLayerChainSim.Studies.Programs.Sources;
using TwoLayerChainSim.Studies.Warnings;

namespace TwoLayerChainSim.Studies.Programs;

/// <summary>The users' programs that train or aggregate in one study.</summary>
/// <remarks>
/// A program is introduced before the first run: it is started, describes itself and passes a self-check. Disposing
/// this object ends all processes.
/// </remarks>
internal sealed class LearningPrograms : IDisposable
{
    private const string ProgramKey = "learning.program";

    private readonly Dictionary<(ProgramCommand Command, ulong Seed), Entry> _programs = [];
    private readonly Dictionary<ResolvedScenario, ResolvedScenario> _introduced = [];
    private readonly HashSet<string> _reportedWarnings = [];
    private readonly OverwrittenFiles _overwritten = new();
    private readonly ProgramRecord _hashes = new();
    private readonly CancellationToken _cancellation;
    private readonly CancellationTokenRegistration _stopOnCancellation;
    private int _runs;

    /// <param name="cancellation">Kills all processes at once.</param>
    public LearningPrograms(CancellationToken cancellation)
    {
        _cancellation = cancellation;
        _stopOnCancellation = cancellation.Register(StopAll);
    }

    /// <summary>Receives the notes and warnings about the programs; null to drop them.</summary>
    public Action<string>? Notify { get; init; }

    /// <summary>Returns the notes about the programs of some runs, as sentences for a report.</summary>
    public static IEnumerable<string> ListNotes(IEnumerable<PlannedRun> runs) =>
        List(runs, facts => facts.Notes).Select(LocalPaths.Shorten);

    /// <summary>Returns the warnings about the programs of some runs, as sentences for an answer.</summary>
    public static IEnumerable<string> ListWarnings(IEnumerable<PlannedRun> runs) =>
        List(runs, facts => facts.Warnings).Select(LocalPaths.Shorten);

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
        ProgramFit.Validate(scenario, facts);
        var fitted = ProgramFit.AdaptDefaults(hashed, facts);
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
        foreach (var run in runs.Where(run => run.ReportsScores))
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
        return new ProgramTrainer(
            program, facts, data, threads, repeatsFirstRequest, Divergence.IsPossible(world.Options));
    }

    /// <summary>Returns the process for the rules of one run; null without a program.</summary>
    public ReservedProcess? Reserve(ResolvedScenario scenario, RuleLog? log) =>
        FindEntry(scenario) is { } entry ? new(entry.Program, Interlocked.Increment(ref _runs), log) : null;

    /// <summary>Creates the session of one learning task of a run; null unless the program keeps state.</summary>
    public ProgramSession? CreateSession(ResolvedScenario scenario, SimulatedWorld world, DigitData data)
    {
        var (program, facts) = _programs[GetKey(scenario)];
        return facts.KeepsState
            ? new ProgramSession(
                program, facts, data, world.Topology.PhysicalDeviceCount, Divergence.IsPossible(world.Options))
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
