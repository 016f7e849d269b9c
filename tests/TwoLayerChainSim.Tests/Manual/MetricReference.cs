using System.Text;
using TwoLayerChainSim.Experiments.Measurements;
using TwoLayerChainSim.Model.Schemes;
using static TwoLayerChainSim.Tests.Manual.ReferencePage;

namespace TwoLayerChainSim.Tests.Manual;

/// <summary>The generator of metrics.md, which groups the catalogue's metrics by what they measure.</summary>
internal static class MetricReference
{
    public static string Write()
    {
        (string Heading, IEnumerable<Metric> Metrics)[] groups =
        [
            ("Each episode", Metrics.Shown.Concat(Metrics.Others)),
            ("Energy, payments and incentives in each episode", Metrics.ShownOfIncentives),
            ("Reputation, exclusion and utility in each episode", DeviceMetrics.All),
            ("Privacy in each episode", PrivacyMetrics.All),
            ("The sites of a table in each episode", SiteMetrics.Means),
            .. from entry in SchemeCatalog.Entries
               where entry.Metrics is not null
               select ($"Each episode of {entry.Name}", entry.Metrics!.Shown.Concat<Metric>(entry.Metrics.Others)),
            ("Each run", AccuracyTarget.Create(position: 1).Metrics.Prepend(Metrics.Completed)),
            ("The set-up before the first episode", Metrics.SetUp),
            ("The load of tasks that share MEC nodes", LoadMetrics.All.Append<Metric>(TaskMetrics.TimedEpisodes)),
            ("Consensus trials of stress", TrialMetrics.All),
        ];

        // A metric of several groups stands in the first.
        var listed = new HashSet<string>();
        var text = new StringBuilder();
        foreach (var (heading, metrics) in groups)
        {
            var rows = metrics.Where(metric => listed.Add(metric.Name)).Select(metric =>
                new[] { FormatCode(metric.Name), metric.Unit, DescribeSummary(metric), Escape(metric.Meaning) });
            var table = FormatTable(["metric", "unit", "summary", "meaning"], rows);
            text.Append(table.Length == 0 ? "" : $"## {heading}\n\n{table}");
        }

        return text.ToString();
    }

    private static string DescribeSummary(Metric metric) => metric switch
    {
        Metric<EpisodeReport> { HasMean: true } => "mean, stored",
        { Summary: RunSummary.Mean } => "mean",
        { Summary: RunSummary.Final } => "final",
        _ => "whole run",
    };
}
