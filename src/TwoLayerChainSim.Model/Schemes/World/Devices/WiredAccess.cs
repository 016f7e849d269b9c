using TwoLayerChainSim.Model.World;

namespace TwoLayerChainSim.Model.Schemes.World.Devices;

/// <summary>The world in which each device has its own full-duplex cable to its MEC node.</summary>
internal static class WiredAccess
{
    /// <summary>Returns the world's options with cables in place of radio links, if it has a wired rate.</summary>
    /// <remarks>
    /// A cable is a dedicated channel that carries 1 bit/s/Hz. Timeouts and other estimates assume this efficiency
    /// for radio too, so they need no case for cables.
    /// </remarks>
    public static WorldOptions Apply(WorldOptions world) => !world.IsWired ? world : world with
    {
        Radio = world.Radio with
        {
            IsWired = true,
            UplinkBandwidthHz = world.WiredRateBitsPerSecond,
            DownlinkBandwidthHz = world.WiredRateBitsPerSecond,
            Fading = FadingMode.None,
            Contention = Contention.Dedicated,
            Downlink = DownlinkMode.Unicast,
        },

        // Local chains send through their MEC node. Their timeouts, their mining and the trials of stress read the
        // D2D settings, which therefore describe the way over two cables.
        D2d = new D2dOptions
        {
            Enabled = false,
            ChannelBandwidthHz = world.WiredRateBitsPerSecond,
            HasUnlimitedSpectrum = true,
            DelayMeanUnits = 2 * world.Radio.AccessMeanUnits,
            DelayDeviationUnits = Math.Sqrt(2) * world.Radio.AccessDeviationUnits,
        },
    };
}
