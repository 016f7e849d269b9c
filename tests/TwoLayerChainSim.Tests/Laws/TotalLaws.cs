using System.Text.RegularExpressions;
using static TwoLayerChainSim.Tests.Laws.Instance;

namespace TwoLayerChainSim.Tests.Laws;

/// <summary>With several tasks or cooperating shards, every amount covers the whole deployment.</summary>
internal static class TotalLaws
{
    /// <summary>The loads also cover the episodes by which tasks run on, whose devices and votes differ.</summary>
    private const double UnreportedTolerance = 0.15;

    public static IReadOnlyList<Law> All { get; } =
    [
        new(Every_amount_has_a_total_over_the_tasks, Halve),
        new(Totals_of_counts_and_pay_match_the_devices, Halve),
        new(Total_traffic_matches_the_sites, Halve),
    ];

    /// <summary>Gives the deployment about the amount of one of two tasks.</summary>
    private static void Halve(RunFiles run, Row total) => total["value"] = $"{(total.Value / 2) - 1}";

    private static IEnumerable<Instance> Every_amount_has_a_total_over_the_tasks(RunFiles run) =>
        from metric in run.Metrics.Where(IsAmount).Select(row => row["metric"]).Distinct()
        where HasConcurrentTasks(run) && !HasUnequalModels(run)
        let sum = IsAfterRecovery(run, metric)
            ? run.Totals[metric].Where(row => row.Has("task")).Sum(row => row.Value)
            : run.ListSeries(metric).GroupBy(row => row.Round.Task).Sum(task => task.Average(row => row.Value))
        select Near(GetTotal(run, metric), sum, tolerance: 1e-7);

    private static IEnumerable<Instance> Totals_of_counts_and_pay_match_the_devices(RunFiles run)
    {
        if (!HasConcurrentTasks(run) || run.Devices.Length == 0 || !run.DoDevicesTrain)
        {
            yield break;
        }

        double Sum(Func<Row, double> read) => run.Devices.Sum(read) / run.Devices.Max(device => device.Round.Episode);
        yield return Near(GetTotal(run, "devices_selected"), Sum(device => device.IsSet("selected") ? 1 : 0));
        yield return Near(GetTotal(run, "updates_aggregated"), Sum(device => device["update"] == "used" ? 1 : 0));
        if (!IsAfterRecovery(run, "energy"))
        {
            yield return AtLeast(GetTotal(run, "energy"), Sum(device => device.ReadNumber("compute_energy_j")));
        }

        yield return Near(GetTotal(run, "payment"), Sum(device => device.ReadNumber("payment")), tolerance: 1e-6);
    }

    /// <summary>Other users' transactions are no task's traffic, and faults end with the reported episodes.</summary>
    private static IEnumerable<Instance> Total_traffic_matches_the_sites(RunFiles run)
    {
        var isSteady = run.Keys["transactions.total"] == "0" && run.Keys["faults"] == "[]";
        if (!HasConcurrentTasks(run) || run.SiteLoads.Length == 0 || (run.HasUnreportedEpisodes && !isSteady))
        {
            return [];
        }

        var sent = run.SiteLoads.Sum(site => site.ReadNumber("sent_bytes"));
        var slack = run.Sites.Count + (run.HasUnreportedEpisodes ? UnreportedTolerance * sent : 0);
        return [Between(GetTotal(run, "bytes_backbone"), sent - slack, sent + slack)];
    }

    /// <summary>Storage is the fullest site's, and the means of a group of devices do not add up.</summary>
    private static bool IsAmount(Row row) => row["unit"] is "B" or "J"
        ? row["metric"] != "storage" && row.ReadInt("episode") > 0
        : row["metric"] is "payment" or "gas" or "messages_gmuc" or "messages_lmuc" or "lost" or "view_changes";

    /// <summary>Under lasting faults, a mean energy is not that of the reported episodes.</summary>
    private static bool IsAfterRecovery(RunFiles run, string metric) =>
        metric.StartsWith("energy", StringComparison.Ordinal)
        && (run.Sites.Faults.Any(fault => fault.Lasts)
            || Regex.IsMatch(run.Keys["faults"], @"\{(?=[^}]*link-down)(?![^}]*(stop|to-episode):)"));

    private static bool HasConcurrentTasks(RunFiles run) =>
        run.Metrics.Any(row => row.Round is (Task: > 0, Episode: 1));

    private static bool HasUnequalModels(RunFiles run) => run.Totals.Contains("episodes_timed");

    private static Row GetTotal(RunFiles run, string metric) =>
        Assert.Single(run.Totals[metric], row => !row.Has("task"));
}
