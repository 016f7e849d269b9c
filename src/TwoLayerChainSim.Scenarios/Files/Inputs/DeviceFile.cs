using System.Runtime.CompilerServices;
using TwoLayerChainSim.Model.Schemes;
using TwoLayerChainSim.Model.Schemes.World;
using TwoLayerChainSim.Model.World;
using TwoLayerChainSim.Model.World.Geometry;
using TwoLayerChainSim.Scenarios.Resolving;
using static System.FormattableString;

namespace TwoLayerChainSim.Scenarios.Files.Inputs;

/// <summary>The validation of the list of devices in <c>network.device-file</c>, and its cell sizes.</summary>
internal static class DeviceFile
{
    private const string Key = PositionFiles.DeviceKey;

    /// <summary>The maximum distance from a device to its base station: the largest allowed cell radius.</summary>
    private const double MaximumMetres = 50_000;

    /// <summary>The cached results of <see cref="CountDevicesByCell"/>.</summary>
    private static readonly ConditionalWeakTable<ResolvedScenario, int[]> CountsByScenario = [];

    /// <summary>Reads the scenario's list of devices; returns null if it names none.</summary>
    /// <exception cref="InputException">The file is invalid.</exception>
    public static DeviceList? Load(ResolvedScenario scenario)
    {
        try
        {
            return scenario.Settings.World.DeviceFile is null ? null : PositionFiles.ReadDevices(scenario[Key].Value);
        }
        catch (Exception exception) when (PositionFiles.IsFileError(exception))
        {
            throw CreateError(scenario, exception.Message);
        }
    }

    /// <summary>Checks that the listed devices, if there are any, can join the world's cells.</summary>
    /// <param name="world">The scenario's world, with its backbone loaded.</param>
    /// <returns>The same world.</returns>
    /// <exception cref="InputException">The file is invalid or does not fit the world.</exception>
    public static WorldOptions Validate(ResolvedScenario scenario, WorldOptions world)
    {
        if (Load(scenario) is null)
        {
            return world;
        }

        if (!world.HasMap)
        {
            throw CreateError(
                scenario,
                "listed devices need cells at real positions: a backbone.file in which every site has a position, "
                + "and backbone.cells-at-sites true");
        }

        if (world.Trace is { } trace && (!trace.IsOnMap || trace.Ids is null))
        {
            throw CreateError(
                scenario,
                $"listed devices need a {PositionFiles.MovementKey} that has their ids, and positions in degrees that "
                + "pass the sites; use such a trace, or another movement.model");
        }

        ValidateReplication(scenario, world, replication: 0);
        return world;
    }

    /// <summary>Returns true if there are listed devices and each replication draws other sites for them.</summary>
    public static bool VariesByReplication(WorldOptions world) =>
        world.DeviceList is not null && world.Sites.Rule == SiteRule.Random;

    /// <summary>
    /// Checks for one replication that every listed device is near a site. If tasks share MEC nodes, it also checks
    /// that every task has a device.
    /// </summary>
    /// <param name="world">The scenario's world, with its backbone loaded.</param>
    /// <exception cref="InputException">The devices do not fit the replication's sites.</exception>
    public static void ValidateReplication(ResolvedScenario scenario, WorldOptions world, int replication)
    {
        var topology = CreateTopology(scenario, world, replication);
        var prefix = VariesByReplication(world) ? $"with the random sites of replication {replication}, " : "";
        if (DescribeDevicesBeyond(MaximumMetres, topology, world) is { } problem)
        {
            throw CreateError(
                scenario,
                $"{prefix}{problem}; check that both files cover the same area and that latitude and longitude are "
                + "not exchanged, or use more sites (network.mec-nodes, backbone.sites)");
        }

        // The empty episodes of a task without devices would distort the measured load of tasks that share MEC nodes.
        if (world.Load.Tasks > 0 && FindTaskWithoutDevices(topology, world) is { } task)
        {
            throw CreateError(
                scenario, $"{prefix}task {task} gets no device; lower load.tasks, or raise load.task-cells");
        }

        var streams = new RandomStreams(scenario.Seed, replication);
        if (scenario.Trains && DescribeConflictWithTable(topology, world, streams) is { } conflict)
        {
            throw CreateError(scenario, prefix + conflict);
        }
    }

    /// <summary>Returns the number of listed devices in each cell of replication 0.</summary>
    /// <returns>
    /// An empty list if the scenario lists no devices or a file is invalid. Preparing the runs reports that error.
    /// </returns>
    public static IReadOnlyList<int> CountDevicesByCell(ResolvedScenario scenario)
    {
        return scenario.Settings.World.DeviceList is null ? [] : CountsByScenario.GetValue(scenario, _ => Count());

        int[] Count()
        {
            try
            {
                // The listed positions decide the cells, wherever the devices go.
                var graph = BackboneFile.Load(scenario);
                var world = scenario.Settings.World with { BackboneGraph = graph, Movement = new() };
                if (!world.HasCellsAtSites)
                {
                    return [];
                }

                var topology = CreateTopology(scenario, world, replication: 0);
                return [.. topology.Cells.Select(cell => topology.DevicesOf(cell.Id).Length)];
            }
            catch (InputException)
            {
                return [];
            }
        }
    }

