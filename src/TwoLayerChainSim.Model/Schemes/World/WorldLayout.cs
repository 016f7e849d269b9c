using TwoLayerChainSim.Model.World;
using TwoLayerChainSim.Model.World.Geometry;

namespace TwoLayerChainSim.Model.Schemes.World;

/// <summary>The placement of the cells and devices of a simulated world, and the devices' learning tasks.</summary>
internal static class WorldLayout
{
    /// <summary>The latest mesh. Most runs of a study have the same one, and 1,000 sites need 500,000 links.</summary>
    private static Tuple<BackboneOptions, BackboneGraph>? _latestMesh;

    /// <summary>
    /// Creates the cells of a replication, and places its devices at random or as the user's list says.
    /// </summary>
    public static Topology CreateTopology(WorldOptions options, RandomStreams streams)
    {
        // Each task in a cell has its own devices there.
        var tasksByCell = FederatedTask.TasksOfCells(options);
        var devicesPerCell = TableOwners.CountDevices(options, streams)
            ?? [.. tasksByCell.Select(tasks => tasks.Length * options.DevicesPerMec)];
        var graph = GetBackbone(options);

        if (!options.HasCellsAtSites)
        {
            return Topology.OnHexagonalGrid(GetPlacement(options), devicesPerCell, graph, streams, options.Sites);
        }

        var cells = CreateCellsAtSites(options, streams);
        if (options.DeviceList is not { } list)
        {
            return Topology.Create(GetPlacement(options), cells, devicesPerCell, graph, streams);
        }

        Cell[] cellsWithTasks = [.. cells.Where(cell => !tasksByCell[cell.Id].IsEmpty)];
        return new Topology(cells, list.AssignToNearestCells(graph, cellsWithTasks), graph);
    }

    /// <summary>Returns the user's network, or else the full mesh.</summary>
    public static BackboneGraph GetBackbone(WorldOptions options) => options.BackboneGraph ?? GetFullMesh(options);

    /// <summary>Returns the rules for drawing devices. Where cells interfere, a nearer site would jam one.</summary>
    public static PlacementOptions GetPlacement(WorldOptions options) =>
        options.Placement with { KeepsToOwnCell = options.Radio.NeighbourLoad > 0 };

    /// <summary>Creates the cells of a world whose sites have positions.</summary>
    public static ImmutableArray<Cell> CreateCellsAtSites(WorldOptions options, RandomStreams streams)
    {
        var backboneNodeByMec = options.Sites.In(options.BackboneGraph!, options.MecNodes, streams);
        return SiteLayout.CreateCells(options.BackboneGraph!, backboneNodeByMec, options.Placement.CellRadiusMetres);
    }

    /// <summary>Returns the task of each device. A cell's devices form one consecutive, equal group per task.</summary>
    /// <param name="tasksByCell">For each cell, the tasks that have devices there.</param>
    public static ImmutableArray<int> AssignTasks(Topology topology, ImmutableArray<ImmutableArray<int>> tasksByCell)
    {
        int[] physicalDevicesByCell = [.. topology.Cells.Select(
            cell => topology.DevicesOf(cell.Id).Count(device => topology.Devices[device].SybilOwner is null))];
        return [.. topology.Devices.Select(device => FindTask(topology.GetPhysicalDevice(device.Id)))];

        int FindTask(Device device)
        {
            var tasks = tasksByCell[device.Cell];
            var devicesInCell = physicalDevicesByCell[device.Cell];
            return tasks[(int)((long)device.IndexInCell * tasks.Length / devicesInCell)];
        }
    }

    /// <summary>
    /// Returns the area in which each device moves. The area surrounds the base stations that belong to the device's
    /// task and are in reach of its home cell.
    /// </summary>
    public static ImmutableArray<Area> CreateMovementAreas(
        WorldOptions options, Topology topology, ImmutableArray<int> taskByDevice, Func<int, int, bool> areInReach)
    {
        if (!options.Movement.Moves)
        {
            return [];
        }

        Area CreateArea(int home, ImmutableArray<int> taskCells) => Area.CoveredBy(
            [.. taskCells.Where(cell => areInReach(home, cell)).Select(cell => topology.Cells[cell].BaseStation)],
            options.Placement.CellRadiusMetres);
        var areasByTaskAndHome = FederatedTask.CellsOfTasks(options)
            .Select(cells => cells.ToDictionary(home => home, home => CreateArea(home, cells)))
            .ToArray();
        return [.. topology.Devices.Select(device => areasByTaskAndHome[taskByDevice[device.Id]][device.Cell])];
    }

    private static BackboneGraph GetFullMesh(WorldOptions options)
    {
        if (_latestMesh is not var (links, mesh) || mesh.Nodes.Length != options.MecNodes || links != options.Backbone)
        {
            mesh = BackboneGraph.FullMesh(options.MecNodes, options.Backbone);
            _latestMesh = new(options.Backbone, mesh);
        }

        return mesh;
    }
}
