using System.Text;
using TwoLayerChainSim.Experiments.Measurements;
using TwoLayerChainSim.Experiments.Reports;
using TwoLayerChainSim.Experiments.Scenario;
using TwoLayerChainSim.Experiments.Studies;
using TwoLayerChainSim.Experiments.Studies.Calibration;
using TwoLayerChainSim.Experiments.Studies.Programs;

namespace TwoLayerChainSim.Experiments;

/// <summary>Fits constants of a scenario to measurements, tests them on held-out rows, and writes a result folder.</summary>
/// <param name="keys">The keys to fit; none to let the rows choose.</param>
/// <param name="tolerance">The largest relative error that passes.</param>
/// <param name="clock">The wall clock, for folder names and timing.json only.</param>
internal sealed class Calibrator(MeasuredFile file, IReadOnlyList<string> keys, double tolerance, TimeProvider clock)
{
    /// <exception cref="InputException">A row or a key cannot be used; nothing was written.</exception>
    public ExperimentOutcome Run(
        ResolvedScenario scenario, ExperimentSettings settings, IProgress<ExperimentProgress> progress, CancellationToken cancellation)
    {
        var candidates = FitConstant.Candidates(scenario, file, keys);
        using var programs = new LearningPrograms(cancellation, settings.Location);
        scenario = programs.Introduce(scenario);
        var runs = new CalibrationRuns(scenario, file, settings, programs, progress, cancellation);
        var (points, data) = runs.Check();
        var plan = Plan(InputFileRecord.In(data is [var source] ? source.RecordIn(scenario) : scenario, points));
        using var folder = ResultFolder.Create(settings.Location, plan, new DiskStore(), clock);
        if (folder.Finished is { } manifest)
        {
            return ExperimentRunner.Finished(folder.Path, manifest);
        }

        try
        {
            MeasuredRow[] fitted = [.. file.Rows.Where(row => row.IsFitted)];
            var fit = new ConstantFit(tried => [.. Predict(fitted, tried).Select(one => one.Error)]);
            var constants = fit.Run(candidates, areNamed: keys.Count > 0);
            var answer = new CalibrationAnswer(file, constants, [.. Predict(file.Rows, constants)], tolerance);
            CalibratedScenario.Write(folder, scenario, constants, answer.Headline);
            var facts = ExperimentRunner.FactsOf(scenario, points, data) with
            {
                Verdicts = [answer.Verdict],
                Ledgers = new LedgerVerdicts(folder.Results(), null).Rows,
            };
            var published = Publication.Write(folder, facts, (_, _) => answer.Content(scenario, fit.Remarks, runs.TrialOf(constants)));
            return new()
            {
                Folder = folder.Path,
                Findings = [.. published.Answer, .. published.LeftOut],
                Tables = published.Tables.Exact,
                Digest = published.Tables.Digest,
                IsAsExpected = ExperimentRunner.IsAsExpected(facts.Verdicts),
            };
        }
        catch (Exception failure) when (ReplicationResult.IsOfTheRun(failure))
        {
            throw ExperimentRunner.AfterTheRuns(folder, failure);
        }
        catch (OperationCanceledException) when (cancellation.IsCancellationRequested)
        {
            return new()
            {
                Folder = folder.Path,
                Findings = [$"Interrupted. Finished runs are saved; repeat the command with --resume --output {folder.Path} to continue."],
            };
        }

        IEnumerable<PredictedRow> Predict(IReadOnlyList<MeasuredRow> rows, ImmutableArray<FitConstant> constants) =>
            rows.Zip(runs.Simulate(folder, rows, constants), (row, value) => new PredictedRow(row, value));
    }

    /// <summary>The plan names the whole question, so that <c>--resume</c> refuses the runs of another one.</summary>
    private ResultPlan Plan(ResolvedScenario scenario)
    {
        var question = FormattableString.Invariant(
            $"# measurements: {FileHash.Of(File.ReadAllBytes(file.Path))}, keys [{string.Join(", ", keys)}], within {tolerance}\n");
        var config = OwnParts.Remark + question + scenario.ToYaml();
        return new(scenario.Name, config, CalibrationRuns.Columns, [])
        {
            IsOpen = true,
            Configuration = FileHash.Of(Encoding.UTF8.GetBytes(config))[..scenario.Configuration.Length],
        };
    }
}
