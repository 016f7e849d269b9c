using System.Text.Json.Nodes;
using TwoLayerChainSim.Answers.Page;
using TwoLayerChainSim.Commands.Pipeline;
using TwoLayerChainSim.Commands.Tour;
using TwoLayerChainSim.Commands.Tour.Answer;
using TwoLayerChainSim.Scenarios.Settings;
using TwoLayerChainSim.Studies.Storage;

namespace TwoLayerChainSim.Cli.Commands;

/// <summary>The command <c>tour</c>, which runs four ordinary commands and joins their answers on one page.</summary>
internal sealed class TourCommand(Terminal terminal, Interruption interruption, IExperimentRunner runner) : ICliCommand
{
    /// <summary>The tour has its own devices and sites, so no column can name them.</summary>
    private static readonly Option[] DataOptions =
        [.. SharedOptions.DataOptions.IntersectBy(["--data", "--label", "--ignore", "--categories"], one => one.Name)];

    private readonly Option<long?> _seed = SharedOptions.CreateIntegerOption(
        SharedOptions.Seed.Name, SharedOptions.Seed.Description!, minimum: 0, maximum: ScenarioSettings.MaxSeed);

    public Command Create()
    {
        var command = new CommandWithExample(
            "tour", "Shows the best design, shards, malicious devices and incentives", example: "tour", argument: null,
            [
                _seed, .. DataOptions, SharedOptions.Output, SharedOptions.Force, SharedOptions.Threads,
                SharedOptions.Progress, SharedOptions.Format, SharedOptions.Verbose,
            ]);
        command.SetAction((parsed, _) => RunAsync(parsed));
        return command;
    }

    private async Task<int> RunAsync(ParseResult parsed)
    {
        var steps = ListSteps(parsed);
        using var folder = new TourFolder(
            SharedOptions.GetSettings(parsed).Location, steps.Select(step => step.Command), TimeProvider.System);
        folder.Begin();

        var format = parsed.GetValue(SharedOptions.Format)!;
        var text = format == "table" ? terminal : terminal with { Out = TextWriter.Null };
        var screen = new TourScreen(text, parsed.GetValue(SharedOptions.Verbose));
        List<TourBlock> blocks = [];
        var exitCode = ExitCodes.Done;
        foreach (var step in steps)
        {
            screen.WriteQuestion(step);
            (exitCode, var outcome) = await RunStepAsync(step, folder.FullPath, parsed, screen);
            if (exitCode != ExitCodes.Done || outcome is null)
            {
                ReportStop(step, outcome);
                break;
            }

            blocks.Add(new TourBlock(step, outcome));
            folder.Write(ReportPage.FileName, TourPage.Write(blocks));
            screen.WriteAnswer(blocks[^1]);
        }

        folder.Finish();
        WriteSummary(folder.FullPath, blocks, format);
        return exitCode;
    }

    private TourStep[] ListSteps(ParseResult parsed)
    {
        string[] Repeat(params Option[] options) =>
        [
            .. from option in options
               from token in parsed.GetResult(option)?.Tokens ?? []
               from word in new[] { option.Name, token.Value }
               select word,
        ];

        var (data, seed) = (Repeat(DataOptions), Repeat(_seed));
        return [.. TourStep.All.Select(step => step.AddData(data).AddOptions(seed))];
    }

    private void WriteSummary(string folder, List<TourBlock> blocks, string format)
    {
        var table = TourBlock.BuildTable(blocks);
        var document = new JsonObject { ["folder"] = folder, ["tables"] = TableWriter.ToJson([table]) };
        terminal.Write(format, document, table, writeText: () =>
        {
            if (OutcomeWriter.FindReport(folder) is { } report)
            {
                terminal.Out.WriteLine();
                terminal.Out.WriteLine($"Report: {report}");
                terminal.Out.WriteLine("Next: twolayerchain explore opens a page with sliders.");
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
            // Besides the data, a step reads only a file in the current folder with the name of a built-in scenario.
            var wayOut = step.Arguments.Intersect(DataOptions.Select(option => option.Name)).Any()
                ? "see the error above; that command takes more options than the tour"
                : "rename that file, or start in another folder";
            var cause = outcome?.Failure ?? outcome?.Answer.Verdict ?? wayOut;
            Log.Error($"the tour stopped at '{step.Command}': {cause}");
        }
    }

    private async Task<(int ExitCode, ExperimentOutcome? Outcome)> RunStepAsync(
        TourStep step, string tourFolder, ParseResult parsed, TourScreen screen)
    {
        ExperimentOutcome? outcome = null;
        var root = CreateCommands(terminal with
        {
            TakeOutcome = taken => outcome = taken,
            TakeEarlyVerdict = step.HasEarlyVerdict ? screen.WriteEarlyVerdict : null,
        });

        // The added options change no result, so the printed command leaves them out.
        string[] arguments =
        [
            .. step.Arguments,
            SharedOptions.Output.Name, Path.Combine(tourFolder, step.Folder),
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
