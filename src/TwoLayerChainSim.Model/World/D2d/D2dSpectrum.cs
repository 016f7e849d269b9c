namespace TwoLayerChainSim.Model.World.D2d;

/// <summary>
/// The sharing of a cell's uplink spectrum with its D2D channels. While a D2D channel is busy, the uplink lends it
/// bandwidth and is narrower by that amount.
/// </summary>
/// <param name="channels">Number of D2D channels.</param>
/// <param name="channelShare">The bandwidth of one D2D channel, as a fraction of the uplink's.</param>
internal sealed class D2dSpectrum(int channels, double channelShare, RadioChannel uplink)
{
    /// <summary>
    /// For each D2D channel, the number of transmissions in progress. Distant devices may send at once.
    /// </summary>
    private readonly int[] _transmissions = new int[channels];

    /// <summary>
    /// Creates a listener that must be told whenever a transmission on a D2D channel starts or stops. Nearby devices
    /// that take turns on the channel share one listener.
    /// </summary>
    /// <param name="channel">Number of the D2D channel.</param>
    public IOccupancyListener CreateListener(int channel) => new Listener(this, channel);

    private void Change(int channel, bool busy)
    {
        _transmissions[channel] += busy ? 1 : -1;
        var becameBusy = busy && _transmissions[channel] == 1;
        var becameIdle = !busy && _transmissions[channel] == 0;
        if (becameBusy || becameIdle)
        {
            // A negative share gives the bandwidth back to the uplink.
            uplink.Lend(busy ? channelShare : -channelShare);
        }
    }

    private sealed class Listener(D2dSpectrum spectrum, int channel) : IOccupancyListener
    {
        public void OccupancyChanged(bool busy) => spectrum.Change(channel, busy);
    }
}
