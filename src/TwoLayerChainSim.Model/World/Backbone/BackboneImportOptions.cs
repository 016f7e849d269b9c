using TwoLayerChainSim.Engine.Settings;

namespace TwoLayerChainSim.Model.World;

/// <summary>The treatment of nodes without a geographic position.</summary>
public enum MissingPosition
{
    [Choice("The file is refused", "[P]")]
    Refuse,

    [Choice("They get the median position of their neighbours", "[P]")]
    MedianOfNeighbours,

    // The nodes stay without a position, and the links of these nodes get the backbone's default delay. This suits
    // synthetic graphs, which have no coordinates.
    [Choice(
        "Their links have the delays of backbone.delay-mean and backbone.delay-deviation",
        "[P] generated networks have no places")]
    DelayMean,
}

/// <summary>Settings for importing a GraphML file as the backbone.</summary>
public sealed record BackboneImportOptions
{
    [Setting("Whether to keep the largest component of a disconnected backbone.file instead of refusing the file",
        "[P]", When = "backbone.file!=none")]
    public bool LargestComponent { get; init; }

    [Setting("How to treat nodes without a position in backbone.file", "[P]", When = "backbone.file!=none")]
    public MissingPosition MissingPosition { get; init; } = MissingPosition.Refuse;

    /// <summary>Rate of a link of unknown speed in bit/s, positive. Default 1 Gbit/s.</summary>
    public double DefaultRateBitsPerSecond { get; init; } = 1e9;

    /// <summary>
    /// The delay of a link with an end of unknown position, used with <see cref="MissingPosition.DelayMean"/>.
    /// </summary>
    public DelayDistribution DefaultDelay { get; init; } = new BackboneOptions().Delay;

    /// <summary>Ratio of cable length to great-circle distance, at least 1. Default 1.</summary>
    public double RouteFactor { get; init; } = 1;

    /// <summary>Speed of propagation in m/s, positive. Default 2·10⁸, light in fibre: 5 µs a kilometre.</summary>
    public double PropagationMetresPerSecond { get; init; } = 2e8;

    /// <summary>
    /// The lower limit of a latency computed from positions, so that nodes at the same position are not linked without
    /// delay. Default 5 µs, one kilometre of fibre.
    /// </summary>
    public SimDuration MinimumLatency { get; init; } = SimDuration.FromSeconds(5e-6);
}
