namespace TwoLayerChainSim.Cli.Commands;

/// <summary>
/// The command <c>stress FILE</c>, which measures how much misbehaviour consensus and learning tolerate.
/// </summary>
internal sealed class StressCommand(Interruption interruption, IExperimentRunner runner)
    : ExperimentCommand(interruption, runner)
{
    public override Command Create() => Create(
        name: "stress",
        description: "Sweeps malicious devices and Byzantine MEC nodes: failure of consensus, accuracy, heat maps",
        example: "stress topologies/stress-gmuc.yaml --quick",
        extraOptions: [SharedOptions.Variant],
        createExperiment: (scenario, _) => Experiment.CreateStress(scenario));
}
