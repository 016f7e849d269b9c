using TwoLayerChainSim.Commands;
using TwoLayerChainSim.Commands.Pipeline;
using TwoLayerChainSim.Commands.Sweep;
using TwoLayerChainSim.Studies.Grids;

namespace TwoLayerChainSim.Cli.Commands;

/// <summary>
/// The command <c>sweep FILE --axis key=a,b,c</c>, which runs a scenario for every combination of the given values.
/// </summary>
internal sealed class SweepCommand(Terminal terminal, Interruption interruption, IExperimentRunner runner)
    : ExperimentCommand(terminal, interruption, runner)
{
    private readonly Option<string[]> _axes = SharedOptions.CreateKeyValueOption(
        "--axis", "A key or an option's name with its values; repeatable, the first is the x axis", "key=a,b,c");

    private readonly MetricOption _metric =
        new("Metrics to plot, such as delay,accuracy (default: sweep.metrics); see list metrics");

    public override CommandTerms Terms => CommandTerms.Sweep;

    public override Command Create() => Create(
        "sweep", "Runs a scenario for every combination of the given settings",
        example: "sweep --devices 12,24 --backhaul 10Mbit/s,1Gbit/s --metric delay",
        [_axes, _metric, .. QuestionOptions.All, SharedOptions.Scheme]);

    protected override Experiment CreateExperiment(ResolvedScenario scenario, Question question, ParseResult parsed)
    {
        var designs = FileDesigns.ListTyped(question, scenario);
        var given = ParseAxes(parsed.GetValue(_axes) ?? []);
        var lists = new OptionLists(question, hasSeveralTasks: scenario.Settings.World.Load.Tasks > 1);
        if (given.IsEmpty && lists.Flags.Length > 0)
        {
            given = [.. lists.RemoveReplaced(Axis.FromSweep(scenario))];
            given = given.RemoveAll(axis => axis.Key == DesignNames.Key && designs.Length > 0);
        }

        var axes = lists.AppendTo(given);
        if (axes.IsEmpty && Axis.FromSweep(scenario).IsEmpty)
        {
            axes = SavedLists.ListAxes(scenario);
            axes = axes.RemoveAll(axis => axis.Key == DesignNames.Key && designs.Length > 0);
        }

        var varied = axes.IsEmpty ? Axis.FromSweep(scenario) : axes;
        if (designs.Length > 0)
        {
            // The designs are the curves, in place of the file's axis of schemes.
            axes = (axes.IsEmpty ? varied.RemoveAll(axis => axis.Key == DesignNames.Key) : axes)
                .Add(new Axis(DesignNames.Key, [.. designs]) { Source = Flag.Designs.Option });
        }
        else if (!FileDesigns.ListStated(scenario).IsEmpty && !varied.Any(axis => axis.Keys.Contains(DesignNames.Key)))
        {
            axes = varied.Add(Axis.FromDesigns(scenario, Flag.Designs.Key));
        }

        var study = new SweepStudy(scenario, axes, _metric.GetNames(parsed));
        ScenarioSource.PrintDiagnostics(SavedLists.ListWarnings(scenario, study.Axes));
        return new SweepExperiment(study);
    }

    /// <summary>Parses the values of <c>--axis</c> and prints their warnings.</summary>
    private static ImmutableArray<Axis> ParseAxes(string[] texts)
    {
        ImmutableArray<Axis> axes = [.. texts.Select(text => Axis.Parse(text, origin: new("--axis")))];
        ScenarioSource.PrintDiagnostics([.. axes.SelectMany(axis => axis.Remarks)]);
        return axes;
    }
}
