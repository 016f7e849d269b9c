using System.Text;
using System.Text.RegularExpressions;
using TwoLayerChainSim.Model.Schemes;
using TwoLayerChainSim.Model.Schemes.Episodes;
using TwoLayerChainSim.Model.Schemes.Episodes.Privacy;
using TwoLayerChainSim.Studies.Measurements;
using static TwoLayerChainSim.Tests.Manual.ReferencePage;

namespace TwoLayerChainSim.Tests.Manual;

/// <summary>The generator of metrics.md, which groups the catalogue's metrics by what they measure.</summary>
internal static class MetricReference
{
    private const string WholeRun = "whole run";

    public static string Write()
    {
        (string Heading, IEnumerable<Metric> Metrics)[] groups =
        [
            ("Each episode", Metrics.Shown.Concat(Metrics.Others).Append(Metrics.Storage).Append(Metrics.StillBusy)),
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
            var rows = metrics.Where(metric => listed.Add(metric.Name))
                .GroupBy(metric => Regex.Replace(metric.Name, "_[0-9]+$", "_N")).Select(DescribeFamily);
            var table = FormatMetrics([.. rows]);
            text.Append(table.Length == 0 ? "" : $"## {heading}\n\n{table}");
        }

        return text.ToString();
    }

    /// <summary>Only the metrics of episodes need a summary.</summary>
    private static string FormatMetrics(string[][] rows)
    {
        if (rows.All(row => row[2] == WholeRun))
        {
            return FormatTable(["metric", "unit", "meaning"], rows.Select(row => new[] { row[0], row[1], row[3] }));
        }

        return FormatTable(["metric", "unit", "summary", "meaning"], rows);
    }

    /// <summary>Returns one row for metrics that differ only in the number at the end of their names.</summary>
    private static string[] DescribeFamily(IEnumerable<Metric> family)
    {
        var first = family.First();
        var meaning = Escape(first.Meaning) + (family.Count() > 1 ? " The other numbers work alike." : "");
        return [FormatCode(family.Select(metric => metric.Name)), first.Unit, DescribeSummary(first), meaning];
    }

    private static string DescribeSummary(Metric metric) => metric switch
    {
        Metric<EpisodeReport> { HasMean: true } => "mean, stored",
        { Summary: RunSummary.Mean } => "mean",
        { Summary: RunSummary.Final } => "final",
        _ => WholeRun,
    };
}
