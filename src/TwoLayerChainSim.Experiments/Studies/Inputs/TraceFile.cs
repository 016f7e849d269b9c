using TwoLayerChainSim.Experiments.Scenario;
using TwoLayerChainSim.Model.Schemes;
using TwoLayerChainSim.Model.World;

namespace TwoLayerChainSim.Experiments.Studies;

/// <summary>
/// Loads a mobility trace and checks that it fits the scenario. A trace holds the paths of moving objects, which it
/// calls nodes. Each simulated device follows the path of one node.
/// </summary>
internal static class TraceFile
{
    private const string Key = "movement.trace-file";

    /// <summary>Loads the trace that a scenario names.</summary>
    /// <returns>Null if the movement model is not <c>trace</c>.</returns>
    /// <exception cref="InputException">The file cannot be used, or does not fit the scenario.</exception>
    public static MovementTrace? Load(ResolvedScenario scenario)
    {
        var world = scenario.Settings.World;
        if (world.Movement is not { Model: MovementModel.Trace, TraceFile: { } path })
        {
            return null;
        }

        try
        {
            var trace = MovementTrace.ReadFile(path);
            return FindProblem(trace, world) is { } problem ? throw new TraceException($"{path}: {problem}") : trace;
        }
        catch (Exception exception) when (exception is TraceException or IOException or UnauthorizedAccessException)
        {
            throw new InputException([new(Severity.Error, scenario[Key].Origin, Key, exception.Message)], exception);
        }
    }

    /// <summary>Returns the messages of the reader, and a warning if no device ever moves.</summary>
    /// <param name="trace">The scenario's trace; null if it has none.</param>
    public static IEnumerable<ScenarioDiagnostic> Warnings(ResolvedScenario scenario, MovementTrace? trace)
    {
        if (trace is null)
        {
            yield break;
        }

        foreach (var message in ReadDiagnostics.List(scenario, Key, trace.Report, HeadingHint.Traces))
        {
            yield return message;
        }

        var world = scenario.Settings.World;
        var offsetSeconds = world.Movement.TraceOffset.TotalSeconds;

        // The simulation starts to replay the trace at the offset, so earlier movement does not count.
        if (trace.FirstMovementSeconds(CountDevices(world), offsetSeconds) is null)
        {
            yield return new ScenarioDiagnostic(
                Severity.Warning, scenario[Key].Origin, Key,
                $"no device moves: the {CountDevices(world)} nodes that are followed stand still"
                    + (world.Movement.TraceOffset == SimDuration.Zero ? "" : " after movement.trace-offset"));
        }
    }

    /// <summary>Counts the devices of all learning tasks. A task has its own devices in each of its cells.</summary>
    private static int CountDevices(WorldOptions world) =>
        FederatedTask.CellsOfTasks(world).Sum(cells => cells.Length) * world.DevicesPerMec;

    /// <summary>Returns why a trace has too few nodes or too large an area for the world; null if it fits.</summary>
    private static string? FindProblem(MovementTrace trace, WorldOptions world)
    {
        var cellsOfTasks = FederatedTask.CellsOfTasks(world);
        var devices = CountDevices(world);
        if (trace.Nodes < devices)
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
        if (trace.WidthMetres <= width && trace.HeightMetres <= height)
        {
            return null;
        }

        var covered = FormattableString.Invariant($"{trace.WidthMetres:f0} m x {trace.HeightMetres:f0} m");
        var served = FormattableString.Invariant($"{width:f0} m x {height:f0} m");
        var hint = trace.IsInDegrees ? "; its coordinates are read as degrees" : "";
        return $"its nodes cover {covered}; the base stations serve {served} "
            + $"(network.mec-nodes, network.cell-radius){hint}";
    }
}
