using TwoLayerChainSim.Experiments.Measurements;
using TwoLayerChainSim.Model.Schemes;

namespace TwoLayerChainSim.Experiments.Commands.Compare.Decisions;

/// <summary>The metrics of traffic between and within the sites.</summary>
internal static class TrafficMetrics
{
    public static Metric Downlink { get; } = MetricCatalog.Find("bytes_downlink");

    public static Metric[] WithinSites { get; } =
        [MetricCatalog.Find("bytes_uplink"), Downlink, MetricCatalog.Find("bytes_d2d")];

    /// <summary>Returns whether a design sends less than half as much between the sites as its rival.</summary>
    public static bool SendsFarLess(this PointResult point, string design, string rival) =>
        2 * point.MeasureLastEpisode(design, Metrics.BytesBetweenSites)
        < point.MeasureLastEpisode(rival, Metrics.BytesBetweenSites);
}
