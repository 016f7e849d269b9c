using TwoLayerChainSim.Model.Consensus.Misbehaviour;

namespace TwoLayerChainSim.Model.Schemes;

/// <summary>The wait before an episode, until a device with a trace is online at a site that runs.</summary>
/// <remarks>Without it, all episodes could pass in one instant.</remarks>
internal static class OnlineWait
{
    /// <summary>Ends the last episode's outages, and returns the wait; null if there is none to make.</summary>
    /// <param name="shardQuorum">That of a cooperating shard; null for any other task.</param>
    public static SimDuration? Begin(SimulatedWorld world, FederatedTask task, int episode, SiteQuorum? shardQuorum)
    {
        var (faults, devices, now) = (world.Faults, world.DevicesOf(task), world.Simulator.Now);
        var forAny = world.Measured?.FindWaitForAny(devices, now);
        if (forAny is not { } shortest || !faults.HasOutages || !world.Outages.CatchUp.IsSimulated)
        {
            return forAny;
        }

        faults.EndEpisode(task.Index);
        int[] running = [.. task.Cells.Where(site => !faults.IsDown(site, episode, now))];
        int[] served = [.. devices.Where(device => running.Any(site => world.CanServe(site, device)))];

        // A complete outage stalls the episode, as it does without traces.
        var wait = served is [] || world.Measured!.FindWaitForAny(served, now) == SimDuration.Zero
            ? shortest
            : devices.Min(device => FindArrival(world, task, episode, device)) - now;

        // A shard must not hold up the others while it is down, or if it could never decide after its wait.
        SimTime? FindQuorum(SimTime time) =>
            shardQuorum is null ? time : faults.FindReturn(shardQuorum.Voters, episode, time, shardQuorum.Size);
        var isDown = FindQuorum(now) != now && FindQuorum(now + shortest) != now + shortest;
        if (wait is not { } found || isDown || FindQuorum(now + found) is null)
        {
            return null;
        }

        if (found > shortest)
        {
            // No episode may begin during this outage, so it is counted here.
            world.Outages.NoteDisplacedDevices(task.Index, moved: 0, cutOff: devices.Length - served.Length);
            faults.CountEpisodeHits(FaultTarget.MecNodes, task.Cells, episode, now + shortest);
        }

        return found;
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
