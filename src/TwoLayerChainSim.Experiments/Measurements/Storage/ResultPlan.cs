using System.Text;
using TwoLayerChainSim.Experiments.Scenario;

namespace TwoLayerChainSim.Experiments.Measurements;

/// <summary>What a result folder is for, known before the first run starts.</summary>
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

    public string ConfigSha256 => FileHash.Of(Encoding.UTF8.GetBytes(ConfigYaml));

    public IReadOnlyList<string> SweptKeys { get; }

    /// <summary>
    /// What the results follow from, a line each: two plans with the same basis lead to the same bytes.
    /// </summary>
    public string Basis => ResultBasis.Create(ToolVersion.Text, SweptKeys, ConfigYaml);

    /// <summary>Known beforehand; none where <see cref="IsOpen"/>.</summary>
    public IReadOnlyList<RunKey> Runs { get; }

    /// <summary>Whether which runs are needed shows only as they are made. Default false.</summary>
    public bool IsOpen { get; init; }

    /// <summary>With what the ids of its runs begin. Default: that of the runs that are known.</summary>
    public string Configuration
    {
        get => field ?? (Runs.Count > 0 ? Runs[0].Configuration : string.Empty);
        init;
    }
}
