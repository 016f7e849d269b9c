using TwoLayerChainSim.Model.Consensus.Misbehaviour;

namespace TwoLayerChainSim.Model.Schemes;

/// <summary>The wait before an episode, until a device with a trace is online at a site that runs.</summary>
/// <remarks>Without it, all episodes could pass in one instant.</remarks>
internal static class OnlineWait
{
    /// <param name="shardQuorums">Those of a cooperating shard; null for any other task.</param>
    public static async Task Run(
        SimulatedWorld world, FederatedTask task, int episode, IEnumerable<SiteQuorum>? shardQuorums)
    {
        var wait = world.Measured?.FindWaitForAny(world.DevicesOf(task), world.Simulator.Now);
        if (wait is { } forAny && world.Faults.HasOutages && world.Outages.CatchUp.IsSimulated)
        {
            wait = FindWaitUnderOutages(world, task, episode, shardQuorums, forAny);
        }

        if (wait is { Nanoseconds: > 0 } time)
        {
            world.Measured!.Waits.AddOffline(time);
            await world.Simulator.Delay(time, new Cause("no device was online"));
        }
    }

    /// <summary>Returns the wait, and counts the devices that it must leave out; null if it would not help.</summary>
    private static SimDuration? FindWaitUnderOutages(
        SimulatedWorld world, FederatedTask task, int episode, IEnumerable<SiteQuorum>? shardQuorums,
        SimDuration forAny)
    {
        var (faults, devices, now) = (world.Faults, world.DevicesOf(task), world.Simulator.Now);
        var running = task.Cells.Where(site => !faults.IsDown(site, episode, now)).ToHashSet();
        int[] served = [.. devices.Where(device => running.Any(site => world.CanServe(site, device)))];
        if (shardQuorums is not null
            && (served is [] || shardQuorums.Any(quorum => quorum.Voters.Count(running.Contains) < quorum.Size)))
        {
            // A shard that cannot decide anyway must not keep the others waiting at their exchange.
            return null;
        }

        // A complete outage stalls the episode, as it does without traces.
        if (served is [] || world.Measured!.FindWaitForAny(served, now) == SimDuration.Zero)
        {
            return forAny;
        }

        var wait = devices.Min(device => FindArrival(world, task, episode, device)) - now;
        if (wait > forAny)
        {
            // No episode may begin during this outage, so it is counted here.
            world.Outages.NoteDisplacedDevices(task.Index, moved: 0, cutOff: devices.Length - served.Length);
            faults.CountEpisodeHits(FaultTarget.MecNodes, task.Cells, episode, now + forAny);
        }

        return wait;
    }

    /// <summary>Returns when a device is next online while one of its sites runs; null for never.</summary>
    private static SimTime? FindArrival(SimulatedWorld world, FederatedTask task, int episode, int device)
    {
        int[] sites = [.. task.Cells.Where(site => world.CanServe(site, device))];
        SimTime? served = world.Simulator.Now;
        while (served is { } time && time + world.Measured!.FindWaitForAny([device], time) is { } online)
        {
            served = world.Faults.FindReturn(sites, episode, online);
            if (served == online)
            {
                return online;
            }
        }

        return null;
    }
}
