using TwoLayerChainSim.Engine.Settings;
using TwoLayerChainSim.Model.World;


namespace TwoLayerChainSim.Model.Schemes.World;

/// <summary>The set of delays that a simulation includes.</summary>
internal enum CountedDelays
{
    [Choice("Radio, links, processors and protocols", "[P]")]
    All,

    [Choice(
        "Only those Feng et al. state: propagation, block storage and transmission at the Shannon rate. Bandwidth is "
            + "unlimited; links, processors and access take almost no time", "Feng 2022, Simulation setting")]
    Stated,
}

/// <summary>The idealised world that has only the delays that Feng et al. 2022 mention.</summary>
internal static class StatedDelays
{
    internal const double LinkBitsPerSecond = 1e13;

    /// <summary>
    /// Returns a copy of the world's options in which all other delays are negligible: their settings are at the fast
    /// end of their ranges.
    /// </summary>
    /// <remarks>
    /// The stated transmit power still limits the Shannon rate. So a radio message waits for earlier ones of its own
    /// sender, but must not wait for those of another.
    /// </remarks>
    public static WorldOptions In(WorldOptions world) => world with
    {
        Backbone = world.Backbone with
        {
            RateBitsPerSecond = LinkBitsPerSecond,
            TcpWindowBits = 0,
            UsableShare = 1,
            SlowStart = false,
        },
        WiredRateBitsPerSecond = world.IsWired ? LinkBitsPerSecond : 0,
        Devices = world.Devices with { CyclesPerOperation = 1e-6, HashRateBitsPerSecond = 0 },
        Radio = world.Radio with
        {
            UplinkBandwidthHz = 1e11,
            DownlinkBandwidthHz = 1e11,
            Contention = Contention.EqualShare,
            AccessMeanUnits = 0,
            AccessDeviationUnits = 0,
        },

        // Each device gets a channel of its own, which takes nothing from the uplink.
        D2d = world.D2d with
        {
            Channels = 10_000,
            Scheduling = D2dScheduling.RoundRobin,
            Spectrum = D2dSpectrumUse.Own,
            ChannelBandwidthHz = 1e10,
            HasUnlimitedSpectrum = true,
        },
        Chain = world.Chain with { ProcessingUnits = 0, EntryProcessingUnits = 0 },
    };

    /// <summary>Returns a copy of a network file's graph whose links have only their propagation delays.</summary>
    internal static BackboneGraph RemoveRateLimits(BackboneGraph graph)
    {
        var links = graph.Links.Select(
            link => link with { RateBitsPerSecond = LinkBitsPerSecond, BackwardRateBitsPerSecond = null });
        return graph.ChangeLinks([.. links]);
    }
}
