using TwoLayerChainSim.Experiments.Commands.Sweep;

namespace TwoLayerChainSim.Cli;

/// <summary>The option <c>--metric</c>, which takes lists of known metrics.</summary>
internal sealed class MetricOption : Option<string[]>
{
    public const string OpensAnswer = "Metrics to show first, such as disk,traffic,energy; see list metrics";

    public MetricOption(string description)
        : base("--metric")
    {
        Description = description;
        HelpName = "name";
        CompletionSources.Add([.. MetricCatalog.RunMetrics.Select(known => known.Name)]);
        Validators.Add(result =>
        {
            foreach (var error in SplitLists(result.Tokens.Select(token => token.Value))
                .Select(FindMetricError).OfType<string>())
            {
                result.AddError(error);
            }
        });
    }

    public string[] GetNames(ParseResult parsed) => SplitLists(parsed.GetValue(this) ?? []);

    /// <summary>Stores the given metrics in the scenario of a command that sweeps nothing.</summary>
    public ResolvedScenario Store(ResolvedScenario scenario, ParseResult parsed)
    {
        var names = GetNames(parsed);

        // Beside a file's axes, the stored metrics would belong to its sweep.
        return names.Length == 0
            ? scenario
            : AskedMetrics.Store(scenario.Changed(ScenarioOverride.OfList(SweepStudy.AxesKey, [], Name)), names);
    }

    private static string[] SplitLists(IEnumerable<string> lists) =>
        [.. lists.SelectMany(list => list.Split(',', StringSplitOptions.TrimEntries))];

    /// <summary>Returns the error message for a value of <c>--metric</c>; null if the value is valid.</summary>
    private static string? FindMetricError(string name)
    {
        // Former metric names remain valid. The metrics of a user's training program are unknown before it runs, so
        // they are recognised by the prefix score_.
        string[] builtIn = [.. MetricCatalog.RunMetrics.Select(known => known.Name)];
        var isValid = builtIn.Contains(AskedMetrics.GetName(name)) || ProgramMetrics.Find(name) is not null;
        return isValid
            ? null
            : $"--metric: '{name}' not recognized; allowed: {string.Join(", ", builtIn)}, or score_NAME for a value "
                + "that learning.program reports";
    }
}
