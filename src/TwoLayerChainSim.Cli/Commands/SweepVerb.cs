namespace TwoLayerChainSim.Cli.Verbs;

/// <summary><c>sweep FILE --axis key=a,b,c</c>: one scheme or several at every combination of the values of any keys.</summary>
internal sealed class SweepVerb(Interruption interruption, IExperimentRunner runner) : ExperimentVerb(interruption, runner)
{
    public override Command Create()
    {
        var axes = SharedOptions.Pairs(
            "--axis", "Key and values to sweep (default: key sweep.axes); repeatable, the first is the x axis", "key=a,b,c");
        var metric = SharedOptions.Text("--metric", "Metric to plot (default: key sweep.metrics); metrics.csv has them all", "name");
        string[] metrics = [.. MetricCatalog.OfRuns.Select(known => known.Name)];
        metric.AcceptOnlyFromAmong([.. metrics, .. RenamedWords.OldNames(metrics)]);
        return Create(
            "sweep", "Runs a scenario for every combination of the given settings",
            "sweep topologies/feng2022.yaml --quick --axis network.devices-per-mec=5,20 --axis scheme=two-layer,flchain",
            [axes, metric, SharedOptions.Scheme, SharedOptions.Variant],
            (scenario, parsed) => Experiment.OfSweep(scenario, AxesOf(parsed.GetValue(axes) ?? []), parsed.GetValue(metric)));
    }

    private static ImmutableArray<Axis> AxesOf(string[] texts)
    {
        ImmutableArray<Axis> axes = [.. texts.Select(axis => Axis.Parse(axis, new("--axis")))];
        ScenarioSource.Explain([.. axes.SelectMany(axis => axis.Remarks)]);
        return axes;
    }
}
