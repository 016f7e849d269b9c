namespace TwoLayerChainSim.Model.Schemes.Episodes.Collection;

/// <summary>The metrics that show whose updates are used when an episode does not wait for all devices.</summary>
internal static class CollectionMetrics
{
    private const int SpeedClasses = 3;

    /// <summary>
    /// The metric that is 1 for an episode abandoned for lack of updates, and otherwise 0. Its mean is the share of
    /// abandoned episodes.
    /// </summary>
    public static Metric<EpisodeReport> Abandoned { get; } = DefineShare(
        "abandoned", "Set to 1 if fewer than the minimum share of updates arrived, so none was used.",
        collection => collection.IsAbandoned ? 1 : 0);

    /// <summary>The metrics for the slowest, middle and fastest third of the devices.</summary>
    public static ImmutableArray<Metric<EpisodeReport>> UsedBySpeed { get; } =
    [
        DefineSpeedClass(index: 0, "slowest"),
        DefineSpeedClass(index: 1, "middle"),
        DefineSpeedClass(index: 2, "fastest"),
    ];

    /// <summary>The attackers' share of the aggregated updates.</summary>
    public static Metric<EpisodeReport> MaliciousShare { get; } = new(
        "malicious_share", "1", "Share of the aggregated updates that came from malicious devices.",
        report => report.Collection?.MaliciousShare ?? report.Counts.MaliciousShare)
    { HasMean = true, IsShare = true };

    /// <summary>All these metrics. They have no value if every collection setting has its default.</summary>
    public static ImmutableArray<Metric<EpisodeReport>> All { get; } =
    [
        new("devices_dropped_out", "1", "Selected devices that dropped out.", report => report.Collection?.DroppedOut)
        {
            HasMean = true,
            IsAdditive = true,
        },
        Abandoned,
        .. UsedBySpeed,
        MaliciousShare,
    ];

    /// <summary>Returns the report of a finished episode; null if every collection setting has its default.</summary>
    public static CollectionReport? Measure(Episode episode)
    {
        var world = episode.World;
        if (world.Options.Collection.IsDefault)
        {
            return null;
        }

        var used = episode.Work.Used.ToHashSet();
        int[] slowestFirst = [.. world.DevicesOf(episode.Task).OrderBy(world.FrequencyHz)];

        // In some schemes, MEC nodes train instead of the devices. The speed classes then have no value.
        var doDevicesTrain = episode.MecUpdates.Count == 0;
        return new CollectionReport(
            episode.Participation.DropOutCount,
            episode.Minimum.IsAbandoned,
            UsedBySpeed: [.. Enumerable.Range(0, SpeedClasses).Select(GetUsedShare)],
            MaliciousShare: ComputeMaliciousShare(episode));

        double? GetUsedShare(int speedClass)
        {
            var first = speedClass * slowestFirst.Length / SpeedClasses;
            var end = (speedClass + 1) * slowestFirst.Length / SpeedClasses;
            var devices = slowestFirst[first..end];
            return doDevicesTrain && devices.Length > 0 ? (double)devices.Count(used.Contains) / devices.Length : null;
        }
    }

    /// <summary>Returns the attackers' share of the aggregated updates; null if there are none.</summary>
    public static double? ComputeMaliciousShare(Episode episode) =>
        episode.Work.Used.Distinct().Average(device => (double?)(episode.World.IsMalicious[device] ? 1 : 0));

    private static Metric<EpisodeReport> DefineSpeedClass(int index, string name) => DefineShare(
        $"used_{name}", $"Share of the {name} third of the devices, by processor speed, whose updates were aggregated.",
        collection => collection.UsedBySpeed[index]);

    private static Metric<EpisodeReport> DefineShare(
        string name, string meaning, Func<CollectionReport, double?> getValue) =>
        new(name, "1", meaning, report => report.Collection is { } collection ? getValue(collection) : null)
        {
            HasMean = true,
            IsShare = true,
        };
}
