using TwoLayerChainSim.Commands;
using TwoLayerChainSim.Commands.Pipeline;
using TwoLayerChainSim.Scenarios.Settings;
using TwoLayerChainSim.Studies.Grids.Forecasts;
using TwoLayerChainSim.Studies.Running;
using TwoLayerChainSim.Studies.Storage;
using TwoLayerChainSim.Studies.Warnings;

namespace TwoLayerChainSim.Cli.Commands;

/// <summary>The base class of the commands that read a scenario, run a study on it and print the outcome.</summary>
internal abstract class ExperimentCommand(Terminal terminal, Interruption interruption, IExperimentRunner runner)
    : ICliCommand
{
    public virtual CommandTerms Terms => CommandTerms.Common;

    /// <summary>A sentence for the help on a missing file; null if the command is like the others.</summary>
    protected virtual string? FileRemark => null;

    public abstract Command Create();

    /// <summary>Publishes the merged parts of a study, with the scenario that they stored.</summary>
    public Task<int> CollectAsync(ResolvedScenario stored, Question question, ParseResult parsed) =>
        RunAsync(new ScenarioReadResult(stored, []), question, parsed);

    protected abstract Experiment CreateExperiment(ResolvedScenario scenario, Question question, ParseResult parsed);

    /// <summary>Creates a command with the options that all experiment commands share.</summary>
    protected Command Create(string name, string description, string example, params IEnumerable<Option> options)
    {
        var file = SharedOptions.CreateScenarioArgument(FileRemark);
        var execution = SharedOptions.ExecutionOptions.Where(option => !option.Recursive);
        var command = new CommandWithExample(
            name, description, example, file, [.. options, .. SharedOptions.ScenarioOptions, .. execution])
        {
            Study = this,
        };
        command.SetAction((parsed, _) =>
        {
            var question = QuestionOptions.Read(parsed.GetValue(file), parsed);
            return RunAsync(QuestionResolver.Resolve(question, Terms), question, parsed);
        });
        return command;
    }

    private async Task<int> RunAsync(ScenarioReadResult read, Question question, ParseResult parsed)
    {
        if (read.Scenario is not { } scenario)
        {
            ScenarioSource.PrintDiagnostics(read.Diagnostics);
            return ExitCodes.BadInput;
        }

        var experiment = CreateExperiment(scenario, question, parsed);
        var scored = experiment.Runs.Where(run => run.ReportsScores).Select(run => run.Scenario);
        var fitted = SampleShares.Fit(scenario, scored);
        experiment = fitted == scenario ? experiment : CreateExperiment(fitted, question, parsed);
        ScenarioSource.PrintDiagnostics(InapplicableSettings.FindWarnings(read, experiment.Runs));
        var memory = new MemoryForecast(experiment.Runs, SharedOptions.GetThreadCount(parsed));
        if (memory.FindWarning(MemoryShortage.AvailableBytes) is { } warning)
        {
            Log.Warning(warning);
        }

        var isDryRun = parsed.GetValue(SharedOptions.DryRun);
        if ((isDryRun || scenario.Settings.DeviceTable == DeviceTable.Always)
            && experiment.DescribeMissingDevices() is [_, ..] noDevices)
        {
            Log.Warning(noDevices);
        }

        if (isDryRun)
        {
            // Preparing the runs detects invalid input, which throws.
            var prepared = Preparation.Create(experiment.Scenario, experiment.Runs, isDryRun: true);
            ScenarioSource.PrintDiagnostics(prepared.ListFileWarnings());
            var plan = experiment.DryRunTable;
            var format = parsed.GetValue(SharedOptions.Format)!;
            plan = plan with { Title = plan.Title + memory.TitleSuffix };
            terminal.WriteWork(plan, format, parsed.GetValue(SharedOptions.Verbose), experiment.DryRunWords);
            return ExitCodes.Done;
        }

        ProgramNotice.Write([experiment.Scenario, .. experiment.Runs.Select(run => run.Scenario)]);
        ExperimentOutcome outcome;
        using (var progress = ProgressReporter.Create(terminal, parsed))
        {
            var settings = SharedOptions.GetSettings(parsed, experiment.IsSearch ? null : experiment.Runs);
            experiment.Show = progress.CanInterject ? progress.Interject : null;
            if (terminal.TakeEarlyVerdict is { } take)
            {
                experiment.Show = (sentences, _) => progress.Suspend(() => take(sentences.First()));
            }

            outcome = await runner.RunAsync(experiment, settings, progress, interruption.Token);
        }

        terminal.WriteOutcome(outcome, parsed, experiment.Scenario);
        return interruption.ExitCode ?? ExitCodes.FromOutcome(outcome, ifUnexpected: ExitCodes.NotAsExpected);
    }
}
