namespace TwoLayerChainSim.Model.Schemes.Episodes.Privacy;

/// <summary>The metrics of who sees a raw update, what it gives away, and secure aggregation.</summary>
internal static class PrivacyMetrics
{
    public static Metric<EpisodeReport> SeenByDevices { get; } = Define(
        "seen_by_devices", "Other devices that receive a device's raw update, on average.",
        report => report.Exposure?.Devices);

    public static Metric<EpisodeReport> SeenByNodes { get; } = Define(
        "seen_by_nodes", "Sites that receive a device's raw update, on average.", report => report.Exposure?.Nodes);

    public static Metric<EpisodeReport> GroupsLost { get; } = Define(
        "groups_lost", "Groups of secure aggregation in which too few devices remained to unmask the sum.",
        report => report.Masking?.GroupsLost, isAdditive: true);

    public static Metric<EpisodeReport> SmallestSum { get; } = Define(
        "smallest_sum", "Fewest honest devices in an unmasked sum that has any.",
        report => report.Masking?.SmallestSum);

    public static Metric<EpisodeReport> ValuesClipped { get; } = Define(
        "values_clipped", "Values in honest updates that secure aggregation cut to its limit.",
        report => report.Masking?.ValuesClipped, isAdditive: true);

    public static Metric<EpisodeReport> LargestChange { get; } = Define(
        "largest_change", "Largest absolute value in an honest update before secure aggregation clips it.",
        report => report.Masking?.LargestChange);

    public static Metric<EpisodeReport> LabelLeak { get; } = new(
        "label_leak", "1", "Share of the probed devices whose most common class a receiver guesses from their updates.",
        report => report.LabelLeak?.Guessed)
    { IsShare = true };

    public static Metric<EpisodeReport> LabelLeakBlind { get; } = new(
        "label_leak_blind", "1", "Share of the probed devices that the best single guess gets without any update.",
        report => report.LabelLeak?.Blind)
    { IsShare = true };

    public static ImmutableArray<Metric<EpisodeReport>> All { get; } =
        [SeenByDevices, SeenByNodes, GroupsLost, SmallestSum, ValuesClipped, LargestChange, LabelLeak, LabelLeakBlind];

    private static Metric<EpisodeReport> Define(
        string name, string meaning, Func<EpisodeReport, double?> getValue, bool isAdditive = false) =>
        new(name, "1", meaning, getValue) { HasMean = true, IsAdditive = isAdditive };
}
