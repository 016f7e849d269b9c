namespace TwoLayerChainSim.Cli.Verbs;

/// <summary><c>run [FILE]</c>: the replications of one scheme, episode by episode.</summary>
internal sealed class RunVerb(Interruption interruption, IExperimentRunner runner) : ExperimentVerb(interruption, runner)
{
    public override Command Create() => Create(
        "run", "Runs one scheme and shows each episode, with means over the replications", "run --scheme flchain",
        [SharedOptions.Scheme],
        (scenario, _) => Experiment.OfScheme(scenario),
        SharedOptions.File("Scenario file; without it a small built-in scenario", isRequired: false));
}
