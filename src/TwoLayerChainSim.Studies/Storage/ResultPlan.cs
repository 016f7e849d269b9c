using System.Text;
using TwoLayerChainSim.Scenarios.Migrating;
using TwoLayerChainSim.Studies.Measurements;
using TwoLayerChainSim.Studies.Storage.Disk;
using TwoLayerChainSim.Studies.Tables;

namespace TwoLayerChainSim.Studies.Storage;

/// <summary>The name, configuration and runs of a study, as far as they are known before the first run.</summary>
internal sealed record ResultPlan
{
    /// <param name="scenario">The name of the scenario.</param>
    /// <param name="configYaml">The text of config.yaml. Running it again gives identical result files.</param>
    /// <param name="sweptKeys">
    /// The keys that the study varies, in the scenario's order. Each becomes a column of the tables, so it must not
    /// have the name of another column.
    /// </param>
    public ResultPlan(string scenario, string configYaml, IReadOnlyList<string> sweptKeys, IReadOnlyList<RunKey> runs)
    {
        NameRule.RequireName(scenario, "scenario");

        Column[] columns = [.. MetricCsv.Columns(sweptKeys), .. SummaryCsv.Columns(sweptKeys: [])];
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

    public string ConfigYaml { get; }

    public string ConfigSha256 => FileHash.Compute(Encoding.UTF8.GetBytes(ConfigYaml));

    public IReadOnlyList<string> SweptKeys { get; }

    /// <summary>
    /// The version, the swept keys and config.yaml as one text. Plans with the same basis give identical result files.
    /// </summary>
    public string Basis => ResultBasis.Create(ToolVersion.Text, SweptKeys, ConfigYaml);

    /// <summary>The runs that are known in advance; empty if <see cref="IsOpen"/>.</summary>
    public IReadOnlyList<RunKey> Runs { get; }

    /// <summary>True for a search, which chooses each run from the results so far. Default false.</summary>
    public bool IsOpen { get; init; }

    /// <summary>
    /// The prefix of every run id: the first digits of a hash of the scenario's values. Unlike <c>ConfigSha256</c>, it
    /// is not a hash of the YAML text. By default it is taken from the first planned run.
    /// </summary>
    public string Configuration
    {
        get => field ?? (Runs.Count > 0 ? Runs[0].Configuration : string.Empty);
        init;
    }
}
