using TwoLayerChainSim.Model.Consensus.Misbehaviour;

namespace TwoLayerChainSim.Model.Schemes.World.Outages;

/// <summary>The updates that a timed outage can destroy, by device.</summary>
/// <remarks>An update is at risk from the start of its upload until its site has passed it on.</remarks>
internal sealed class HeldUpdates(Simulator simulator, FaultSchedule faults)
{
    private readonly Dictionary<int, SimTime> _sentAt = [];
    private readonly HashSet<int> _lost = [];

    /// <summary>The number of updates that were lost so far.</summary>
    public int LostCount { get; private set; }

    /// <summary>Notes the time at which a device starts to send a new update.</summary>
    public void Add(int device, SimTime sentAt)
    {
        if (faults.HasOutages)
        {
            _sentAt[device] = sentAt;
            _lost.Remove(device);
        }
    }

    /// <summary>Returns true if the site has lost a device's update by now.</summary>
    /// <param name="isDown">True if the site has gone down for another reason than a timed outage.</param>
    public bool IsLost(int device, int site, int episode, bool isDown = false)
    {
        if (_sentAt.TryGetValue(device, out var sentAt)
            && (isDown || faults.Interrupts(site, episode, sentAt, simulator.Now)))
        {
            Lose(device);
        }

        return IsKnownLost(device);
    }

    /// <summary>Returns true if a device's latest update has been found lost, at whichever site.</summary>
    public bool IsKnownLost(int device) => _lost.Contains(device);

    /// <summary>Notes that an outage has destroyed a device's update.</summary>
    public void Lose(int device)
    {
        _sentAt.Remove(device);
        CountLosses(_lost.Add(device) ? 1 : 0);
    }

    /// <summary>Notes that a site has passed an update on. A later outage of the site no longer destroys it.</summary>
    public void Release(int device, int site, int episode)
    {
        if (!IsLost(device, site, episode))
        {
            _sentAt.Remove(device);
        }
    }

    public void CountLosses(int updates) => LostCount += updates;
}
