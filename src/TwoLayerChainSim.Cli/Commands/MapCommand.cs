namespace TwoLayerChainSim.Cli.Commands;

/// <summary>
/// The command <c>map FILE --x key=a,b --y key=a,b</c>, which finds the best of several designs for each combination of
/// two settings.
/// </summary>
internal sealed class MapCommand(Interruption interruption, IExperimentRunner runner)
    : ExperimentCommand(interruption, runner)
{
    public override Command Create() => Create(
        "map", "Shows which design wins for each combination of two settings, and why",
        "map topologies/map-size.yaml --x network.devices-per-mec=5,20 --y network.mec-nodes=4,7 --replications 3",
        [.. SharedOptions.MapOptions.Select(entry => entry.Option), SharedOptions.Variant],
        (scenario, _) => Experiment.CreateMap(scenario));
}
