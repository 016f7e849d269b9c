namespace TwoLayerChainSim.Model.Schemes.Episodes;

/// <summary>The metrics of a <see cref="DeviceSummary"/>.</summary>
internal static class DeviceMetrics
{
    public static Metric<EpisodeReport> PaymentRatio { get; } = new(
        "payment_ratio", "1", "Total payment as a multiple of the cost of the honest devices' work.",
        report => report.Devices?.PaymentRatio)
    { HasMean = true };

    public static ImmutableArray<Metric<EpisodeReport>> All { get; } =
    [
        .. DefineGroup("honest", report => report.Devices?.Honest),
        .. DefineGroup("malicious", report => report.Devices?.Malicious),
        new("utility_publisher", "token", "Worth of the used updates less their cost, as the incentive defines both.",
            report => report.Devices?.PublisherUtility) { HasMean = true, IsAdditive = true },
        PaymentRatio,
    ];

    private static Metric<EpisodeReport>[] DefineGroup(string group, Func<EpisodeReport, GroupMeans?> getMeans) =>
    [
        new($"reputation_{group}", "1", $"Mean reputation of {group} devices after the episode.",
            report => getMeans(report)?.Reputation) { IsShare = true },
        new($"excluded_{group}", "1", $"Share of {group} devices that reputation or a selection rule keeps out.",
            report => getMeans(report)?.ExcludedShare) { IsShare = true },
        new($"utility_{group}", "token", $"Mean payment of {group} devices less the cost of their work.",
            report => getMeans(report)?.Utility) { HasMean = true },
    ];
}
