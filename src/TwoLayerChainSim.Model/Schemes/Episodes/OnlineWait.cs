using TwoLayerChainSim.Model.Schemes.World.Outages;

namespace TwoLayerChainSim.Model.Schemes.Episodes;

/// <summary>The wait before an episode, until a device with a trace is online at a site that runs.</summary>
/// <remarks>Without it, all episodes could pass in one instant.</remarks>
/// <param name="Offline">The time until any device is online.</param>
/// <param name="CutOff">The further time for which outages keep the online devices from their task.</param>
internal readonly record struct OnlineWait(SimDuration Offline, SimDuration CutOff = default)
{
    public SimDuration Total => Offline + CutOff;

    /// <summary>Returns the wait that begins now. It is zero if waiting would not help.</summary>
    /// <param name="shardQuorum">That of a cooperating shard; null for any other task.</param>
    public static OnlineWait Find(SimulatedWorld world, FederatedTask task, int episode, SiteQuorum? shardQuorum)
    {
        var (faults, devices, now) = (world.Faults, world.DevicesOf(task), world.Simulator.Now);
        var forAny = world.Measured!.FindWaitForAny(devices, now);
        if (forAny is not { } shortest || !faults.HasOutages)
        {
            return new(forAny ?? SimDuration.Zero);
        }

        int[] running = [.. task.Cells.Where(site => !faults.IsDown(site, episode, now))];
        int[] served = [.. devices.Where(device => world.CanAnyServe(running, device))];

        // A complete outage stalls the episode, as it does without traces.
        var wait = served.Length == 0 || world.Measured.FindWaitForAny(served, now) == SimDuration.Zero
            ? shortest
            : devices.Min(device => FindArrival(world, task, episode, device)) - now;

        // A shard must not hold up the others while it is down, or if it could never decide after its wait.
        SimTime? FindQuorum(SimTime time) =>
            shardQuorum is null ? time : shardQuorum.FindReturn(faults, episode, time);
        var isDown = FindQuorum(now) != now && FindQuorum(now + shortest) != now + shortest;
        if (wait is not { } found || isDown || FindQuorum(now + found) is null)
        {
            return default;
        }

        return new(shortest, found - shortest);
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
