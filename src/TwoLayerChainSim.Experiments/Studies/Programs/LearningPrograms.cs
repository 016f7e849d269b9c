using TwoLayerChainSim.Experiments.Measurements;
using TwoLayerChainSim.Experiments.Scenario;
using TwoLayerChainSim.Model.Learning;
using TwoLayerChainSim.Model.Learning.Aggregation;
using TwoLayerChainSim.Model.Ledger;

namespace TwoLayerChainSim.Experiments.Studies.Programs;

/// <summary>The programs of a study that train in place of the built-in model, from the first question until all runs are done.</summary>
internal sealed class LearningPrograms : IDisposable
{
    private const string Key = "learning.program", Rule = "aggregation.rule";

    private readonly Dictionary<(ProgramCommand Command, ulong Seed), (LearningProgram Program, ProgramFacts Facts)> _programs = [];
    private readonly Dictionary<ResolvedScenario, ResolvedScenario> _introduced = [];
    private readonly ProgramRecord _record;
    private readonly CancellationToken _cancellation;
    private readonly CancellationTokenRegistration _stop;
    private long _runs;

    /// <param name="cancellation">Ends all of them at once.</param>
    /// <param name="location">The destination of the results; null if none are written.</param>
    public LearningPrograms(CancellationToken cancellation, ResultLocation? location = null)
    {
        _record = new ProgramRecord(location);
        _cancellation = cancellation;
        _stop = cancellation.Register(() =>
        {
            lock (_programs)
            {
                foreach (var (program, _) in _programs.Values)
                {
                    program.Stop();
                }
            }
        });
    }

    /// <summary>Asks the program of a scenario about its model.</summary>
    /// <returns>The scenario with the answer and with what identifies the program; the same one when it has none.</returns>
    /// <exception cref="InputException">The program does not answer, is another one, or does not fit the scenario.</exception>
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

        var recorded = _record.VerifyAndRecord(scenario);
        var facts = FactsOf(recorded);
        if (facts.Aggregates && scenario[Rule].Value.Text != scenario[Rule].Key.Default)
        {
            throw Wrong(
                scenario, Rule, $"found {scenario[Rule].Value.Yaml}, but {Key} aggregates too",
                $"{scenario[Rule].Key.Default}, or a program without aggregate");
        }

        if (learning.Data == ImageOrigin.Program && facts.Data is null)
        {
            throw Wrong(scenario, "learning.data", $"found program, but '{learning.Program}' has no data of its own", "generated, idx");
        }

        if (learning.Data != ImageOrigin.Program && facts.Data is not null)
        {
            throw Wrong(scenario, "learning.data", $"'{learning.Program}' has data of its own", "program");
        }

        return _introduced[scenario] = recorded.Knowing(facts);
    }

    /// <summary>The same runs, of which those that follow from a program know its model.</summary>
    public ImmutableArray<PlannedRun> Introduce(IEnumerable<PlannedRun> runs) =>
    [
        .. runs.Select(run => Introduce(run.Scenario) is var known && known == run.Scenario ? run : run with
        {
            Scenario = known,
            Size = run.Trials is null ? WorkEstimate.Of(known) : run.Size,
        }),
    ];

    /// <summary>What trains in the runs of a scenario.</summary>
    /// <param name="threads">Devices that train at the same time, at least 1.</param>
    public ITrainer TrainerOf(ResolvedScenario scenario, DigitData data, int threads)
    {
        var (program, facts) = Find(scenario);
        return new ProgramTrainer(program, facts, data, threads);
    }

    /// <summary>Aggregation of a run by the program; null where a rule does it.</summary>
    public ProgramAggregation? AggregationOf(ResolvedScenario scenario, ITrainer trainer) =>
        Find(scenario) is { Facts.Aggregates: true, Program: var program }
            ? new(program, (ProgramTrainer)trainer, Interlocked.Increment(ref _runs))
            : null;

    /// <inheritdoc/>
    public void Dispose()
    {
        _stop.Dispose();
        foreach (var (program, _) in _programs.Values)
        {
            program.Dispose();
        }
    }

    private ProgramFacts FactsOf(ResolvedScenario scenario)
    {
        var learning = scenario.Settings.World.Learning;
        var key = (learning.Program, scenario.Seed);
        if (_programs.TryGetValue(key, out var known))
        {
            return known.Facts;
        }

        var program = new LearningProgram(
            learning.Program, scenario.Seed, TimeSpan.FromSeconds(learning.ProgramTimeout.TotalSeconds), _cancellation);
        try
        {
            var facts = program.Introduce();
            lock (_programs)
            {
                _programs[key] = (program, facts);
            }

            return facts;
        }
        catch (ProgramException exception)
        {
            program.Dispose();
            throw new InputException([new ScenarioDiagnostic(Severity.Error, scenario[Key].Origin, Key, exception.Message)], exception);
        }
    }

    private (LearningProgram Program, ProgramFacts Facts) Find(ResolvedScenario scenario) =>
        _programs[(scenario.Settings.World.Learning.Program, scenario.Seed)];

    private static InputException Wrong(ResolvedScenario scenario, string key, string problem, string allowed)
    {
        var origin = scenario[scenario[key].Origin == ValueOrigin.Default ? Key : key].Origin;
        return new([new ScenarioDiagnostic(Severity.Error, origin, key, problem, allowed)]);
    }
}

/// <summary>Aggregation by the program in one run, whose process remembers what it wants to until the run ends.</summary>
/// <param name="run">Tells the run from all others.</param>
internal sealed class ProgramAggregation(LearningProgram program, ProgramTrainer trainer, long run)
{
    private readonly Lock _gate = new();
    private ProgramProcess? _process;

    /// <summary>The next global model of a task.</summary>
    public float[] Aggregate(int task, GlobalModel model, IReadOnlyList<ModelUpdate> updates)
    {
        lock (_gate)
        {
            _process ??= program.Take(_ => true);
            try
            {
                return trainer.Aggregate(_process, run, task, model, updates);
            }
            catch
            {
                program.Remove(_process);
                _process = null;
                throw;
            }
        }
    }

    /// <summary>Lets others have the process.</summary>
    public void End()
    {
        if (_process is { } process)
        {
            program.Return(process);
        }
    }
}
