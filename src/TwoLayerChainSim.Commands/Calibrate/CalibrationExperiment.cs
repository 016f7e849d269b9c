using System.Text;
using TwoLayerChainSim.Commands.Calibrate.Answer;
using TwoLayerChainSim.Commands.Pipeline;
using TwoLayerChainSim.Scenarios.Files.Inputs;
using TwoLayerChainSim.Scenarios.Options;
using TwoLayerChainSim.Studies.Running;
using TwoLayerChainSim.Studies.Storage.Disk;

namespace TwoLayerChainSim.Commands.Calibrate;

/// <summary>
/// The command <c>calibrate</c>. It fits constants of a scenario to some rows of measurements, and tests them on the
/// other rows.
/// </summary>
/// <exception cref="InputException">A row or a key is invalid.</exception>
internal sealed class CalibrationExperiment(ResolvedScenario scenario, MeasuredFile file, CalibrationOptions options)
    : Experiment(scenario)
{
    private readonly ImmutableArray<FitConstant> _candidates = FitConstant.Candidates(scenario, file, options.Keys);
    private CalibrationTrials _trials = new(scenario, file);
    private ImmutableArray<FitConstant> _constants = [];
    private ImmutableArray<PredictedRow> _predictions = [];
    private string[] _fitRemarks = [];

    public override IReadOnlyList<PlannedRun> Runs => _trials.PlanRuns(file.Rows, constants: []);

    public override bool IsSearch => true;

    public override Preparation Prepare(StudyRunner runner)
    {
        _trials = new CalibrationTrials(runner.Introduce(Scenario), file);
        return _trials.Check(runner);
    }

    /// <summary>The hash of the measurements makes <c>--resume</c> reject runs that were made for other ones.</summary>
    public override (string Yaml, string RunIdPrefix) Identify(ResolvedScenario recorded)
    {
        var comment = options.FormatComment(FileHash.Compute(File.ReadAllBytes(file.Path)));
        var yaml = StudyFacts.FormatConfig(recorded, comment);
        return (yaml, FileHash.Compute(Encoding.UTF8.GetBytes(yaml))[..recorded.Configuration.Length]);
    }

    public override bool Run(StudyRunner runner, Preparation prepared)
    {
        MeasuredRow[] fittedRows = [.. file.Rows.Where(row => row.IsFitted)];
        var fit = new ConstantFit(
            constants => [.. _trials.Predict(runner, fittedRows, constants).Select(row => row.Error)]);
        var areNamed = options.Keys.Count > 0;
        var first = fit.Run(_candidates, areNamed);

        // With wide steps, a default key that is unrelated to the errors could absorb them with an absurd value.
        _constants = areNamed ? fit.RetryWithWideSteps(_candidates, first) : first;
        var lacksCost = !areNamed && !file.Keys.Contains(LoadAssumptions.CostKey)
            && _candidates.All(constant => constant.Key.Path != LoadAssumptions.CostKey);
        if (lacksCost && FitConstant.LacksSaturatedRow(Scenario, file))
        {
            fit.Remarks.Add($"To fit {LoadAssumptions.CostKey}, fit a row whose load exceeds what the chain commits.");
        }
        else if (lacksCost && FitConstant.LacksSecondLoad(Scenario, file))
        {
            fit.Remarks.Add($"To fit {LoadAssumptions.CostKey}, fit rows with at least two different loads.");
        }

        _fitRemarks = [.. fit.Remarks];
        _predictions = _trials.Predict(runner, file.Rows, _constants);
        return true;
    }

    public override StudyAnalysis Analyse(StudyResults results)
    {
        var answer = new CalibrationAnswer(file, _constants, _predictions, options.Tolerance);
        var fittedRuns = _trials.PlanRuns(file.Rows.Where(row => row.IsFitted), _constants);
        CalibratedScenario.Write(results.Folder, _trials.Scenario, _constants, answer.Headline);
        var finalTrial = _trials.GetTrialNumber(_constants);
        return new StudyAnalysis((_, _) => answer.Content(_trials.Scenario, _fitRemarks, finalTrial))
        {
            AdjustFacts = facts => facts with { Verdicts = [answer.Verdict] },
            BuildTables = content => content.Tables,
            FoundRuns = _constants.IsEmpty ? null : fittedRuns,
            ToleratesFailures = true,
        };
    }
}
