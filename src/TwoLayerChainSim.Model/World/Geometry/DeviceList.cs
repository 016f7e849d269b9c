using TwoLayerChainSim.Model.World.Traces;

namespace TwoLayerChainSim.Model.World.Geometry;

/// <summary>A device of a <see cref="DeviceList"/>.</summary>
/// <param name="Line">The device's line in the file.</param>
/// <param name="CpuHz">The speed of its processor; null if the scenario's distribution applies.</param>
/// <param name="MetresPerSecond">The speed at which it moves; null if the scenario's speed applies.</param>
internal sealed record ListedDevice(int Line, GeoLocation Location, double? CpuHz, double? MetresPerSecond)
{
    /// <summary>The id by which the device finds its trace; null if it has none.</summary>
    public string? Id { get; init; }
}

/// <summary>The devices of a scenario, read from a table of their positions, speeds and rates.</summary>
/// <param name="Devices">At least one device, in the order of the file.</param>
internal sealed record DeviceList(ImmutableArray<ListedDevice> Devices, ReadReport Report)
{
    /// <summary>The devices' constant rates; null if the list has none.</summary>
    public DeviceTraces? Rates { get; init; }

    /// <summary>Assigns each device to its nearest cell. Of equally near cells, the first is taken.</summary>
    /// <param name="graph">
    /// The backbone. Its nodes determine the projection from latitude and longitude to the plane in which the cells
    /// lie.
    /// </param>
    /// <param name="cells">The cells that may get devices, at least one.</param>
    /// <returns>The devices in the order of their cells, and within a cell in the order of the file.</returns>
    public ImmutableArray<Device> AssignToNearestCells(BackboneGraph graph, IReadOnlyList<Cell> cells)
    {
        var toMapPosition = SiteLayout.CreateProjection(graph);
        var byCell =
            from listed in Devices
            let position = toMapPosition(listed.Location)
            group (Listed: listed, Position: position)
                by cells.MinBy(cell => cell.BaseStation.DistanceMetres(position))!.Id;
        var devices = ImmutableArray.CreateBuilder<Device>(Devices.Length);
        foreach (var members in byCell.OrderBy(members => members.Key))
        {
            foreach (var (indexInCell, (listed, position)) in members.Index())
            {
                devices.Add(
                    new Device(Id: devices.Count, Cell: members.Key, indexInCell, position) { Listed = listed });
            }
        }

        return devices.MoveToImmutable();
    }
}
