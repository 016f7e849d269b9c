using TwoLayerChainSim.Engine.Processes;
using TwoLayerChainSim.Model.Schemes.Episodes;
using TwoLayerChainSim.Model.Schemes.Episodes.Collection;
using TwoLayerChainSim.Model.World;

namespace TwoLayerChainSim.Model.Schemes;

/// <summary>
/// The transfers that schemes make during an episode. Each one adds its size to the episode's traffic. A returned
/// <c>Task</c> completes when the data have arrived.
/// </summary>
public static class EpisodeTransfers
{
    /// <summary>Uploads from a device to its base station.</summary>
    public static Task Upload(this Episode episode, int device, long sizeBits)
    {
        episode.Traffic.UplinkBits += sizeBits;
        return episode.World.Cellular.Upload(device, sizeBits);
    }

    /// <summary>Uploads from a device to a base station to which it need not be attached.</summary>
    internal static Task UploadTo(this Episode episode, int cell, int device, long sizeBits)
    {
        episode.Traffic.UplinkBits += sizeBits;
        return episode.World.Cellular.Upload(device, cell, sizeBits);
    }

    /// <summary>Starts an upload to the device's base station, without allocating a <c>Task</c>.</summary>
    /// <param name="done">Called with <paramref name="token"/> when the upload is complete.</param>
    internal static void Upload(this Episode episode, int device, long sizeBits, IEventHandler done, long token)
    {
        episode.Traffic.UplinkBits += sizeBits;
        episode.World.Cellular.Upload(device, sizeBits, done, token);
    }

    /// <summary>Aborts the unfinished uploads of some devices. Only the bits that they have sent count.</summary>
    internal static void AbortUploads(this Episode episode, IReadOnlySet<int> devices)
    {
        var cellular = episode.World.Cellular;

        // Each upload was counted in full at its start.
        episode.Traffic.UplinkBits -= cellular.GetCells(devices).Sum(cell => cellular.AbortUploads(cell, devices));
    }

    /// <summary>Uploads from several devices of a cell at once. Nothing else may use the uplink meanwhile.</summary>
    /// <param name="sizeBits">The size of each upload.</param>
    public static async Task UploadAll(this Episode episode, int cell, ImmutableArray<int> devices, long sizeBits)
    {
        var world = episode.World;
        if (world.HasIndependentCells)
        {
            // Fast path: nothing outside the cell can affect these uploads.
            episode.Traffic.UplinkBits += devices.Length * sizeBits;
            var uploaders =
                devices.Select((device, i) => new Uploader(i, device, Training: SimDuration.Zero, Sends: true));
            var uploads = new CellUploads(world, cell, [.. uploaders], sizeBits);

            world.Simulator.RunApart(parts: 1, begin: (_, simulator) => uploads.Begin(simulator), threads: 1);
            await world.Simulator.Until(uploads.LastAt ?? world.Simulator.Now);
            return;
        }

        var pendingUploads = new Countdown(world.Simulator, devices.Length);
        foreach (var device in devices)
        {
            episode.Upload(device, sizeBits, done: pendingUploads, token: 0);
        }

        await pendingUploads.End();
    }

    /// <summary>Downloads from a device's base station to the device.</summary>
    public static Task Download(this Episode episode, int device, long sizeBits)
    {
        episode.Traffic.DownlinkBits += sizeBits;
        return episode.World.Cellular.Download(device, sizeBits);
    }

    /// <summary>Sends the same content from a base station to several devices, by multicast or one copy each.</summary>
    /// <param name="devices">The receivers; may be empty.</param>
    public static Task Distribute(this Episode episode, int cell, IReadOnlyList<int> devices, long sizeBits) =>
        episode.DistributeFor(episode.Number + 1, cell, devices, sizeBits, isAborted: () => false);

    /// <param name="isAborted">Returns true once an outage has ended the download.</param>
    /// <param name="neededIn">The episode that a device misses if the deadline ends its download.</param>
    internal static async Task DistributeFor(
        this Episode episode, int neededIn, int cell, IReadOnlyList<int> devices, long sizeBits, Func<bool> isAborted)
    {
        if (devices.Count == 0)
        {
            return;
        }

        // A MEC node cannot send a model that it is still computing.
        await episode.Processing.WaitFor([cell]);
        if (isAborted())
        {
            return;
        }

        var copies = episode.World.Options.Radio.Downlink == DownlinkMode.Multicast ? 1 : devices.Count;
        episode.Traffic.DownlinkBits += copies * sizeBits;
        episode.NoteDeadline(devices);
        if (episode.World.Measured is { CutsOffDownloads: true })
        {
            var unsentBits =
                await DownloadWindow.Distribute(episode.World, neededIn, cell, devices, sizeBits, isAborted);
            episode.Traffic.DownlinkBits -= unsentBits;
            return;
        }

        var done = new Completion(episode.World.Simulator);
        episode.World.Cellular.DistributeToAll(cell, devices, sizeBits, new CallbackHandler(done.Complete), token: 0);
        await done;
    }

    /// <summary>Sends a message between two MEC nodes. A message from a node to itself takes no time.</summary>
    public static async Task SendBetweenMecNodes(this Episode episode, int from, int to, long sizeBits)
    {
        if (from == to)
        {
            return;
        }

        var arrived = new Completion(episode.World.Simulator);
        episode.SendBetweenMecNodes(from, to, sizeBits, new CallbackHandler(arrived.Complete), token: 0);
        await arrived;
    }

    /// <summary>Sends a copy of a message from one MEC node to each of several others.</summary>
    public static Task SendBetweenMecNodes(
        this Episode episode, int from, IReadOnlyCollection<int> others, long sizeBits)
    {
        var messages = new Countdown(episode.World.Simulator, others.Count);
        foreach (var other in others)
        {
            episode.SendBetweenMecNodes(from, other, sizeBits, done: messages, token: 0);
        }

        return messages.End();
    }

    /// <summary>Counts a message between two MEC nodes whose delay is drawn instead of simulated.</summary>
    internal static void CountBetweenMecNodes(this Episode episode, int from, int to, long sizeBits)
    {
        var world = episode.World;
        episode.Traffic.BackboneBits += from == to ? 0 : sizeBits;
        world.Backbone.Traffic.AddRoute(
            world.Backbone.Routes, world.BackboneNode(from), world.BackboneNode(to), sizeBits);
    }

    /// <summary>Starts a message between two different MEC nodes, without allocating a <c>Task</c>.</summary>
    /// <param name="done">Called with <paramref name="token"/> when the message has arrived.</param>
    internal static void SendBetweenMecNodes(
        this Episode episode, int from, int to, long sizeBits, IEventHandler done, long token)
    {
        episode.Traffic.BackboneBits += sizeBits;
        episode.World.Backbone.Send(
            episode.World.BackboneNode(from), episode.World.BackboneNode(to), sizeBits, done, token);
    }
}
