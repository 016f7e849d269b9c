namespace TwoLayerChainSim.Cli.Commands;

/// <summary>
/// The command <c>map FILE --x key=a,b --y key=a,b</c>, which finds the best of several designs for each combination of
/// two settings.
/// </summary>
internal sealed class MapCommand(Terminal terminal, Interruption interruption, IExperimentRunner runner)
    : ExperimentCommand(terminal, interruption, runner)
{
    public override Command Create() => Create(
        name: "map",
        description: "Shows which design wins for each combination of two settings, and why",
        example: "map topologies/map-size.yaml --x network.devices-per-mec=5,20 --y network.mec-nodes=4,7 "
            + "--replications 3",
        extraOptions: [.. SharedOptions.MapOptions.Select(entry => entry.Option), SharedOptions.Variant],
        createExperiment: (scenario, _) => new MapExperiment(scenario),
        file: SharedOptions.CreateFileArgument("Scenario file or built-in name", isRequired: true));
}
