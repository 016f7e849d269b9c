using TwoLayerChainSim.Commands;
using TwoLayerChainSim.Commands.Pipeline;
using TwoLayerChainSim.Commands.Sweep;

namespace TwoLayerChainSim.Cli.Commands;

/// <summary>
/// The command <c>map FILE --x key=a,b --y key=a,b</c>, which finds the best of several designs for each combination of
/// two settings.
/// </summary>
internal sealed class MapCommand(Terminal terminal, Interruption interruption, IExperimentRunner runner)
    : ExperimentCommand(terminal, interruption, runner)
{
    public override CommandTerms Terms => CommandTerms.Map;

    public override Command Create() => Create(
        name: "map",
        description: "Shows which design wins for each combination of two settings, and why",
        example: "map topologies/map-size.yaml --x network.devices-per-mec=5,20 --y network.mec-nodes=4,7 "
            + "--replications 3",
        [.. QuestionOptions.All, .. SharedOptions.MapOptions.Select(entry => entry.Option)]);

    protected override Experiment CreateExperiment(ResolvedScenario scenario, Question question, ParseResult parsed) =>
        new MapExperiment(scenario);
}
