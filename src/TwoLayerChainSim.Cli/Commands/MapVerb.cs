namespace TwoLayerChainSim.Cli.Verbs;

/// <summary><c>map FILE --x key=a,b --y key=a,b</c>: which of several designs is best where.</summary>
internal sealed class MapVerb(Interruption interruption, IExperimentRunner runner) : ExperimentVerb(interruption, runner)
{
    public override Command Create() => Create(
        "map", "Shows which design wins for each combination of two settings, and why",
        "map topologies/map-size.yaml --x network.devices-per-mec=5,20 --y network.mec-nodes=4,7 --replications 3",
        [.. SharedOptions.OfMap.Select(one => one.Option), SharedOptions.Variant],
        (scenario, _) => Experiment.OfMap(scenario));
}
