using TwoLayerChainSim.Commands.Sweep;
using TwoLayerChainSim.Studies.Grids;
using TwoLayerChainSim.Studies.Measurements;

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
            foreach (var name in SplitLists(result.Tokens.Select(token => token.Value)).Where(name => !IsKnown(name)))
            {
                result.AddError($"--metric: '{name}' not recognized; allowed: {AskedMetrics.Allowed}");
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

    /// <remarks>
    /// Former metric names remain valid. The metrics of a user's training program are unknown before it runs, so they
    /// are recognised by the prefix score_.
    /// </remarks>
    public static bool IsKnown(string name) =>
        MetricCatalog.RunMetrics.Select(metric => metric.Name).Contains(AskedMetrics.GetName(name))
        || ProgramMetrics.Find(name) is not null;
}
