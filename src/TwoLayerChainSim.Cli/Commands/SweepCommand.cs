namespace TwoLayerChainSim.Cli.Commands;

/// <summary>
/// The command <c>sweep FILE --axis key=a,b,c</c>, which runs a scenario for every combination of the given values.
/// </summary>
internal sealed class SweepCommand(Terminal terminal, Interruption interruption, IExperimentRunner runner)
    : ExperimentCommand(terminal, interruption, runner)
{
    private readonly Option<string[]> _axes = SharedOptions.CreateKeyValueOption(
        "--axis", "A key or an option's name with its values; repeatable, the first is the x axis", "key=a,b,c");

    private readonly Option<string[]> _metric = new("--metric")
    {
        Description = "Metrics to plot, such as delay,accuracy (default: sweep.metrics); see list metrics",
        HelpName = "name",
    };

    public override Command Create()
    {
        _metric.CompletionSources.Add([.. MetricCatalog.RunMetrics.Select(known => known.Name)]);
        _metric.Validators.Add(result =>
        {
            foreach (var error in SplitLists(result.Tokens.Select(token => token.Value))
                .Select(FindMetricError).OfType<string>())
            {
                result.AddError(error);
            }
        });
        return Create(
            "sweep", "Runs a scenario for every combination of the given settings",
            example: "sweep topologies/feng2022.yaml --quick --axis network.devices-per-mec=5,20 --axis "
                + "scheme=two-layer,flchain",
            [_axes, _metric, .. QuestionOptions.All, SharedOptions.Scheme]);
    }

    protected override Experiment CreateExperiment(ResolvedScenario scenario, Question question, ParseResult parsed)
    {
        var given = ParseAxes(parsed.GetValue(_axes) ?? []);
        ImmutableArray<Axis> axes = [.. given.Select(axis => FlagAxes.KeepTotals(axis, question, scenario, given))];
        if (question.Designs is [_, ..] designs)
        {
            // The designs are the curves, in place of the file's axis of schemes.
            axes = (axes.IsEmpty ? Axis.FromSweep(scenario).RemoveAll(axis => axis.Key == DesignNames.Key) : axes)
                .Add(new Axis(DesignNames.Key, [.. designs]) { Source = Flag.Designs.Option });
        }

        return new SweepExperiment(new SweepStudy(scenario, axes, SplitLists(parsed.GetValue(_metric) ?? [])));
    }

    private static string[] SplitLists(IEnumerable<string> lists) =>
        [.. lists.SelectMany(list => list.Split(',', StringSplitOptions.TrimEntries))];

    /// <summary>Returns the error message for a value of <c>--metric</c>; null if the value is valid.</summary>
    private static string? FindMetricError(string name)
    {
        // Former metric names remain valid. The metrics of a user's training program are unknown before it runs, so
        // they are recognised by the prefix score_.
        string[] builtIn = [.. MetricCatalog.RunMetrics.Select(known => known.Name)];
        var isValid = builtIn.Contains(MetricCatalog.GetCurrentName(name)) || ProgramMetrics.Find(name) is not null;
        return isValid
            ? null
            : $"--metric: '{name}' not recognized; allowed: {string.Join(", ", builtIn)}, or score_NAME for a value "
                + "that learning.program reports";
    }

    /// <summary>Parses the values of <c>--axis</c> and prints their warnings.</summary>
    private static ImmutableArray<Axis> ParseAxes(string[] texts)
    {
        ImmutableArray<Axis> axes = [.. texts.Select(text => Axis.Parse(text, origin: new("--axis")))];
        ScenarioSource.PrintDiagnostics([.. axes.SelectMany(axis => axis.Remarks)]);
        return axes;
    }
}
