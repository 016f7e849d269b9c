using TwoLayerChainSim.Model.Schemes;
using TwoLayerChainSim.Model.Schemes.World;
using TwoLayerChainSim.Model.Schemes.World.Devices;
using TwoLayerChainSim.Model.World;
using TwoLayerChainSim.Model.World.Geometry;
using TwoLayerChainSim.Model.World.Movement;
using TwoLayerChainSim.Model.World.Traces;
using TwoLayerChainSim.Scenarios.Files.Movement;
using TwoLayerChainSim.Scenarios.Resolving;

namespace TwoLayerChainSim.Scenarios.Files.Inputs;

/// <summary>
/// Loads a mobility trace and checks that it fits the scenario. A trace holds the paths of moving objects, which it
/// calls nodes. Each simulated device follows the path of one node.
/// </summary>
internal static class TraceFile
{
    private const string Key = PositionFiles.MovementKey;
    private const string EarlyEnd = "The trace is too short";

    /// <summary>The share of a run that the devices may spend outside their records without a caveat.</summary>
    private const double MaxUnrecordedShare = 1 / 3.0;

    /// <summary>Loads the trace that a scenario names.</summary>
    /// <param name="world">The scenario's world, with its backbone loaded.</param>
    /// <returns>Null if the movement model is not <c>trace</c>.</returns>
    /// <exception cref="InputException">The file cannot be used, or does not fit the scenario.</exception>
    public static MovementTrace? Load(ResolvedScenario scenario, WorldOptions world)
    {
        if (world.Movement is not { Model: MovementModel.Trace, TraceFile: { } path })
        {
            return null;
        }

        try
        {
            var map = world.HasMap ? SiteLayout.CreateProjection(world.BackboneGraph!) : null;
            var names = new ColumnNames(scenario.Settings.Columns);
            var trace = MovementTraceReader.ReadFile(path, map, names);
            if (trace.IsOnMap && MeasureShareOutOfReach(trace, scenario, world) == 1)
            {
                trace = MovementTraceReader.ReadFile(path, map: null, names);
            }

            return FindProblem(trace, world) is { } problem ? throw new TraceException($"{path}: {problem}") : trace;
        }
        catch (Exception exception) when (exception is TraceException or IOException or UnauthorizedAccessException)
        {
            throw new InputException([new(Severity.Error, scenario[Key].Origin, Key, exception.Message)], exception);
        }
    }

    /// <summary>Returns the messages of the reader, and warnings if the devices miss the sites or never move.</summary>
    /// <param name="world">The scenario's world, with its files loaded.</param>
    public static IEnumerable<ScenarioDiagnostic> Warnings(ResolvedScenario scenario, WorldOptions world)
    {
        if (world.Trace is not { } trace)
        {
            yield break;
        }

        foreach (var message in ReadDiagnostics.List(scenario, Key, trace.Report, HeadingHint.Traces))
        {
            yield return message;
        }

        if (world.HasMap && !trace.IsOnMap)
        {
            yield return new(Severity.Warning, scenario[Key].Origin, Key, DescribeIgnoredSites(trace));
        }
        else if (trace.IsOnMap && MeasureShareOutOfReach(trace, scenario, world) is > 0 and var share)
        {
            yield return new(
                Severity.Warning, scenario[Key].Origin, Key,
                $"{Math.Ceiling(100 * share)} % of the positions are out of reach of the {world.MecNodes} sites, and "
                + "an episode waits for a device that drives there; add sites, or set collection.deadline");
        }

        var offsetSeconds = world.Movement.TraceOffset.TotalSeconds;
        var (paths, followed) = SelectFollowed(trace, scenario, world);

        // The simulation starts to replay the trace at the offset, so earlier movement does not count.
        if (paths.FirstMovementSeconds(followed, offsetSeconds) is null)
        {
            yield return new ScenarioDiagnostic(
                Severity.Warning, scenario[Key].Origin, Key,
                $"no device moves: the {followed} nodes that are followed stand still"
                    + (world.Movement.TraceOffset == SimDuration.Zero ? "" : " after movement.trace-offset"));
        }
    }

