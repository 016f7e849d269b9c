using TwoLayerChainSim.Model.World;

namespace TwoLayerChainSim.Model.Schemes;

/// <summary>What schemes send in an episode, with the accounting of the traffic.</summary>
public static class EpisodeTransfers
{
    /// <summary>Awaits an upload to the device's base station.</summary>
    /// <param name="sizeBits">Size in bit.</param>
    public static Task Upload(this Episode episode, int device, long sizeBits)
    {
        episode.Traffic.UplinkBits += sizeBits;
        return episode.World.Cellular.Upload(device, sizeBits);
    }

    /// <summary>Uploads to the device's base station.</summary>
    /// <param name="done">Called when it has all.</param>
    internal static void Upload(this Episode episode, int device, long sizeBits, IEventHandler done, long token)
    {
        episode.Traffic.UplinkBits += sizeBits;
        episode.World.Cellular.Upload(device, sizeBits, done, token);
    }

    /// <summary>Awaits an upload of each device of a cell to its base station, while nothing else is on the uplink.</summary>
    /// <param name="sizeBits">Size of each in bit.</param>
    public static async Task UploadAll(this Episode episode, int cell, ImmutableArray<int> devices, long sizeBits)
    {
        var world = episode.World;
        if (world.HasCellsApart)
        {
            episode.Traffic.UplinkBits += devices.Length * sizeBits;
            var uploads = new CellUploads(
                world, cell, [.. devices.Select((device, i) => new Uploader(i, device, SimDuration.Zero, Sends: true))], sizeBits);
            world.Simulator.RunApart(1, (_, simulator) => uploads.Begin(simulator), threads: 1);
            await world.Simulator.Until(uploads.LastAt ?? world.Simulator.Now);
            return;
        }

        var ends = new Countdown(world.Simulator, devices.Length);
        foreach (var device in devices)
        {
            episode.Upload(device, sizeBits, ends, 0);
        }

        await ends.End();
    }

    /// <summary>Awaits a transfer to a device from its base station.</summary>
    /// <param name="sizeBits">Size in bit.</param>
    public static Task Download(this Episode episode, int device, long sizeBits)
    {
        episode.Traffic.DownlinkBits += sizeBits;
        return episode.World.Cellular.Download(device, sizeBits);
    }

    /// <summary>Awaits one content to several devices of a cell.</summary>
    /// <param name="devices">Devices of the cell; nothing happens when there is none.</param>
    /// <param name="sizeBits">Size in bit.</param>
    public static async Task Distribute(this Episode episode, int cell, IReadOnlyList<int> devices, long sizeBits)
    {
        if (devices.Count == 0)
        {
            return;
        }

        var copies = episode.World.Options.Radio.Downlink == DownlinkMode.Multicast ? 1 : devices.Count;
        episode.Traffic.DownlinkBits += copies * sizeBits;
        var done = new Completion(episode.World.Simulator);
        episode.World.Cellular.DistributeToAll(cell, devices, sizeBits, new CallbackHandler(done.Complete), 0);
        await done;
    }

    /// <summary>Awaits a message between two MEC nodes; between a node and itself it takes no time.</summary>
    /// <param name="sizeBits">Size in bit.</param>
    public static async Task SendBetweenMecNodes(this Episode episode, int from, int to, long sizeBits)
    {
        if (from == to)
        {
            return;
        }

        var arrived = new Completion(episode.World.Simulator);
        episode.SendBetweenMecNodes(from, to, sizeBits, new CallbackHandler(arrived.Complete), 0);
        await arrived;
    }

    /// <summary>Awaits a message of a MEC node to each of several others.</summary>
    /// <param name="sizeBits">Size in bit.</param>
    public static Task SendBetweenMecNodes(this Episode episode, int from, IReadOnlyCollection<int> others, long sizeBits)
    {
        var messages = new Countdown(episode.World.Simulator, others.Count);
        foreach (var other in others)
        {
            episode.SendBetweenMecNodes(from, other, sizeBits, messages, 0);
        }

        return messages.End();
    }

    /// <summary>Sends a message between two different MEC nodes.</summary>
    /// <param name="done">Called when it has arrived.</param>
    internal static void SendBetweenMecNodes(this Episode episode, int from, int to, long sizeBits, IEventHandler done, long token)
    {
        episode.Traffic.BackboneBits += sizeBits;
        episode.World.Backbone.Send(episode.World.BackboneNode(from), episode.World.BackboneNode(to), sizeBits, done, token);
    }
}
