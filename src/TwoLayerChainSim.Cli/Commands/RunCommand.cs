namespace TwoLayerChainSim.Cli.Commands;

/// <summary>
/// The command <c>run [FILE]</c>, which runs the replications of one scheme and reports each episode.
/// </summary>
internal sealed class RunCommand(Terminal terminal, Interruption interruption, IExperimentRunner runner)
    : ExperimentCommand(terminal, interruption, runner)
{
    public override Command Create() => Create(
        name: "run",
        description: "Runs one scheme and shows each episode, with means over the replications",
        example: "run --scheme flchain",
        extraOptions: [.. QuestionOptions.AllBut(QuestionOptions.Designs), SharedOptions.Scheme],
        createExperiment: (scenario, _) => new RunExperiment(scenario),
        file: SharedOptions.CreateFileArgument(
            "Scenario file; without it, a small built-in one or, with --sites and the like, that of compare",
            isRequired: false));
}
