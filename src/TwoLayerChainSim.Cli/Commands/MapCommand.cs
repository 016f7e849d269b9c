using TwoLayerChainSim.Commands;
using TwoLayerChainSim.Commands.Pipeline;
using TwoLayerChainSim.Commands.Sweep;
using TwoLayerChainSim.Studies.Grids;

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

    protected override Experiment CreateExperiment(ResolvedScenario scenario, Question question, ParseResult parsed)
    {
        string[] keys = [.. ((string[])["map.x", "map.y"]).Where(key => !scenario.HasDefault(key))];
        Axis[] axes = [.. keys.Select(key => Axis.Parse(scenario[key].Value.Text, scenario[key].Origin, key))];
        return new MapExperiment(scenario.Changed(
            from pair in keys.Zip(axes)
            let totals = FlagAxes.KeepTotals(pair.Second, question, scenario, axes).Suffix[pair.Second.Suffix.Length..]
            where totals.Length > 0
            select new ScenarioOverride(pair.First, scenario[pair.First].Value.Text + totals)));
    }
}
