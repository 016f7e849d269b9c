#pragma warning disable CS1591 // Attributes say what choices are.

namespace TwoLayerChainSim.Model.Schemes;

/// <summary>Which delays count.</summary>
public enum CountedDelays
{
    [Choice("Radio, links, processors and protocols", "[P]")]
    All,

    [Choice("Only those Feng et al. state: propagation, block storage and transmission at the Shannon rate. Bandwidth is "
        + "unlimited; links, processors and access take almost no time", "Feng 2022, Simulation setting")]
    Stated,
}

/// <summary>A world in which only the delays count that Feng et al. 2022 state.</summary>
public static class StatedDelays
{
    /// <summary>The same world; every setting that makes other delays is at the fast end of its range.</summary>
    public static WorldOptions In(WorldOptions world) => world with
    {
        Backbone = world.Backbone with { RateBitsPerSecond = 1e13 },
        Devices = world.Devices with { CyclesPerOperation = 1e-6 },
        Radio = world.Radio with
        {
            UplinkBandwidthHz = 1e11,
            DownlinkBandwidthHz = 1e11,
            AccessMeanUnits = 0,
            AccessDeviationUnits = 0,
        },
        D2d = world.D2d with { ChannelBandwidthHz = 1e10 },
        Chain = world.Chain with { ProcessingUnits = 0 },
    };
}
