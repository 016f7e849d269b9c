using static TwoLayerChainSim.Tests.Laws.RunFiles;

namespace TwoLayerChainSim.Tests.Laws;

/// <summary>The laws that tie metrics.csv to devices.csv, and totals to their parts.</summary>
internal static class MetricLaws
{
    private static readonly Dictionary<string, Predicate<string>> PartsOfTotals = new()
    {
        ["delay"] = name => name.StartsWith("delay_", StringComparison.Ordinal) && name != "delay_to_voters",
        ["bytes_total"] = name => name is "bytes_uplink" or "bytes_downlink" or "bytes_d2d" or "bytes_backbone",
        ["energy_total"] = name => name is "energy" or "energy_mec",
    };

    public static IReadOnlyList<Law> All { get; } =
    [
        new(Selection_aggregation_and_pay_match_the_devices, AddOne),
        new(Rejections_match_the_devices, AddOne),
        new(Late_devices_and_drop_outs_match_the_devices, AddOne),
        new(Means_of_groups_match_the_devices, AddOne),
        new(Stages_traffic_and_energy_add_up, "value", "-1"),
        new(The_model_stays_without_a_used_update, AddOne),
    ];

    private static void AddOne(RunFiles run, Row metric) => metric["value"] = $"{metric.ReadNumber("value") + 1}";

    private static IEnumerable<Instance> Selection_aggregation_and_pay_match_the_devices(RunFiles run) =>
    [
        .. MatchCount(run, "devices_selected", device => device.IsSet("selected")),
        .. MatchCount(run, "updates_aggregated", IsUsed),
        .. Match(run, "payment", devices => devices.Sum(device => device.ReadNumber("payment"))),
    ];

    private static IEnumerable<Instance> Rejections_match_the_devices(RunFiles run) =>
    [
        .. MatchCount(run, "updates_rejected", IsRejected),
        .. MatchCount(run, "updates_rejected_malicious", device => IsRejected(device) && device.IsSet("malicious")),
    ];

    private static IEnumerable<Instance> Late_devices_and_drop_outs_match_the_devices(RunFiles run) =>
    [
        .. MatchCount(run, "devices_late", device => device["update"] == "late"),
        .. MatchCount(run, "devices_dropped_out", device => device["update"] == "dropped-out"),
    ];

    private static IEnumerable<Instance> Means_of_groups_match_the_devices(RunFiles run) =>
    [
        .. MatchMeans(run, "reputation", column: "reputation"),
        .. MatchMeans(run, "utility", column: "utility"),
        .. MatchMeans(run, "income", column: "payment"),
        .. MatchMeans(run, "selection", column: "selected"),
        .. MatchMean(run, "honest_used", isMalicious: false, device => IsUsed(device) ? 1 : 0),
        .. MatchMean(run, "malicious_kept_out", isMalicious: true, device => IsUsed(device) ? 0 : 1),
    ];

    private static IEnumerable<Instance> Stages_traffic_and_energy_add_up(RunFiles run) =>
        from total in run.Metrics
        where PartsOfTotals.ContainsKey(total["metric"])
        let parts = run.ListMetrics(total.Round).Where(part => PartsOfTotals[total["metric"]](part["metric"]))
        select new Instance(total, AreClose(total.ReadNumber("value"), parts.Sum(part => part.ReadNumber("value"))));

    private static IEnumerable<Instance> The_model_stays_without_a_used_update(RunFiles run) =>
        from loss in run.Metrics
        where loss["metric"] == "loss" && run.FindMetric(loss.Round, "updates_aggregated") == 0
        where run.FindMetric(loss.Round, "captured") == 0
        let before = run.FindMetric((loss.Round.Task, loss.Round.Episode - 1), "loss")
        where before is not null
        select new Instance(loss, AreClose(loss.ReadNumber("value"), before.Value));

    private static bool IsUsed(Row device) => device["update"] == "used";

    private static bool IsRejected(Row device) => device["update"] == "rejected";

    private static IEnumerable<Instance> MatchMeans(RunFiles run, string prefix, string column) =>
    [
        .. MatchMean(run, $"{prefix}_honest", isMalicious: false, device => device.ReadNumber(column)),
        .. MatchMean(run, $"{prefix}_malicious", isMalicious: true, device => device.ReadNumber(column)),
    ];

    private static IEnumerable<Instance> MatchMean(
        RunFiles run, string name, bool isMalicious, Func<Row, double> read) =>
        Match(run, name, devices => devices.Where(device => device.IsSet("malicious") == isMalicious).Average(read));

    private static IEnumerable<Instance> MatchCount(RunFiles run, string name, Func<Row, bool> counts) =>
        Match(run, name, devices => devices.Count(counts));

    private static IEnumerable<Instance> Match(RunFiles run, string name, Func<IEnumerable<Row>, double> compute) =>
        from metric in run.Metrics
        where metric["metric"] == name && run.ListDevices(metric.Round).Any()
        select new Instance(metric, AreClose(metric.ReadNumber("value"), compute(run.ListDevices(metric.Round))));
}
