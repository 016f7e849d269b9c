using System.Text;
using TwoLayerChainSim.Experiments.Scenario;

namespace TwoLayerChainSim.Experiments.Measurements;

/// <summary>The name, configuration and runs of a study, as far as they are known before the first run.</summary>
internal sealed record ResultPlan
{
    /// <param name="configYaml">The resolved configuration; running it again gives the same bytes.</param>
    /// <param name="sweptKeys">
    /// Names of the swept columns in the order of the scenario; none is the name of another column.
    /// </param>
    public ResultPlan(string scenario, string configYaml, IReadOnlyList<string> sweptKeys, IReadOnlyList<RunKey> runs)
    {
        NameRule.RequireName(scenario, "scenario");
        Column[] columns = [.. MetricCsv.Columns(sweptKeys), .. SummaryCsv.Columns([])];
        foreach (var key in sweptKeys)
        {
            NameRule.RequireName(key, "swept key");
            Require.That(
                columns.Count(column => column.Name == key) == 1,
                $"swept key '{key}' is already a column of the tables");
        }

        var known = new HashSet<RunKey>();
        foreach (var run in runs)
        {
            Require.That(known.Add(run), $"{run.Scheme}, replication {run.Replication} is planned twice");
        }

        (Scenario, ConfigYaml, SweptKeys, Runs) = (scenario, configYaml, [.. sweptKeys], [.. runs]);
    }

    public string Scenario { get; }

    public string ConfigYaml { get; init; }

    public string ConfigSha256 => FileHash.Compute(Encoding.UTF8.GetBytes(ConfigYaml));

    public IReadOnlyList<string> SweptKeys { get; }

    /// <summary>The text of <see cref="ResultBasis"/>. Two plans with the same basis give the same bytes.</summary>
    public string Basis => ResultBasis.Create(ToolVersion.Text, SweptKeys, ConfigYaml);

    /// <summary>The runs that are known in advance; empty if <see cref="IsOpen"/>.</summary>
    public IReadOnlyList<RunKey> Runs { get; }

    /// <summary>True for a search, which chooses each run from the results so far. Default false.</summary>
    public bool IsOpen { get; init; }

    /// <summary>The configuration hash with which run ids begin. Default: the hash of the known runs.</summary>
    public string Configuration
    {
        get => field ?? (Runs.Count > 0 ? Runs[0].Configuration : string.Empty);
        init;
    }
}
