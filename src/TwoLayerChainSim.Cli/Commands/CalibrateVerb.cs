using TwoLayerChainSim.Experiments.Studies.Calibration;

namespace TwoLayerChainSim.Cli.Verbs;

/// <summary><c>calibrate MEASURED FILE</c>: fits a scenario to measurements and tests it on rows that the fit did not see.</summary>
internal sealed class CalibrateVerb(Interruption interruption) : IVerb
{
    private static readonly Option<string?> Fit =
        SharedOptions.Text("--fit", "Keys to fit (default: the one or two that affect the rows most)", "key[,key]");

    private static readonly Option<string?> Within =
        SharedOptions.Text("--within", "Largest held-out error that passes (default: 10)", "percent");

    public Command Create()
    {
        var measured = new Argument<string>("measured") { Description = "CSV file with metric, value, unit, fit and scenario keys" };
        var file = SharedOptions.File("Scenario of the measured system", isRequired: true);
        var command = new VerbCommand(
            "calibrate", "Fits a scenario to your measurements and tests its predictions",
            "calibrate examples/etcd/measured.csv examples/etcd/etcd.yaml", measured,
            [
                Fit, Within, SharedOptions.Set, SharedOptions.Seed, SharedOptions.Replications, SharedOptions.Format, SharedOptions.Threads,
                SharedOptions.Output, SharedOptions.Force, SharedOptions.Resume, SharedOptions.Progress, SharedOptions.Engine,
            ]);
        command.Arguments.Add(file);
        command.SetAction(parsed => Run(parsed.GetRequiredValue(measured), parsed.GetRequiredValue(file)!, parsed));
        return command;
    }

    private int Run(string measured, string file, ParseResult parsed)
    {
        var within = parsed.GetValue(Within) ?? "10";
        var calibrator = new Calibrator(
            new MeasuredFile(measured),
            (parsed.GetValue(Fit) ?? "").Split(',', StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries),
            CsvNumbers.TryParse(within.TrimEnd('%')) is > 0 and var percent ? percent / 100
                : throw new InputException($"--within: found '{within}'; allowed: a percentage above 0, such as 5 or 2.5%"),
            TimeProvider.System);
        if (ScenarioSource.ReadOrExplain(file, parsed) is not { } scenario)
        {
            return ExitCodes.BadInput;
        }

        ProgramNotice.Write(scenario);
        ExperimentOutcome outcome;
        using (var progress = ProgressReporter.OnStandardError(parsed.GetValue(SharedOptions.Progress)!))
        {
            outcome = calibrator.Run(scenario, SharedOptions.Settings(parsed), progress, interruption.Token);
        }

        OutcomeWriter.Print(outcome, parsed);
        return interruption.ExitCode ?? (outcome.IsAsExpected ? ExitCodes.Done : ExitCodes.NotMet);
    }
}
