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

    /// <summary>Returns the devices of each cell, if they are exactly those that a table names; else null.</summary>
    public static int[]? CountDevices(WorldOptions options, RandomStreams streams) =>
        options.TableDevices is { } byPlace ? [.. FindPlaces(options, streams).Select(place => byPlace[place])] : null;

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
            var owners = new NodeNames(table.DeviceNames);
            return [.. devices.Select(device => owners.Find(device.Listed!.Id!)!.Value)];
        }

        if (options.Sites.TableNames.IsEmpty)
        {
            return drawn;
        }

        var (places, counts) = (FindPlaces(options, streams), options.TableDevices!);
        var firstOwners = Array.ConvertAll(places, place => counts.Take(place).Sum());
        return [.. devices.Select(device => firstOwners[device.Cell] + device.IndexInCell)];
    }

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
}
