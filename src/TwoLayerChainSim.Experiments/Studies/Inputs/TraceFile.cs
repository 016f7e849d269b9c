using TwoLayerChainSim.Experiments.Scenario;
using TwoLayerChainSim.Model.Schemes;
using TwoLayerChainSim.Model.World;

namespace TwoLayerChainSim.Experiments.Studies;

/// <summary>The movements of devices from a file.</summary>
internal static class TraceFile
{
    private const string Key = "movement.trace-file";

    /// <summary>Loads the trace that a scenario names.</summary>
    /// <returns>Null where no device follows one.</returns>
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
            return Problem(trace, world) is { } problem ? throw new TraceException($"{path}: {problem}") : trace;
        }
        catch (Exception exception) when (exception is TraceException or IOException or UnauthorizedAccessException)
        {
            throw new InputException([new(Severity.Error, scenario[Key].Origin, Key, exception.Message)], exception);
        }
    }

    /// <summary>Says so when nobody ever moves.</summary>
    /// <param name="trace">What the scenario names; null for none.</param>
    public static IEnumerable<ScenarioDiagnostic> Warnings(ResolvedScenario scenario, MovementTrace? trace)
    {
        var world = scenario.Settings.World;
        if (trace?.FirstMovementSeconds(DevicesOf(world), world.Movement.TraceOffset.TotalSeconds) is null && trace is not null)
        {
            yield return new(
                Severity.Warning, scenario[Key].Origin, Key,
                $"no device moves: the {DevicesOf(world)} nodes that are followed stand still"
                    + (world.Movement.TraceOffset == SimDuration.Zero ? "" : " after movement.trace-offset"));
        }
    }

    private static int DevicesOf(WorldOptions world) =>
        FederatedTask.CellsOfTasks(world).Sum(cells => cells.Length) * world.DevicesPerMec;

    private static string? Problem(MovementTrace trace, WorldOptions world)
    {
        var tasks = FederatedTask.CellsOfTasks(world);
        var devices = DevicesOf(world);
        if (trace.Nodes < devices)
        {
            return $"{trace.Nodes} nodes move in it; at least {devices} are needed, one for each device";
        }

        var radius = world.Placement.CellRadiusMetres;
        var areas = tasks.Select(cells => Area.Around([.. cells.Select(cell => HexagonalGrid.Centre(cell, radius))], radius)).ToArray();
        var (width, height) = (areas.Min(area => area.WidthMetres), areas.Min(area => area.HeightMetres));
        return trace.WidthMetres <= width && trace.HeightMetres <= height ? null : FormattableString.Invariant(
            $"its nodes cover {trace.WidthMetres:f0} m x {trace.HeightMetres:f0} m; the base stations serve {width:f0} m x {height:f0} m")
            + $" (network.mec-nodes, network.cell-radius){(trace.IsInDegrees ? "; its coordinates are read as degrees" : "")}";
    }
}
