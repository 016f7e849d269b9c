using TwoLayerChainSim.Model.Learning.Data;
using TwoLayerChainSim.Model.World;
using TwoLayerChainSim.Model.World.Backbone;

namespace TwoLayerChainSim.Model.Schemes.World;

/// <summary>The sites and devices of a training table in a replication.</summary>
/// <remarks>Their names find them in the network and the list of devices. Otherwise they keep their order.</remarks>
internal static class TableOwners
{
    /// <summary>Returns the names that nodes of a network may have: those of the sites, or else the devices.</summary>
    public static ImmutableArray<string> ListPlaces(EncodedTable table)
    {
        if (!table.Sites.IsEmpty)
        {
            return [.. table.Sites.Select(site => site.Name)];
        }

        // A device's number is not that of a node.
        return table.DeviceNames.Any(NodeNames.IsNumber) ? [] : table.DeviceNames;
    }

    /// <summary>Returns for each cell the position of its name in <see cref="ListPlaces"/>.</summary>
    public static int[] FindPlaces(WorldOptions options, RandomStreams streams)
    {
        if (options.BackboneGraph is not { } graph || graph.Names.FindEach(options.Sites.TableNames) is not { } nodes)
        {
            return [.. Enumerable.Range(0, options.MecNodes)];
        }

        return [.. options.Sites.In(graph, options.MecNodes, streams).Select(host => Array.IndexOf(nodes, host))];
    }

    /// <summary>Returns the devices of each cell, if a table decides them; else null.</summary>
    public static int[]? CountDevices(WorldOptions options, RandomStreams streams) =>
        options.DevicesOfTableSites is { } byPlace
            ? [.. FindPlaces(options, streams).Select(place => byPlace[place])]
            : null;

    /// <summary>Returns the table's device for each physical device. The table must name devices.</summary>
    /// <param name="random">The stream of the partition.</param>
    public static int[] ListOwners(WorldOptions options, Topology topology, RandomStreams streams, RandomStream random)
    {
        var table = options.Learning.Table!;
        var devices = topology.Devices.Take(topology.PhysicalDeviceCount);

        // The draw comes first, so that names change no later number of the stream.
        var drawn = Draw(topology.PhysicalDeviceCount, table.DeviceCount, random);
        if (options.ListsDevicesOfTable)
        {
            var names = new NodeNames(table.DeviceNames);
            return [.. devices.Select(device => names.Find(device.Listed!.Id!)!.Value)];
        }

        if (options.Sites.TableNames.IsEmpty)
        {
            return drawn;
        }

        // With another number of devices than the table's, those of a site are like its own.
        var places = FindPlaces(options, streams);
        var counts = CountOwners(table);
        var devicesByCell = devices.ToLookup(device => device.Cell);
        var owners = new int[topology.PhysicalDeviceCount];
        foreach (var (place, cell) in places.Select((place, cell) => (place, cell)).Order())
        {
            var (first, count) = (counts.Take(place).Sum(), devicesByCell[cell].Count());
            var ofSite = count == counts[place] ? Enumerable.Range(0, count) : Draw(count, counts[place], random);
            foreach (var (device, owner) in devicesByCell[cell].Zip(ofSite))
            {
                owners[device.Id] = first + owner;
            }
        }

        return owners;
    }

    /// <summary>Returns for each of a table's devices the position of its name in <see cref="ListPlaces"/>.</summary>
    public static int[] ListPlacesOfOwners(EncodedTable table) =>
        [.. CountOwners(table).SelectMany((count, place) => Enumerable.Repeat(place, count))];

    /// <summary>Returns the table's name of each identity; empty if the table names no devices.</summary>
    public static string[] NameDevices(WorldOptions options, Topology topology, RandomStreams streams)
    {
        if (options.Learning.Table is not { DeviceCount: > 0 } table)
        {
            return [];
        }

        var owners = ListOwners(options, topology, streams, streams.Stream("partition"));
        return [.. topology.Devices.Select(device => table.DeviceNames[owners[device.SybilOwner ?? device.Id]])];
    }

    /// <summary>Returns the owner of each device: all in turn as often as they fit, then a random few.</summary>
    public static int[] Draw(int devices, int owners, RandomStream random)
    {
        int[] drawn = [.. Enumerable.Range(0, owners)];
        random.Shuffle<int>(drawn);
        var rest = devices % owners;
        return [.. Enumerable.Range(0, devices - rest).Select(device => device % owners), .. drawn[..rest].Order()];
    }

    /// <summary>Counts the table's devices at each of <see cref="ListPlaces"/>.</summary>
    private static int[] CountOwners(EncodedTable table) => table.Sites.IsEmpty
        ? [.. Enumerable.Repeat(1, table.DeviceCount)]
        : [.. table.Sites.Select(site => site.DeviceCount)];
}
