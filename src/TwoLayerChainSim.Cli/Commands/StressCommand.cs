namespace TwoLayerChainSim.Cli.Commands;

/// <summary>
/// The command <c>stress FILE</c>, which measures how much misbehaviour consensus and learning tolerate.
/// </summary>
internal sealed class StressCommand(Interruption interruption, IExperimentRunner runner)
    : ExperimentCommand(interruption, runner)
{
    public override Command Create() => Create(
        "stress", "Sweeps malicious devices and Byzantine MEC nodes: failure of consensus, accuracy, heat maps",
        "stress topologies/stress-gmuc.yaml --quick",
        [SharedOptions.Variant],
        (scenario, _) => Experiment.CreateStress(scenario));
}
