namespace TwoLayerChainSim.Model.World.Radio;

/// <summary>The time that each device has spent receiving. Simultaneous transfers count once.</summary>
/// <param name="devices">The number of devices.</param>
internal sealed class ReceptionTimes(Simulator simulator, int devices)
{
    private readonly SimDuration[] _totals = new SimDuration[devices];

    /// <summary>For each device, the time at which its latest reception ended.</summary>
    private readonly SimTime[] _lastEnds = new SimTime[devices];

    /// <summary>Counts a transfer to devices that ends now.</summary>
    public void Add(RadioPath path, SimDuration airtime)
    {
        foreach (var link in path.Links)
        {
            // Count only the airtime after the end of the device's previous reception.
            var sinceLastEnd = simulator.Now - _lastEnds[link.To];
            _totals[link.To] += airtime < sinceLastEnd ? airtime : sinceLastEnd;
            _lastEnds[link.To] = simulator.Now;
        }
    }

    /// <summary>Returns the total time of some devices in seconds.</summary>
    public double SumSeconds(IEnumerable<int> receivers) => receivers.Sum(device => _totals[device].TotalSeconds);
}
