namespace TwoLayerChainSim.Cli.Verbs;

/// <summary><c>stress FILE</c>: how much misbehaviour consensus and learning stand.</summary>
internal sealed class StressVerb(Interruption interruption, IExperimentRunner runner) : ExperimentVerb(interruption, runner)
{
    public override Command Create() => Create(
        "stress", "Sweeps malicious devices and Byzantine MEC nodes: failure of consensus, accuracy, heat maps",
        "stress topologies/stress-gmuc.yaml --quick",
        [SharedOptions.Variant],
        (scenario, _) => Experiment.OfStress(scenario));
}
