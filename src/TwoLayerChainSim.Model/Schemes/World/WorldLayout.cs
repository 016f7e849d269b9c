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
        var devicesPerCell = CountDevicesByCell(options, streams);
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

        var tasksByCell = FederatedTask.TasksOfCells(options);
        Cell[] cellsWithTasks = [.. cells.Where(cell => !tasksByCell[cell.Id].IsEmpty)];
        return new Topology(cells, list.AssignToNearestCells(graph, cellsWithTasks), graph);
    }

    /// <summary>Returns the devices that are drawn in each cell. Each task in a cell has its own there.</summary>
    public static int[] CountDevicesByCell(WorldOptions options, RandomStreams streams)
    {
        if (TableOwners.CountDevices(options, streams) is { } ofTable)
        {
            return ofTable;
        }

        var devices = new int[options.MecNodes];
        var earlier = 0;
        foreach (var (cell, tasks) in FederatedTask.TasksOfCells(options).Index())
        {
            devices[cell] = options.CountDevicesOfFirst(earlier + tasks.Length) - options.CountDevicesOfFirst(earlier);
            earlier += tasks.Length;
        }

        return devices;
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

    /// <summary>Returns the task of each device. A cell's devices form one consecutive group per task.</summary>
    /// <remarks>The devices that an equal division leaves over go to the tasks that have had fewest of those.</remarks>
    /// <param name="tasksByCell">For each cell, the tasks that have devices there.</param>
    public static ImmutableArray<int> AssignTasks(Topology topology, ImmutableArray<ImmutableArray<int>> tasksByCell)
    {
        var extrasByTask = new Dictionary<int, int>();
        var taskByCellAndIndex = new int[tasksByCell.Length][];
        foreach (var (cell, tasks) in tasksByCell.Index().Where(entry => !entry.Item.IsEmpty))
        {
            var devices = topology.DevicesOf(cell).Count(device => topology.Devices[device].SybilOwner is null);
            var (share, extras) = Math.DivRem(devices, tasks.Length);
            int[] larger = [.. tasks.OrderBy(task => extrasByTask.GetValueOrDefault(task)).Take(extras)];
            Array.ForEach(larger, task => extrasByTask[task] = extrasByTask.GetValueOrDefault(task) + 1);
            taskByCellAndIndex[cell] =
                [.. tasks.SelectMany(task => Enumerable.Repeat(task, share + larger.Count(task)))];
        }

        return
        [
            .. from device in topology.Devices
               let physical = topology.GetPhysicalDevice(device.Id)
               select taskByCellAndIndex[physical.Cell][physical.IndexInCell],
        ];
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
