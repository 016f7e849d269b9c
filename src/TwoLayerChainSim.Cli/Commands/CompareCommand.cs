namespace TwoLayerChainSim.Cli.Commands;

/// <summary>
/// The command <c>compare FILE</c>, which compares schemes, variants or incentives by accuracy and by delay.
/// </summary>
internal sealed class CompareCommand(Terminal terminal, Interruption interruption, IExperimentRunner runner)
    : ExperimentCommand(terminal, interruption, runner)
{
    private static readonly Option<bool> Assumptions = new("--assumptions")
    {
        Description = "Try the plausible alternatives to every setting, and report those that change the winner",
    };

    public override Command Create() => Create(
        name: "compare",
        description: "Compares the schemes: accuracy against episode, and delay against devices per MEC node",
        example: "compare topologies/feng2022.yaml --quick",
        extraOptions: [SharedOptions.Variant, SharedOptions.Incentive, Assumptions],
        (scenario, parsed) =>
            parsed.GetValue(Assumptions) ? new ReviewExperiment(scenario) : new CompareExperiment(scenario));
}
