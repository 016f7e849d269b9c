using TwoLayerChainSim.Model.World;

namespace TwoLayerChainSim.Model.Schemes.TwoLayer;

/// <summary>The mean seconds per bit on a cell's idle links, at the devices' current positions.</summary>
internal sealed class CellAirtimes(SimulatedWorld world, int cell)
{
    private readonly RadioOptions _radio = world.Options.Radio;

    private ChannelOptions Channel => field ??= _radio.Channel(_radio.UplinkBandwidthHz, _radio.Contention);

    public double EstimateUpload(int device) => EstimateUplinkUse(device, senders: 1);

    /// <summary>Returns the time of the whole uplink that a device's bit takes while some devices send.</summary>
    /// <remarks>With equal shares, their powers add up, so the band carries more than it does for one.</remarks>
    public double EstimateUplinkUse(int device, int senders)
    {
        var shares = _radio.Contention == Contention.EqualShare ? senders : 1;
        return 1 / (shares * Channel.UseRates(world.Measured?.Rates?.Uplinks)
            .ComputeMeanRate(world.Cellular.UplinkPath(device, cell), _radio.UplinkBandwidthHz / shares));
    }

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
