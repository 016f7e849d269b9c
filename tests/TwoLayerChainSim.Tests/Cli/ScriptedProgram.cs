using System.Globalization;
using TwoLayerChainSim.Cli.Hosting;
using TwoLayerChainSim.Cli.Output;
using TwoLayerChainSim.Commands.Pipeline;
using TwoLayerChainSim.Scenarios.Files.Inputs;
using TwoLayerChainSim.Studies.Running;
using TwoLayerChainSim.Studies.Storage;
using TwoLayerChainSim.Studies.Tables;
using Xunit.Runner.InProc.SystemConsole;

namespace TwoLayerChainSim.Tests.Cli;

/// <summary>
/// The program with an experiment that does what the study's description says, so that exit codes and signals can be
/// tested in a child process: <c>expected</c>, <c>unexpected</c>, <c>input</c>, <c>folder</c>, <c>disk</c>, <c>bug</c>,
/// <c>cleanup</c> (keeps its results for some seconds after a signal), <c>cancelled</c> (throws on a signal),
/// <c>deaf</c> (ignores signals).
/// </summary>
internal sealed class ScriptedProgram : IExperimentRunner
{
    /// <summary>The environment variable that makes this assembly the program. Without it, the tests run.</summary>
    public const string Variable = "TLC_SCRIPTED";

    private const int CleanupSeconds = 3;

    public static async Task<int> Main(string[] args)
    {
        if (Environment.GetEnvironmentVariable(Variable) is null)
        {
            return await ConsoleRunner.Run(args);
        }

        CultureInfo.CurrentCulture = CultureInfo.InvariantCulture;
        return await CommandHost.RunAsync(args, new ScriptedProgram(), Terminal.OfProcess);
    }

    public async Task<ExperimentOutcome> RunAsync(
        Experiment experiment, ExperimentSettings settings, IProgress<ExperimentProgress> progress,
        CancellationToken cancellationToken)
    {
        var script = experiment.Scenario.Settings.Description;
        switch (script)
        {
            case "input":
                throw new InputException("digits.idx: truncated\nlabels.idx: no such file");
            case "folder":
                throw new ResultFolderException("results exists already", isBadInput: true);
            case "disk":
                throw new ResultFolderException("the disk is full", isBadInput: false);
            case "bug":
                throw new InvalidOperationException("something\nunforeseen");
            case "cleanup":
                Ready();
                await Task.Delay(Timeout.Infinite, cancellationToken).ContinueWith(_ => { }, TaskScheduler.Default);
                await Task.Delay(TimeSpan.FromSeconds(CleanupSeconds), CancellationToken.None);
                await File.WriteAllTextAsync("kept.txt", "finished replications", CancellationToken.None);
                break;
            case "cancelled":
                Ready();
                await Task.Delay(Timeout.Infinite, cancellationToken);
                break;
            case "deaf":
                Ready();
                await Task.Delay(Timeout.Infinite, CancellationToken.None);
                break;
        }

        progress.Report(new(1, 1, "done"));
        return new ExperimentOutcome
        {
            Folder = settings.Location.Output ?? "output/default",
            Findings = ["two-layer is above FLchain"],
            IsAsExpected = script != "unexpected",
            Tables =
            [
                new(
                    "accuracy", "Accuracy", ["scheme", "accuracy", "n"],
                    [["two-layer", 0.123456789012, 5], ["flchain, \"x\"", ResultCell.Missing, 5]]),
                new("delay", "Delay", ["scheme", "delay_s"], [["flchain", 1.5]]),
            ],
        };
    }

    private static void Ready() => Console.Error.WriteLine("ready");
}
