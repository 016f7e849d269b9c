#pragma warning disable CS1591 // The Choice attributes document the members; "[P]" marks this project's assumption.

namespace TwoLayerChainSim.Model.Schemes;

/// <summary>The set of delays that a simulation includes.</summary>
public enum CountedDelays
{
    [Choice("Radio, links, processors and protocols", "[P]")]
    All,

    [Choice(
        "Only those Feng et al. state: propagation, block storage and transmission at the Shannon rate. Bandwidth is "
            + "unlimited; links, processors and access take almost no time", "Feng 2022, Simulation setting")]
    Stated,
}

/// <summary>The idealised world that has only the delays that Feng et al. 2022 mention.</summary>
public static class StatedDelays
{
    /// <summary>
    /// Returns a copy of the world's options in which all other delays are negligible: their settings are at the fast
    /// end of their ranges.
    /// </summary>
    public static WorldOptions In(WorldOptions world) => world with
    {
        Backbone = world.Backbone with
        {
            RateBitsPerSecond = 1e13,
            TcpWindowBits = 0,
            UsableShare = 1,
            SlowStart = false,
        },
        WiredRateBitsPerSecond = world.IsWired ? 1e13 : 0,
        Devices = world.Devices with { CyclesPerOperation = 1e-6, HashRateBitsPerSecond = 0 },
        Radio = world.Radio with
        {
            UplinkBandwidthHz = 1e11,
            DownlinkBandwidthHz = 1e11,
            AccessMeanUnits = 0,
            AccessDeviationUnits = 0,
        },
        D2d = world.D2d with { ChannelBandwidthHz = 1e10, HasUnlimitedSpectrum = true },
        Chain = world.Chain with { ProcessingUnits = 0 },
    };
}
