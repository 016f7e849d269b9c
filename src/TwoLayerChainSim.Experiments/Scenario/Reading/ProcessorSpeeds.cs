using TwoLayerChainSim.Model.Schemes;

namespace TwoLayerChainSim.Experiments.Scenario.Reading;

/// <summary>The processor speeds that the devices of a scenario can have.</summary>
/// <remarks>
/// A device keeps the speed that <c>network.device-file</c> lists for it. Any other device draws its speed from the
/// distribution in the section <c>devices</c>.
/// </remarks>
internal static class ProcessorSpeeds
{
    /// <summary>Returns true if the list of devices gives a processor speed for at least one device.</summary>
    public static bool AreListed(WorldOptions world) =>
        world.DeviceList is { } list && list.Devices.Any(device => device.CpuHz is not null);

    /// <summary>Returns the lowest speed that a device can have, in Hz.</summary>
    public static double GetSlowestHz(WorldOptions world) =>
        world.DeviceList?.Devices.Min(device => device.CpuHz ?? world.Devices.SlowestHz) ?? world.Devices.SlowestHz;
}
