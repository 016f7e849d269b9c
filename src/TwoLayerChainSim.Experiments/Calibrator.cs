using System.Text;
using TwoLayerChainSim.Experiments.Measurements;
using TwoLayerChainSim.Experiments.Reports;
using TwoLayerChainSim.Experiments.Scenario;
using TwoLayerChainSim.Experiments.Studies;
using TwoLayerChainSim.Experiments.Studies.Calibration;

namespace TwoLayerChainSim.Experiments;

/// <summary>
/// The command <c>calibrate</c>. It reads a file in which each row is a value measured on a real system. It fits
/// constants of a scenario (the values of numeric keys) to some of the rows, and tests them on the other rows.
/// </summary>
/// <param name="file">The measurements.</param>
/// <param name="clock">The wall clock, used only for folder names and timing.json.</param>
internal sealed class Calibrator(MeasuredFile file, CalibrationOptions options, TimeProvider clock)
{
    /// <summary>Calibrates a scenario and writes the result folder.</summary>
    /// <exception cref="InputException">A row or a key is invalid; nothing was written.</exception>
    public ExperimentOutcome Run(
        ResolvedScenario scenario,
        ExperimentSettings settings,
        IProgress<ExperimentProgress> progress,
        CancellationToken cancellation)
    {
        var candidates = FitConstant.Candidates(scenario, file, options.Keys);
        return new StudyPipeline(settings, clock, progress, cancellation).Execute(programs =>
        {
            // Introduce asks the user's training program, if there is one, about its model and records the answer.
            var withPrograms = programs.Introduce(scenario);
            var simulator = new CalibrationRuns(withPrograms, file, settings, programs, progress, cancellation);

            // Check that the simulation reports the metric of every row. Check returns the planned runs of the scenario
            // before any fitting, and the data sets that they use.
            var (runs, data) = simulator.Check();
            var plan = CreatePlan(StudyFacts.RecordInputs(withPrograms, runs, data));
            return new PreparedCalibration(plan, withPrograms, simulator, file, options.Tolerance)
            {
                Points = runs,
                Facts = StudyFacts.Collect(withPrograms, runs, data),
                Candidates = candidates,
                AreKeysGiven = options.Keys.Count > 0,
            };
        });
    }

    /// <summary>
    /// Creates the plan of the result folder. Its config.yaml includes the hash of the measurements, so that
    /// <c>--resume</c> rejects runs that were made for other measurements.
    /// </summary>
    private ResultPlan CreatePlan(ResolvedScenario scenario)
    {
        var fileHash = FileHash.Compute(File.ReadAllBytes(file.Path));
        var configYaml = StudyFacts.FormatConfig(scenario, options.FormatComment(fileHash), runs: null);

        // Every run id begins with a hash of config.yaml. In an ordinary study, that hash is scenario.Configuration.
        // The hash of a calibration is cut to the same length.
        var runIdPrefix = FileHash.Compute(Encoding.UTF8.GetBytes(configYaml))[..scenario.Configuration.Length];

        // The plan is open: it lists no runs in advance, because the fit decides which runs are needed.
        return new ResultPlan(scenario.Name, configYaml, CalibrationRuns.Columns, runs: [])
        {
            IsOpen = true,
            Configuration = runIdPrefix,
        };
    }

    /// <summary>The pipeline steps of a calibration.</summary>
    private sealed class PreparedCalibration(
        ResultPlan plan, ResolvedScenario scenario, CalibrationRuns simulator, MeasuredFile file, double tolerance)
        : IPreparedStudy
    {
        private ImmutableArray<FitConstant> _constants = [];
        private ImmutableArray<PredictedRow> _predictions = [];
        private string[] _fitRemarks = [];

        public ResultPlan Plan => plan;

        /// <summary>The planned runs before any fitting. They cover every point (combination of settings).</summary>
        public required IReadOnlyList<PlannedRun> Points { get; init; }

        public required ExperimentFacts Facts { get; init; }

        /// <summary>The constants that the fit may change.</summary>
        public required ImmutableArray<FitConstant> Candidates { get; init; }

        /// <summary>True if the user named the candidates; otherwise the fit selects among them.</summary>
        public required bool AreKeysGiven { get; init; }

        public void Run(ResultFolder folder)
        {
            MeasuredRow[] fittedRows = [.. file.Rows.Where(row => row.IsFitted)];

            // The fit calls this function with each set of constants that it tries.
            var fit = new ConstantFit(
                constants => [.. Predict(folder, fittedRows, constants).Select(row => row.Error)]);
            _constants = fit.Run(Candidates, areNamed: AreKeysGiven);
            _fitRemarks = [.. fit.Remarks];
            _predictions = [.. Predict(folder, file.Rows, _constants)];
        }

        public StudyAnalysis Analyse(ResultFolder folder)
        {
            var answer = new CalibrationAnswer(file, _constants, _predictions, tolerance);
            CalibratedScenario.Write(folder, scenario, _constants, answer.Headline);

            // Summarise whether the ledgers stayed safe and live. The calibration expects no particular verdict.
            var ledgers = new LedgerVerdicts(folder.Results(), expected: null);
            var facts = Facts with { Verdicts = [answer.Verdict], Ledgers = ledgers.Rows };
            // Each set of constants that the fit tried has a trial number, which labels its rows in metrics.csv.
            var finalTrial = simulator.GetTrialNumber(_constants);

            // The report is built without the two arguments, which are the tables of metrics.csv and summary.csv.
            return new StudyAnalysis(facts, (_, _) => answer.Content(scenario, _fitRemarks, finalTrial));
        }

        private IEnumerable<PredictedRow> Predict(
            ResultFolder folder, IReadOnlyList<MeasuredRow> rows, ImmutableArray<FitConstant> constants) =>
            rows.Zip(simulator.Simulate(folder, rows, constants), (row, value) => new PredictedRow(row, value));
    }
}
