using System.Text.Json.Nodes;
using TwoLayerChainSim.Experiments.Commands.Tour;
using TwoLayerChainSim.Experiments.Commands.Tour.Answer;
using TwoLayerChainSim.Experiments.Reports;

namespace TwoLayerChainSim.Cli.Commands;

/// <summary>The command <c>tour</c>, which runs four ordinary commands and joins their answers on one page.</summary>
internal sealed class TourCommand(Terminal terminal, Interruption interruption, IExperimentRunner runner) : ICliCommand
{
    private readonly Option<long?> _seed = SharedOptions.CreateIntegerOption(
        SharedOptions.Seed.Name, SharedOptions.Seed.Description!, minimum: 0, maximum: ScenarioSettings.MaxSeed);

    public Command Create()
    {
        var command = new CommandWithExample(
            "tour", "Shows the best design, shards, malicious devices and incentives", example: "tour", argument: null,
            _seed, SharedOptions.Output, SharedOptions.Force, SharedOptions.Threads, SharedOptions.Progress,
            SharedOptions.Format, SharedOptions.Verbose);
        command.SetAction((parsed, _) => RunAsync(parsed));
        return command;
    }

    private async Task<int> RunAsync(ParseResult parsed)
    {
        var seed = parsed.GetValue(_seed) is { } number ? $" {_seed.Name} {number}" : string.Empty;
        TourStep[] steps =
            [.. TourStep.All.Append(TourStep.Unshown).Select(step => step with { Arguments = step.Arguments + seed })];
        using var folder = new TourFolder(
            SharedOptions.GetSettings(parsed).Location, steps.Select(step => step.Command), TimeProvider.System);
        folder.Begin();

        var format = parsed.GetValue(SharedOptions.Format)!;
        var text = format == "table" ? terminal : terminal with { Out = TextWriter.Null };
        List<TourBlock> blocks = [];
        var exitCode = ExitCodes.Done;
        foreach (var step in steps)
        {
            var isShown = step.Question.Length > 0;
            if (isShown)
            {
                // The command is not wrapped, so that it can be copied.
                text.Out.WriteLine(step.Question);
                text.Out.WriteLine($"$ {step.Command}");
            }

            (exitCode, var outcome) = await RunStepAsync(step, Path.Combine(folder.FullPath, step.Folder), parsed);
            if (exitCode != ExitCodes.Done || outcome is null)
            {
                ReportStop(step, outcome);
                break;
            }

            if (isShown)
            {
                blocks.Add(new TourBlock(step, outcome));
                folder.Write(ReportPage.FileName, TourPage.Write(blocks));
                WriteBlock(text, blocks[^1], parsed.GetValue(SharedOptions.Verbose));
            }
        }

        folder.Finish();
        WriteSummary(folder.FullPath, blocks, format);
        return exitCode;
    }

    private static void WriteBlock(Terminal text, TourBlock block, bool isVerbose)
    {
        if (isVerbose)
        {
            text.WriteLongAnswer(block.Outcome.Answer, block.Outcome.Digest);
            text.WriteSentence(block.Step.Remark);
        }
        else
        {
            Array.ForEach(AnswerText.FormatBlock(block.Excerpt, block.Excerpt.Caveats), text.Out.WriteLine);
        }

        text.Out.WriteLine();
    }

    private void WriteSummary(string folder, List<TourBlock> blocks, string format)
    {
        var table = TourBlock.BuildTable(blocks);
        var document = new JsonObject { ["folder"] = folder, ["tables"] = TableWriter.ToJson([table]) };
        terminal.Write(format, document, table, writeText: () =>
        {
            if (OutcomeWriter.FindReport(folder) is { } report)
            {
                terminal.Out.WriteLine($"Report: {report}");
            }
        });
        terminal.WriteFolder(folder);
    }

    private void ReportStop(TourStep step, ExperimentOutcome? outcome)
    {
        if (interruption.ExitCode is not null)
        {
            Log.Warning("the tour was interrupted; its finished answers and runs are kept");
        }
        else
        {
            // The only input of a step is a file in the current folder with the name of a built-in scenario.
            var cause = outcome?.Failure ?? outcome?.Answer.Verdict ?? "rename that file, or start in another folder";
            Log.Error($"the tour stopped at '{step.Command}': {cause}");
        }
    }

    private async Task<(int ExitCode, ExperimentOutcome? Outcome)> RunStepAsync(
        TourStep step, string folder, ParseResult parsed)
    {
        ExperimentOutcome? outcome = null;
        var root = CreateCommands(terminal with { TakeOutcome = taken => outcome = taken });

        // The added options change no result, so the printed command leaves them out.
        string[] arguments =
        [
            .. step.Arguments.Split(' '),
            SharedOptions.Output.Name, folder,
            SharedOptions.Engine.Name, EngineChoice.SimSharp,
            SharedOptions.Threads.Name, $"{SharedOptions.GetThreadCount(parsed)}",
            SharedOptions.Progress.Name, parsed.GetValue(SharedOptions.Progress)!,
        ];
        var exitCode = await CommandLine.Parse(root, arguments).InvokeAsync(parsed.InvocationConfiguration);
        return (exitCode, outcome);
    }

    private RootCommand CreateCommands(Terminal receiver)
    {
        lock (CommandLine.SharedOptionsLock)
        {
            return
            [
                new CompareCommand(receiver, interruption, runner).Create(),
                new PlanCommand(receiver, interruption).Create(),
                new RunCommand(receiver, interruption, runner).Create(),
            ];
        }
    }
}
