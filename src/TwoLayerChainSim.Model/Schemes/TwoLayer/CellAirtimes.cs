using TwoLayerChainSim.Model.World;

namespace TwoLayerChainSim.Model.Schemes.TwoLayer;

/// <summary>The mean seconds per bit on a cell's idle links, at the devices' current positions.</summary>
internal sealed class CellAirtimes(SimulatedWorld world, int cell)
{
    private readonly RadioOptions _radio = world.Options.Radio;

    private ChannelOptions Channel => field ??= _radio.Channel(_radio.UplinkBandwidthHz, _radio.Contention);

    public double EstimateUpload(int device) => 1 / Channel.UseRates(world.Measured?.Rates?.Uplinks)
        .ComputeMeanRate(world.Cellular.UplinkPath(device, cell), _radio.UplinkBandwidthHz);

    /// <summary>Returns the time until all of some devices have a bit.</summary>
    public double EstimateDownload(ImmutableArray<int> devices)
    {
        var downlink = Channel.UseRates(world.Measured?.Rates?.Downlinks);
        double Estimate(IReadOnlyList<int> receivers) =>
            1 / downlink.ComputeMeanRate(world.Cellular.MulticastPath(cell, receivers), _radio.DownlinkBandwidthHz);
        return _radio.Downlink == DownlinkMode.Multicast || _radio.IsWired
            ? Estimate(devices)
            : devices.Sum(device => Estimate([device]));
    }
}
