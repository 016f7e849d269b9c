using TwoLayerChainSim.Engine.Numerics;
using TwoLayerChainSim.Model.Consensus;
using TwoLayerChainSim.Scenarios.Files.Inputs;

namespace TwoLayerChainSim.Studies.Grids.Forecasts;

/// <summary>The consensus committees of a run that have the same kind and size, for estimating their cost.</summary>
/// <remarks>
/// A committee's cost grows faster than its size, so the mean cell size would underestimate cells of unequal size.
/// </remarks>
/// <param name="Kind">The kind of committee: its layer (local or global), protocol and types of members.</param>
/// <param name="Count">The number of committees. It is an estimate and may be fractional.</param>
/// <param name="Members">The number of members of each.</param>
/// <param name="CellDevices">The devices in the cell of each local committee; 0 for global committees.</param>
internal sealed record CommitteeGroup(CommitteeOf Kind, double Count, int Members, int CellDevices)
{
    /// <summary>Returns one group for global committees, and one group per cell size for local ones.</summary>
    public static IEnumerable<CommitteeGroup> List(ResolvedScenario scenario, EpisodePlan plan, CommitteeOf kind)
    {
        if (kind.Layer == ChainLayers.Global)
        {
            var (count, members) = kind.Sizes(plan);
            yield return new CommitteeGroup(kind, count, members, CellDevices: 0);
            yield break;
        }

        var cellSizes = ListCellSizes(scenario);
        foreach (var (devices, cells) in cellSizes.CountBy(size => size))
        {
            // Ask the scheme for its committees as if all cells had this size, and keep the share of cells that do.
            var identities = Rounding.Nearest(devices * plan.World.IdentitiesPerDevice);
            var uniformPlan = plan with { World = plan.World with { DevicesPerMec = identities } };
            var (count, members) = kind.Sizes(uniformPlan);
            var shareOfCells = (double)cells / cellSizes.Length;
            yield return new CommitteeGroup(kind, count * shareOfCells, members, CellDevices: identities);
        }
    }

    /// <summary>
    /// Returns the number of devices of each task in each of its cells. Without a list or a table's sites, these
    /// numbers differ by one at most, and only the largest is returned.
    /// </summary>
    public static int[] ListCellSizes(ResolvedScenario scenario)
    {
        var world = scenario.Settings.World;
        var devicesByCell = DeviceFile.CountDevicesByCell(scenario) is { Count: > 0 } listed
            ? listed
            : world.DevicesOfTableSites;
        if (devicesByCell is null)
        {
            return [world.DevicesPerMec];
        }

        // The tasks in a cell share its devices equally.
        var tasksByCell = FederatedTask.TasksOfCells(world);
        return
        [
            .. from cell in Enumerable.Range(0, devicesByCell.Count)
               from task in tasksByCell[cell]
               select Rounding.Up((double)devicesByCell[cell] / tasksByCell[cell].Length),
        ];
    }
}
