using TwoLayerChainSim.Model.Consensus.Misbehaviour;

namespace TwoLayerChainSim.Model.Schemes.Episodes.Delivery;

/// <summary>The receiving site and the delay of each copy of a block that a miner sends now.</summary>
internal delegate IEnumerable<(int Receiver, SimDuration Delay)> CopyList();

/// <summary>The effect of timed outages on the copies of a mined block, whose delays are drawn in advance.</summary>
internal static class MinedCopies
{
    /// <summary>Returns whether a site outlasts the copies that it sends now, or one of them arrives.</summary>
    /// <param name="listCopies">Is called only if an outage lies ahead.</param>
    public static bool CanPassOn(this Episode episode, int site, CopyList listCopies)
    {
        var (faults, now) = (episode.World.Faults, episode.World.Simulator.Now);
        bool Lasts(int end, SimDuration delay) => !faults.Interrupts(end, episode.Number, now, now + delay);
        var copies = faults.FindNextOutage(site, now) is null ? [] : listCopies().ToArray();
        return copies.All(copy => Lasts(site, copy.Delay))
            || copies.Any(copy => Lasts(site, copy.Delay) && Lasts(copy.Receiver, copy.Delay));
    }

    /// <summary>Ends a copy without arrival if its receiver or all holders of the block fail.</summary>
    /// <param name="listCopies">Is called only if the sender fails before this copy arrives.</param>
    /// <returns>The time until the copy has arrived or ended.</returns>
    public static SimDuration EndCopyAtOutage(
        this Episode episode, int sender, int receiver, SimDuration delay, CopyList listCopies)
    {
        var (faults, now) = (episode.World.Faults, episode.World.Simulator.Now);
        SimDuration FindUptime(int site) =>
            SimTime.Max(faults.FindNextOutage(site, now) ?? FaultWindow.Never, now) - now;

        var (end, senderUptime) = (FindUptime(receiver), FindUptime(sender));
        if (senderUptime < delay)
        {
            var holders = listCopies().Where(copy => copy.Delay <= senderUptime).Select(copy => copy.Receiver);
            end = SimDuration.Min(end, holders.Append(sender).Max(FindUptime));
        }

        if (end >= delay)
        {
            return delay;
        }

        episode.World.Simulator.After(end, () => episode.SiteCopies.Unreached.Add(receiver));
        return end;
    }
}
