namespace TwoLayerChainSim.Cli.Commands;

/// <summary>
/// The command <c>compare [FILE]</c>, which compares schemes, variants or incentives by accuracy and by delay.
/// </summary>
internal sealed class CompareCommand(Terminal terminal, Interruption interruption, IExperimentRunner runner)
    : ExperimentCommand(terminal, interruption, runner)
{
    private static readonly Option<bool> Assumptions = new("--assumptions")
    {
        Description = "Try the plausible alternatives to every setting, and report those that change the winner",
    };

    private static readonly Argument<string?> File = SharedOptions.CreateScenarioArgument();

    public override Command Create() => Create(
        name: "compare",
        description: "Compares the schemes: accuracy against episode, and delay against devices",
        example: "compare --sites 8 --devices 160 --attackers 20% --shards 2",
        extraOptions: [.. QuestionOptions.All, SharedOptions.Variant, SharedOptions.Incentive, Assumptions],
        (scenario, parsed) => parsed.GetValue(Assumptions)
            ? new ReviewExperiment(scenario, MayAddRuns(parsed))
            : new CompareExperiment(Comparison.Create(
                parsed.GetValue(File) is null ? PublicNetwork.AddWhatIf(scenario) : scenario, MayAddRuns(parsed))),
        File);

    /// <summary>Returns false if the command finishes the runs of a release that did not time the deployment.</summary>
    private static bool MayAddRuns(ParseResult parsed) =>
        !parsed.GetValue(SharedOptions.Resume)
        || EarlierStudy.Read(SharedOptions.GetSettings(parsed).Location.Output!, new DiskStore()) is not { } earlier
        || StoredConfig.Find(earlier.Basis) is not { PredatesOwnDeployment: true };
}
