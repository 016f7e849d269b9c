namespace TwoLayerChainSim.Cli.Verbs;

/// <summary><c>compare FILE</c>: both figures with all schemes, or several incentives against each other.</summary>
internal sealed class CompareVerb(Interruption interruption, IExperimentRunner runner) : ExperimentVerb(interruption, runner)
{
    public override Command Create() => Create(
        "compare", "Compares the schemes: accuracy against episode, and delay against devices per MEC node",
        "compare topologies/feng2022.yaml --quick",
        [SharedOptions.Variant, SharedOptions.Incentive],
        (scenario, _) => Experiment.OfComparison(scenario));
}