    /// <summary>Returns warnings about the table, distant devices, empty shards and unused speeds.</summary>
    /// <param name="world">The scenario's world, with its backbone loaded.</param>
    public static IEnumerable<ScenarioDiagnostic> Warnings(ResolvedScenario scenario, WorldOptions world)
    {
        if (world.DeviceList is not { } list)
        {
            yield break;
        }

        const string KnownColumns = "devices may have 'cpu (GHz)', 'bandwidth (Mbit/s)' and 'speed (m/s)'";
        foreach (var message in ReadDiagnostics.List(scenario, Key, list.Report, HeadingHint.Devices, KnownColumns))
        {
            yield return message;
        }

        var topology = CreateTopology(scenario, world, replication: 0);
        var reachMetres = world.Sites.ReachRadii * world.Placement.CellRadiusMetres;
        if (DescribeDevicesBeyond(reachMetres, topology, world) is { } problem)
        {
            yield return CreateWarning(
                $"{problem}, so their radio links are slow; use more sites (network.mec-nodes, backbone.sites), or "
                + "remove these devices");
        }

        // With load.tasks above 0, Validate has already rejected a task without devices. With load.tasks 0, each task
        // is one shard of the global chain, so the warning speaks of a shard.
        if (FindTaskWithoutDevices(topology, world) is { } shard)
        {
            yield return CreateWarning(
                $"shard {shard} gets no device, so its episodes are empty and lower the mean delay; use fewer "
                + "gmuc.shards");
        }

        if (DescribeConflictWithTable(topology, world, new RandomStreams(scenario.Seed, 0)) is { } conflict)
        {
            yield return CreateWarning(conflict);
        }

        if (list.Rates is not null && world.IsWired)
        {
            yield return CreateWarning(
                "ignored the list's rates, because the devices have cables; set network.wired-rate to 0 bit/s");
        }

        if (!world.Movement.Moves && list.Devices.Any(device => device.MetresPerSecond > 0))
        {
            yield return CreateWarning(
                "the list gives speeds of movement, but no device moves; set movement.model to random-waypoint or "
                + "gauss-markov, with a movement.speed above 0");
        }

        if (world.Trace is not null && list.Devices.Any(device => device.MetresPerSecond > 0))
        {
            yield return CreateWarning(
                $"ignored the list's speeds of movement, because the devices follow {PositionFiles.MovementKey}");
        }

        ScenarioDiagnostic CreateWarning(string text) => new(Severity.Warning, scenario[Key].Origin, Key, text);
    }

    private static Topology CreateTopology(ResolvedScenario scenario, WorldOptions world, int replication) =>
        WorldLayout.CreateTopology(world, new RandomStreams(scenario.Seed, replication));

    private static int? FindTaskWithoutDevices(Topology topology, WorldOptions world)
    {
        var taskByDevice = WorldLayout.AssignTasks(topology, FederatedTask.TasksOfCells(world));
        return Enumerable.Range(0, world.Tasks).Except(taskByDevice).Cast<int?>().FirstOrDefault();
    }

    /// <summary>Says why a site would not have the rows that a table gives it; null if all have theirs.</summary>
    private static string? DescribeConflictWithTable(Topology topology, WorldOptions world, RandomStreams streams)
    {
        if (!world.HasSitesOfTable)
        {
            return null;
        }

        var table = world.Learning.Table!;
        var places = TableOwners.FindPlaces(world, streams);
        var otherWayOut = table.HasFileSites ? "join the table's files into one" : "leave out --site-column";
        if (world.ListsDevicesOfTable)
        {
            var owners = TableOwners.ListOwners(world, topology, streams, streams.Stream("partition"));
            var homes = TableOwners.ListPlacesOfOwners(table);
            var devices = topology.Devices.Take(topology.PhysicalDeviceCount);
            if (devices.FirstOrDefault(device => homes[owners[device.Id]] != places[device.Cell]) is { } stray)
            {
                return Invariant($"{world.DeviceFile}:{stray.Listed!.Line}: the table has ")
                    + $"'{table.DeviceNames[owners[stray.Id]]}' at '{table.Sites[homes[owners[stray.Id]]].Name}', "
                    + $"but its nearest site is '{table.Sites[places[stray.Cell]].Name}'; correct its position or the "
                    + $"sites' names, or {otherWayOut}";
            }
        }

        return topology.Cells.FirstOrDefault(cell => topology.DevicesOf(cell.Id).IsEmpty) is { } empty
            ? $"no listed device is nearest to '{table.Sites[places[empty.Id]].Name}', so the table's rows of that "
                + $"site have no device; list one there, remove those rows, or {otherWayOut}"
            : null;
    }

    /// <summary>Describes the devices beyond a distance from their base station; null if there are none.</summary>
    private static string? DescribeDevicesBeyond(double metres, Topology topology, WorldOptions world)
    {
        Device[] distant = [.. topology.Devices.Where(device => MeasureDistance(device) > metres)];
        if (distant.MaxBy(MeasureDistance) is not { } farthest)
        {
            return null;
        }

        return Invariant($"{world.DeviceFile}:{farthest.Listed!.Line}: this device is ")
            + Invariant($"{MeasureDistance(farthest) / 1000:0.#} km from the nearest MEC node, and {distant.Length} ")
            + Invariant($"of {topology.Devices.Length} devices are more than {metres / 1000:0.###} km from theirs");

        double MeasureDistance(Device device) =>
            device.Position.DistanceMetres(topology.Cells[device.Cell].BaseStation);
    }

    private static InputException CreateError(ResolvedScenario scenario, string problem) =>
        new([new ScenarioDiagnostic(Severity.Error, scenario[Key].Origin, Key, problem)]);
}
