namespace TwoLayerChainSim.Cli.Verbs;

/// <summary><c>plan FILE</c>: the cheapest configuration that meets targets, with its certainty.</summary>
internal sealed class PlanVerb(Interruption interruption) : IVerb
{
    public Command Create()
    {
        var file = SharedOptions.File("Scenario file with a plan section", isRequired: true);
        var command = new VerbCommand(
            "plan", "Finds the cheapest configuration that meets your targets, with 95 % confidence",
            "plan topologies/plan-shards.yaml", file,
            [
                SharedOptions.Set, SharedOptions.Seed, SharedOptions.Format, SharedOptions.Threads, SharedOptions.Output,
                SharedOptions.Force, SharedOptions.Resume, SharedOptions.Progress, SharedOptions.Engine,
            ]);
        command.SetAction(parsed => Run(parsed.GetRequiredValue(file)!, parsed));
        return command;
    }

    private int Run(string file, ParseResult parsed)
    {
        if (ScenarioSource.ReadOrExplain(file, parsed) is not { } scenario)
        {
            return ExitCodes.BadInput;
        }

        ScenarioSource.Explain([.. FaultWarnings.Of(scenario, [scenario.Settings.Scheme])]);
        ProgramNotice.Write(scenario);
        ExperimentOutcome outcome;
        using (var progress = ProgressReporter.OnStandardError(parsed.GetValue(SharedOptions.Progress)!))
        {
            outcome = new Planner(TimeProvider.System).Run(
                scenario, SharedOptions.Settings(parsed), progress, interruption.Token);
        }

        OutcomeWriter.Print(outcome, parsed);
        return interruption.ExitCode
            ?? (outcome.Failure is not null ? ExitCodes.Failed
                : outcome.IsAsExpected ? ExitCodes.Done
                : ExitCodes.NotMet);
    }
}
