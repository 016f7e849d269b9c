using System.Collections.Concurrent;
using TwoLayerChainSim.Experiments.Measurements;
using TwoLayerChainSim.Experiments.Scenario;
using TwoLayerChainSim.Experiments.Studies.Programs;

namespace TwoLayerChainSim.Experiments.Studies.Calibration;

/// <summary>The simulation of the rows of a measurements file, for the command <c>calibrate</c>.</summary>
/// <remarks>
/// Each row gives a measured value and its setup: the scenario values under which it was measured. Rows with the same
/// setup share their runs. The constants are the scenario keys that the command may change to fit the measurements.
/// Each set of values that it tries for them is a trial. All trials use the same random numbers.
/// </remarks>
internal sealed class CalibrationRuns(
    ResolvedScenario scenario, MeasuredFile file, ExperimentSettings settings, LearningPrograms programs,
    IProgress<ExperimentProgress> progress, CancellationToken cancellation)
{
    /// <summary>
    /// The columns that identify a run: its trial number and the first line of the file that has its setup.
    /// </summary>
    public static readonly ImmutableArray<string> Columns = ["trial", "line"];

    private readonly Dictionary<string, int> _trials = [];

    /// <summary>
    /// Runs each setup once, before anything is written, to check that every row has a simulated value.
    /// </summary>
    /// <returns>The planned runs of all replications, and the image data sets that they use.</returns>
    /// <exception cref="InputException">The simulation does not report the metric of a row.</exception>
    public (IReadOnlyList<PlannedRun> Runs, IReadOnlyList<DataSource> Data) Check()
    {
        // These runs are not stored, so their keys need no hash of a result folder's configuration.
        var runs = Plan(file.Rows, constants: [], configurationHash: "");
        var results = new ConcurrentDictionary<RunKey, ReplicationResult>();
        PlannedRun[] all = [.. runs.Values.SelectMany(replications => replications)];

        // Run only replication 0, by reporting the others as done.
        var data = Execute(all, isDone: run => run.Replication > 0, keep: result => results[result.Run] = result);
        foreach (var row in file.Rows)
        {
            var result = results[runs[row.Setup][0].Key];
            if (double.IsNaN(Mean(row, [result])))
            {
                // If the run failed or was skipped, CensoredBecause says why.
                throw file.Error(row.Line, "metric", $"the simulation of this row has no {row.Metric.Name}; "
                    + (result.CensoredBecause
                        ?? "check that the scheme reports it, that its chain can decide, "
                            + "and for client_wait that consensus.client is set"));
            }
        }

        return (all, data);
    }

    /// <summary>Returns the simulated value of each row, or NaN. Runs already in the folder are not repeated.</summary>
    public double[] Simulate(
        ResultFolder folder, IReadOnlyList<MeasuredRow> rows, ImmutableArray<FitConstant> constants)
    {
        try
        {
            var runs = Plan(rows, constants, folder.Plan.Configuration);
            var missing = runs.Values.SelectMany(replications => replications)
                .Where(run => !folder.Holds(run.Key)).ToArray();
            if (missing.Length > 0)
            {
                Execute(missing, isDone: folder.Holds, keep: folder.Append);
            }

            return [.. rows.Select(row => Mean(row, runs[row.Setup].Select(run => folder.Find(run.Key)!)))];
        }
        catch (InputException)
        {
            // Check has accepted the rows, so this trial's constants must be invalid. On NaN, the fit tries again with
            // a smaller change.
            return [.. rows.Select(_ => double.NaN)];
        }
    }

    /// <summary>
    /// Returns the trial number of a set of constants. The first set, the scenario's own values, is trial 0.
    /// </summary>
    public int GetTrialNumber(ImmutableArray<FitConstant> constants)
    {
        // A trial is identified by the constants that differ from the scenario's values. A constant's Phrase is a text
        // with its key and its value.
        var changed = constants.Where(constant => constant.Value != scenario[constant.Key.Path].Value.Number);
        var name = string.Join(',', changed.Select(constant => constant.Phrase));
        _trials.TryAdd(name, _trials.Count);
        return _trials[name];
    }

    /// <summary>
    /// Averages a row's metric over the replications. Each replication gives its value for the whole run if the metric
    /// has one, and otherwise the mean over its episodes.
    /// </summary>
    private static double Mean(MeasuredRow row, IEnumerable<ReplicationResult> results) => results.Average(result =>
    {
        var values = result.Measurements.Where(measurement => measurement.Metric.Name == row.Metric.Name).ToArray();
        var runLevel = values.Where(measurement => measurement.Episode is null).ToArray();
        return (runLevel.Length > 0 ? runLevel : values).Average(measurement => measurement.Value) ?? double.NaN;
    });

    /// <summary>Plans the replications of each distinct setup with the given constants.</summary>
    /// <param name="configurationHash">The hash of the result folder's configuration, which each run key holds.</param>
    private Dictionary<string, PlannedRun[]> Plan(
        IEnumerable<MeasuredRow> rows, ImmutableArray<FitConstant> constants, string configurationHash) =>
        rows.DistinctBy(row => row.Setup).ToDictionary(row => row.Setup, row =>
        {
            var withTrial = scenario.With([.. row.Keys, .. constants.Select(constant => constant.Override)]);
            var firstLineOfSetup = file.Rows.First(other => other.Setup == row.Setup).Line;

            // Identify the runs by trial and line, in the way that other studies identify them by axis values.
            SweptValue[] swept =
            [
                new SweptValue(Columns[0], $"{GetTrialNumber(constants)}"),
                new SweptValue(Columns[1], $"{firstLineOfSetup}"),
            ];
            return Study.FromScenario(withTrial.Scenario ?? throw new InputException(withTrial.Diagnostics)).PlanRuns()
                .Select(run => run with
                {
                    Key = new RunKey(scenario.Name, run.Key.Scheme, swept, run.Key.Replication, run.Key.Seed)
                    {
                        Configuration = configurationHash,
                    },
                }).ToArray();
        });

    private IReadOnlyList<DataSource> Execute(
        PlannedRun[] runs, Func<RunKey, bool> isDone, Action<ReplicationResult> keep)
    {
        // Load the data sets and create the factories that build the runs. Calendar creates each run's event calendar.
        var (data, factories) = Preparation.Create(scenario, runs, settings.Calendar, programs);
        new RunBatch(factories, runs, progress).Execute(isDone, keep, settings.Threads, cancellation);
        cancellation.ThrowIfCancellationRequested();
        return data;
    }
}

/// <summary>A measured row with its simulated value, which is NaN if a run gave none.</summary>
internal sealed record PredictedRow(MeasuredRow Row, double Simulated)
{
    /// <summary>The relative error: positive where the simulation is too high.</summary>
    public double Error => (Simulated / Row.Value) - 1;

    public bool IsWithin(double tolerance) => Math.Abs(Error) <= tolerance;
}
