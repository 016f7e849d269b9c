using TwoLayerChainSim.Studies.Measurements;

namespace TwoLayerChainSim.Studies.Results;

/// <summary>The metrics of traffic between and within the sites.</summary>
internal static class TrafficMetrics
{
    public static Metric Uplink { get; } = MetricCatalog.Find("bytes_uplink");

    public static Metric Downlink { get; } = MetricCatalog.Find("bytes_downlink");

    public static Metric D2d { get; } = MetricCatalog.Find("bytes_d2d");

    public static Metric[] WithinSites { get; } = [Uplink, Downlink, D2d];

    /// <summary>Returns the share of a run's bytes within sites that D2D carried; null without any.</summary>
    public static double? ComputeD2dShare(IEnumerable<Measurement> run)
    {
        var bytes = run.Where(number => number.Episode is not null && WithinSites.Contains(number.Metric))
            .ToLookup(number => number.Metric == D2d, number => number.Value);
        var (direct, cellular) = (bytes[true].Sum(), bytes[false].Sum());
        return direct + cellular > 0 ? direct / (direct + cellular) : null;
    }

    /// <summary>Returns whether a design sends less than half as much between the sites as its rival.</summary>
    public static bool SendsFarLess(this PointResult point, string design, string rival) =>
        2 * point.MeasureLastEpisode(design, Metrics.BytesBetweenSites)
        < point.MeasureLastEpisode(rival, Metrics.BytesBetweenSites);
}
