namespace TwoLayerChainSim.Model.World;

/// <summary>
/// The bookkeeping that takes the bandwidth of busy device-to-device (D2D) channels from the cell's uplink.
/// </summary>
/// <param name="channels">Number of D2D channels.</param>
/// <param name="channelShare">Bandwidth of one D2D channel over that of the uplink.</param>
internal sealed class D2dSpectrum(int channels, double channelShare, RadioChannel uplink)
{
    private readonly int[] _users = new int[channels];

    /// <summary>
    /// Creates the listener for one user of a D2D channel. Distant users may occupy a channel simultaneously.
    /// </summary>
    /// <param name="channel">Number of the D2D channel.</param>
    public IOccupancyListener CreateListener(int channel) => new Listener(this, channel);

    private void Change(int channel, bool busy)
    {
        _users[channel] += busy ? 1 : -1;
        var isFirstOrLastUser = _users[channel] == (busy ? 1 : 0);
        if (isFirstOrLastUser)
        {
            uplink.Lend(busy ? channelShare : -channelShare);
        }
    }

    private sealed class Listener(D2dSpectrum spectrum, int channel) : IOccupancyListener
    {
        public void OccupancyChanged(bool busy) => spectrum.Change(channel, busy);
    }
}
