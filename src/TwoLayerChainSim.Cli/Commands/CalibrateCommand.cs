
using TwoLayerChainSim.Commands.Calibrate;
using TwoLayerChainSim.Commands.Pipeline;
using TwoLayerChainSim.Studies.Tables;

namespace TwoLayerChainSim.Cli.Commands;

/// <summary>
/// The command <c>calibrate MEASURED FILE</c>, which fits scenario keys to measurements of a real system and tests the
/// fitted scenario on held-out measurements.
/// </summary>
internal sealed class CalibrateCommand(Terminal terminal, Interruption interruption) : ICliCommand
{
    private static readonly Option<string?> Fit =
        SharedOptions.CreateTextOption(
            "--fit", "Keys to fit (default: those that affect the rows most)", "key[,key]");

    private static readonly Option<string?> Within =
        SharedOptions.CreateTextOption("--within", "Largest held-out error that passes (default: 10)", "percent");

    public Command Create()
    {
        var measured = new Argument<string>("measured")
        {
            Description = "CSV file with metric, value, unit, fit and scenario keys",
        };
        var file = SharedOptions.CreateFileArgument("Scenario of the measured system", isRequired: true);
        var command = new CommandWithExample(
            "calibrate", "Fits a scenario to your measurements and tests its predictions",
            "calibrate examples/etcd/measured.csv examples/etcd/etcd.yaml", measured,
            [
                Fit, Within, SharedOptions.Set, SharedOptions.Seed, SharedOptions.Replications, SharedOptions.Format,
                SharedOptions.Verbose, SharedOptions.Threads, SharedOptions.Output, SharedOptions.Force,
                SharedOptions.Resume, SharedOptions.Progress, SharedOptions.Engine,
            ]);
        command.Arguments.Add(file);
        command.SetAction(parsed => Run(parsed.GetRequiredValue(measured), parsed.GetRequiredValue(file)!, parsed));
        return command;
    }

    private int Run(string measured, string file, ParseResult parsed)
    {
        var measurements = new MeasuredFile(measured);
        ScenarioSource.PrintDiagnostics(measurements.Warnings);
        if (ScenarioSource.ReadAndPrintDiagnostics(file, parsed) is not { } scenario)
        {
            return ExitCodes.BadInput;
        }

        FitConstant.IncludeSaturatedRow(scenario, measurements);
        var stored = CalibrationOptions.FromScenario(scenario);
        var options = new CalibrationOptions(
            parsed.GetValue(Fit) is { } keys ? CalibrationOptions.SplitKeys(keys) : stored.Keys,
            parsed.GetValue(Within) is { } percent ? ParseTolerance(percent) : stored.Tolerance);
        ProgramNotice.Write(scenario);
        ExperimentOutcome outcome;
        using (var progress = ProgressReporter.Create(terminal, parsed))
        {
            outcome = new StudyPipeline(TimeProvider.System).Run(
                new CalibrationExperiment(scenario, measurements, options), SharedOptions.GetSettings(parsed), progress,
                interruption.Token);
        }

        terminal.WriteOutcome(outcome, parsed);
        return interruption.ExitCode ?? (outcome.IsAsExpected ? ExitCodes.Done : ExitCodes.NotMet);
    }

    /// <summary>Converts the percentage of <c>--within</c> to a fraction.</summary>
    private static double ParseTolerance(string text)
    {
        var percent = CsvNumbers.TryParse(text.TrimEnd('%'));
        return percent > 0
            ? percent.Value / 100
            : throw new InputException($"--within: found '{text}'; allowed: a percentage above 0, such as 5 or 2.5%");
    }
}
