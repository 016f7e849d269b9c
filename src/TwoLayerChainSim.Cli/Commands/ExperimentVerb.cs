namespace TwoLayerChainSim.Cli.Verbs;

/// <summary>What the verbs that run scenarios have in common: read, run, print.</summary>
internal abstract class ExperimentVerb(Interruption interruption, IExperimentRunner runner) : IVerb
{
    public abstract Command Create();

    /// <summary>A verb that runs something of a scenario.</summary>
    /// <param name="own">Options that other verbs do not have.</param>
    /// <param name="file">The scenario file. Default: a required one.</param>
    protected Command Create(
        string name, string description, string example, IEnumerable<Option> own,
        Func<ResolvedScenario, ParseResult, Experiment> experiment, Argument<string?>? file = null)
    {
        file ??= SharedOptions.File("Scenario file or built-in name", isRequired: true);
        var command = new VerbCommand(
            name, description, example, file,
            [
                .. own, .. SharedOptions.OfScenario, SharedOptions.Threads, SharedOptions.Output, SharedOptions.Force,
                SharedOptions.Resume, SharedOptions.Part, SharedOptions.Progress, SharedOptions.Engine, SharedOptions.DryRun,
            ]);
        command.SetAction((parsed, _) => RunAsync(parsed.GetValue(file), parsed, experiment));
        return command;
    }

    private async Task<int> RunAsync(string? file, ParseResult parsed, Func<ResolvedScenario, ParseResult, Experiment> experiment)
    {
        var read = ScenarioSource.Read(file, parsed);
        if (read.Scenario is not { } scenario)
        {
            ScenarioSource.Explain(read.Diagnostics);
            return ExitCodes.BadInput;
        }

        var asked = experiment(scenario, parsed);
        ScenarioSource.Explain(WithoutEffect.Remarks(read, asked.Runs));
        if (parsed.GetValue(SharedOptions.DryRun))
        {
            Preparation.Of(asked.Scenario, asked.Runs);
            TableWriter.Write(asked.Plan, parsed.GetValue(SharedOptions.Format)!);
            return ExitCodes.Done;
        }

        ProgramNotice.Write([asked.Scenario, .. asked.Runs.Select(run => run.Scenario)]);
        ExperimentOutcome outcome;
        using (var progress = ProgressReporter.OnStandardError(parsed.GetValue(SharedOptions.Progress)!))
        {
            outcome = await runner.RunAsync(asked, SharedOptions.Settings(parsed), progress, interruption.Token);
        }

        OutcomeWriter.Print(outcome, parsed);
        return interruption.ExitCode
            ?? (outcome.Failure is not null ? ExitCodes.Failed
                : outcome.IsAsExpected ? ExitCodes.Done
                : ExitCodes.NotAsExpected);
    }
}
