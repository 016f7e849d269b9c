namespace TwoLayerChainSim.Cli.Commands;

/// <summary>The base class of the commands that read a scenario, run a study on it and print the outcome.</summary>
internal abstract class ExperimentCommand(Terminal terminal, Interruption interruption, IExperimentRunner runner)
    : ICliCommand
{
    public abstract Command Create();

    /// <summary>Creates a command with the options that all experiment commands share.</summary>
    /// <param name="file">The argument for the scenario file, or null for an optional one.</param>
    protected Command Create(
        string name,
        string description,
        string example,
        IEnumerable<Option> extraOptions,
        Func<ResolvedScenario, ParseResult, Experiment> createExperiment,
        Argument<string?>? file = null)
    {
        file ??= SharedOptions.CreateScenarioArgument();
        var command = new CommandWithExample(
            name, description, example, file,
            [
                .. extraOptions, .. SharedOptions.ScenarioOptions, SharedOptions.Threads, SharedOptions.Output,
                SharedOptions.Force,
                SharedOptions.Resume, SharedOptions.Part, SharedOptions.Progress, SharedOptions.Engine,
                SharedOptions.DryRun, SharedOptions.Verbose,
            ]);
        command.SetAction((parsed, _) => RunAsync(parsed.GetValue(file), parsed, createExperiment));
        return command;
    }

    private async Task<int> RunAsync(
        string? file, ParseResult parsed, Func<ResolvedScenario, ParseResult, Experiment> createExperiment)
    {
        var read = ScenarioSource.Read(file, parsed);
        if (read.Scenario is not { } scenario)
        {
            ScenarioSource.PrintDiagnostics(read.Diagnostics);
            return ExitCodes.BadInput;
        }

        var experiment = createExperiment(scenario, parsed);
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
            terminal.WriteWork(plan, format, isVerbose: parsed.GetValue(SharedOptions.Verbose));
            return ExitCodes.Done;
        }

        ProgramNotice.Write([experiment.Scenario, .. experiment.Runs.Select(run => run.Scenario)]);
        ExperimentOutcome outcome;
        using (var progress = ProgressReporter.Create(terminal, parsed))
        {
            var settings = SharedOptions.GetSettings(parsed, experiment.IsSearch ? null : experiment.Runs);
            outcome = await runner.RunAsync(experiment, settings, progress, interruption.Token);
        }

        terminal.WriteOutcome(outcome, parsed);
        return interruption.ExitCode ?? ExitCodes.FromOutcome(outcome, ifUnexpected: ExitCodes.NotAsExpected);
    }
}