    /// <summary>Returns a run's remark if its trace starts too late or ends too early; otherwise empty.</summary>
    public static string DescribeStandstill(SimulatedWorld world, IEnumerable<EpisodeReport> episodes)
    {
        if (world.Options is not { Movement.Model: MovementModel.Trace, Trace: not null })
        {
            return string.Empty;
        }

        var trace = OwnTraces.ArrangePaths(world.Options, world.Topology, world.Streams)!;
        var (devices, offset) = (world.Topology.PhysicalDeviceCount, world.Options.Movement.TraceOffset.TotalSeconds);

        // The clock goes on after the last episode, until the last timer of a slow device has run out.
        var end = episodes.Select(episode => episode.EndedAt).DefaultIfEmpty(world.Simulator.Now).Max().TotalSeconds;
        var unrecorded = 1 - trace.MeasureRecordedShare(devices, offset, end);
        return trace.FirstMovementSeconds(devices, offset) switch
        {
            null => $"No device moved in this run of {end:0} s: in {Key} nobody does.",
            var first when first >= end => $"No device moved in this run of {end:0} s: "
                + $"in {Key} the first does after {first:0} s (movement.trace-offset).",
            _ when unrecorded > MaxUnrecordedShare => $"{EarlyEnd}: the devices stand still for "
                + $"{100 * unrecorded:0} % of a run of {end:0} s. Use a longer {Key} or fewer episodes.",
            _ => string.Empty,
        };
    }

    /// <summary>Returns the first of the runs' remarks on a trace that ends early, if there is one.</summary>
    public static IEnumerable<string> FindEarlyEnd(IEnumerable<string> remarks) => (
        from remark in remarks
        let start = remark.IndexOf(EarlyEnd, StringComparison.Ordinal)
        where start >= 0
        select remark[start..]).Take(1);

    /// <summary>Returns a trace whose first nodes are those that devices may follow, and their number.</summary>
    private static (MovementTrace Paths, int Count) SelectFollowed(
        MovementTrace trace, ResolvedScenario scenario, WorldOptions world)
    {
        if (world.MovementOwners == TraceOwners.None)
        {
            return (trace, world.DeviceCount);
        }

        var ids = SharedNames.MatchMovement(scenario, world)!.Found;
        return (trace.Select(ids), ids.Count);
    }

    private static double MeasureShareOutOfReach(MovementTrace trace, ResolvedScenario scenario, WorldOptions world)
    {
        var (paths, followed) = SelectFollowed(trace, scenario, world);
        var cells = WorldLayout.CreateCellsAtSites(world, new RandomStreams(scenario.Seed, 0));
        var reach = new Coverage(
            [.. cells.Select(cell => cell.BaseStation)], world.Sites.ReachRadii * world.Placement.CellRadiusMetres);
        return paths.ListPositions(followed).Average(position => reach.Contains(position) ? 0.0 : 1);
    }

    private static string DescribeIgnoredSites(MovementTrace trace) =>
        "the sites' positions are ignored and the cells lie on a grid, because the trace " + (trace.IsInDegrees
            ? "passes none of the sites; check that latitude and longitude are not exchanged"
            : "is in metres; give it in degrees, as SUMO does with --fcd-output.geo");

    /// <summary>Returns why a trace has too few nodes or too large an area for the world; null if it fits.</summary>
    private static string? FindProblem(MovementTrace trace, WorldOptions world)
    {
        var cellsOfTasks = FederatedTask.CellsOfTasks(world);
        var devices = world.DeviceCount;
        if (world.MovementOwners == TraceOwners.None && trace.Nodes < devices)
        {
            return $"{trace.Nodes} nodes move in it; at least {devices} are needed, one for each device";
        }

        // The devices of a learning task move in the rectangle around its cells. The trace must fit into the rectangle
        // of every task, so the smallest width and the smallest height apply.
        var radius = world.Placement.CellRadiusMetres;
        var areas = cellsOfTasks.Select(
            cells => Area.Around([.. cells.Select(cell => HexagonalGrid.Centre(cell, radius))], radius)).ToArray();
        var width = areas.Min(area => area.WidthMetres);
        var height = areas.Min(area => area.HeightMetres);
        if (trace.IsOnMap || (trace.WidthMetres <= width && trace.HeightMetres <= height))
        {
            return null;
        }

        var covered = FormattableString.Invariant($"{trace.WidthMetres:f0} m x {trace.HeightMetres:f0} m");
        var served = FormattableString.Invariant($"{width:f0} m x {height:f0} m");
        var hint = world.HasMap ? $"; {DescribeIgnoredSites(trace)}"
            : trace.IsInDegrees ? "; its coordinates are read as degrees" : "";
        return $"its nodes cover {covered}; the base stations serve {served} "
            + $"(network.mec-nodes, network.cell-radius){hint}";
    }
}
