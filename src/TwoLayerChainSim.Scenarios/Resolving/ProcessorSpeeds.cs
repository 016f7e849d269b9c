using TwoLayerChainSim.Model.Schemes;
using TwoLayerChainSim.Model.World.Traces;

namespace TwoLayerChainSim.Scenarios.Resolving;

/// <summary>The processor speeds that the devices of a scenario can have.</summary>
/// <remarks>
/// A device has the speed of its trace, or else the one that <c>network.device-file</c> lists for it. Any other device
/// draws its speed from the distribution in the section <c>devices</c>.
/// </remarks>
internal static class ProcessorSpeeds
{
    /// <summary>Returns true if a file gives a processor speed for at least one device.</summary>
    public static bool AreListed(WorldOptions world) => world.DeviceTraces is { SpeedsHz.IsEmpty: false }
        || (world.DeviceList is { } list && list.Devices.Any(device => device.CpuHz is not null));

    /// <summary>Returns the lowest speed that a device can have, in Hz.</summary>
    public static double GetSlowestHz(WorldOptions world)
    {
        var (list, drawnHz) = (world.DeviceList, world.Devices.SlowestHz);
        var untracedHz = list?.Devices.Min(device => device.CpuHz ?? drawnHz) ?? drawnHz;
        if (world.DeviceTraces is not { SpeedsHz.IsEmpty: false } traces)
        {
            return untracedHz;
        }

        if (world.TraceOwners == TraceOwners.ListedDevices)
        {
            return list!.Devices.Min(device => traces.Find(device)!.CpuHz ?? device.CpuHz ?? drawnHz);
        }

        return traces.HasAllSpeeds ? traces.SpeedsHz[0] : Math.Min(traces.SpeedsHz[0], untracedHz);
    }
}
