using TwoLayerChainSim.Model.World;
using TwoLayerChainSim.Model.World.Traces;

namespace TwoLayerChainSim.Model.Schemes.World.Devices;

/// <summary>The names by which the devices of a replication find their own measurements and paths.</summary>
internal static class OwnTraces
{
    /// <summary>Returns the way to the id of a physical device's trace; null if traces have no owners.</summary>
    public static Func<Device, string>? FindIds(
        TraceOwners owners, WorldOptions options, Topology topology, RandomStreams streams)
    {
        switch (owners)
        {
            case TraceOwners.ListedDevices:
                return device => device.Listed!.Id!;
            case TraceOwners.TableDevices:
                var names = TableOwners.NameDevices(options, topology, streams);
                return device => names[device.Id];
            case TraceOwners.TableSites:
                var places = TableOwners.FindPlaces(options, streams);
                return device => options.Sites.TableNames[places[device.Cell]];
            case TraceOwners.NetworkSites:
                return device => topology.Backbone.Names[topology.Cells[device.Cell].BackboneNode];
            case TraceOwners.MovingNodes:
                return device => options.MovingNodes![device.Id];
            default:
                return null;
        }
    }

    /// <summary>Returns the movement trace whose node i is the path of physical device i; null without one.</summary>
    public static MovementTrace? ArrangePaths(WorldOptions options, Topology topology, RandomStreams streams) =>
        FindIds(options.MovementOwners, options, topology, streams) is { } getId
            ? options.Trace?.Select(topology.Devices.Take(topology.PhysicalDeviceCount).Select(getId))
            : options.Trace;
}
