using TwoLayerChainSim.Scenarios.Files.Inputs;
using TwoLayerChainSim.Studies.Running;
using TwoLayerChainSim.Studies.Storage;

namespace TwoLayerChainSim.Commands.Calibrate;

/// <summary>The runs that predict the rows of a measurements file, for each set of constants that is tried.</summary>
/// <remarks>Rows with the same setup share their runs. All trials use the same random numbers.</remarks>
internal sealed class CalibrationTrials(ResolvedScenario scenario, MeasuredFile file)
{
    private readonly Dictionary<string, int> _trials = [];

    public ResolvedScenario Scenario => scenario;

    /// <summary>Plans the runs of some rows. Constants that are not listed keep the scenario's values.</summary>
    public PlannedRun[] PlanRuns(IEnumerable<MeasuredRow> rows, ImmutableArray<FitConstant> constants) =>
        [.. Plan(rows, constants).Values.SelectMany(runs => runs)];

    /// <summary>Runs each setup once, before anything is written, to check that every row gets a value.</summary>
    /// <exception cref="InputException">The simulation does not report the metric of a row.</exception>
    public Preparation Check(StudyRunner runner)
    {
        var runs = Plan(file.Rows, constants: []);
        var prepared = runner.Prepare(scenario, [.. runs.Values.SelectMany(replications => replications)]);
        var results = runner.Simulate(scenario, [.. runs.Values.Select(replications => replications[0])]);
        foreach (var row in file.Rows)
        {
            var result = results.First(result => result.Run == runs[row.Setup][0].Key);
            if (double.IsNaN(Mean(row, [result])))
            {
                throw file.Error(row.Line, "metric", $"the simulation of this row has no {row.Metric.Name}; "
                    + (result.Outcome.Reason
                        ?? "check that the scheme reports it, that its chain can decide, "
                            + "and for client_wait that consensus.client is set"));
            }
        }

        return prepared;
    }

    /// <summary>Returns each row with its simulated value, which is NaN if the constants are invalid.</summary>
    public ImmutableArray<PredictedRow> Predict(
        StudyRunner runner, IReadOnlyList<MeasuredRow> rows, ImmutableArray<FitConstant> constants)
    {
        try
        {
            var runs = Plan(rows, constants);
            runner.Run(scenario, [.. runs.Values.SelectMany(replications => replications)]);
            return [.. rows.Select(row => new PredictedRow(row, Mean(row, runner.Run(scenario, runs[row.Setup]))))];
        }
        catch (InputException)
        {
            // Check has accepted the rows. On NaN, the fit tries again with a smaller change.
            return [.. rows.Select(row => new PredictedRow(row, double.NaN))];
        }
    }

    /// <summary>
    /// Returns the trial number of a set of constants. The first set, the scenario's own values, is trial 0.
    /// </summary>
    public int GetTrialNumber(ImmutableArray<FitConstant> constants)
    {
        var changed = constants.Where(constant => constant.Value != scenario[constant.Key.Path].Value.Number);
        var name = string.Join(',', changed.Select(constant => constant.Phrase));
        _trials.TryAdd(name, _trials.Count);
        return _trials[name];
    }

    /// <summary>
    /// Averages a row's metric over the replications. Each replication gives its value for all tasks or the whole run
    /// if the metric has one, and otherwise the mean over its episodes.
    /// </summary>
    private static double Mean(MeasuredRow row, IEnumerable<ReplicationResult> results) => results.Average(result =>
    {
        var values = result.Measurements.Where(measurement => measurement.Metric.Name == row.Metric.Name).ToArray();
        if (values.FirstOrDefault(measurement => measurement.Task.Length == 0).Value is { } ofAllTasks)
        {
            return ofAllTasks;
        }

        var runLevel = values.Where(measurement => measurement.Episode is null).ToArray();
        return (runLevel.Length > 0 ? runLevel : values).Average(measurement => measurement.Value) ?? double.NaN;
    });

    private Dictionary<string, PlannedRun[]> Plan(
        IEnumerable<MeasuredRow> rows, ImmutableArray<FitConstant> constants) =>
        rows.DistinctBy(row => row.Setup).ToDictionary(row => row.Setup, row =>
        {
            var point = scenario.Changed([.. row.Keys, .. constants.Select(constant => constant.Override)]);
            var firstLineOfSetup = file.Rows.First(other => other.Setup == row.Setup).Line;
            SweptValue[] swept = [new("trial", $"{GetTrialNumber(constants)}"), new("line", $"{firstLineOfSetup}")];
            return Study.FromScenario(point).PlanRuns().Select(run => run with
            {
                Key = new RunKey(scenario.Name, run.Key.Scheme, swept, run.Key.Replication, run.Key.Seed),
            }).ToArray();
        });
}

/// <summary>A measured row with its simulated value, which is NaN if a run gave none.</summary>
internal sealed record PredictedRow(MeasuredRow Row, double Simulated)
{
    /// <summary>The relative error: positive where the simulation is too high.</summary>
    public double Error => (Simulated / Row.Value) - 1;

    public bool IsWithin(double tolerance) => Math.Abs(Error) <= tolerance;
}
