using TwoLayerChainSim.Engine.Numerics;

namespace TwoLayerChainSim.Model.Schemes.World;

/// <summary>The numbers of updates in a usual episode of one task, as far as the settings determine them.</summary>
/// <remarks>
/// Cells count with their mean size, and drop-outs with their expected number. Deadlines, faults, incentives and
/// update checks can remove further updates.
/// </remarks>
/// <param name="Trained">The updates that devices train.</param>
/// <param name="Aggregated">The updates, or the cells' means, that the aggregation rule gets at once.</param>
internal readonly record struct UpdateCounts(int Trained, int Aggregated)
{
    /// <summary>Returns a task's mean number of devices in a cell. Each sybil identity counts as a device.</summary>
    public static double CountDevicesPerCell(WorldOptions world) =>
        (world.DeviceCount + CountExtraIdentities(world)) / ((double)world.Tasks * world.CellsPerTask);

    /// <summary>Returns the share of malicious devices. Each sybil identity counts as a device.</summary>
    public static double ComputeMaliciousShare(WorldOptions world) =>
        (CountMalicious(world) + CountExtraIdentities(world)) / (world.DeviceCount + CountExtraIdentities(world));

    /// <summary>Counts the updates of a scheme in which each cell waits for its share of the updates.</summary>
    /// <param name="limitPerCell">The maximum number of devices that a cell selects; null for no limit.</param>
    /// <param name="aggregatedCells">The cells whose updates are aggregated together; null for all of the task.</param>
    public static UpdateCounts CollectByCell(WorldOptions world, int? limitPerCell = null, int? aggregatedCells = null)
    {
        var selected = Math.Min(CountSampledPerCell(world), limitPerCell ?? int.MaxValue);
        return new UpdateCounts(
            Trained: Rounding.Nearest(selected * world.CellsPerTask),
            Aggregated: Rounding.Nearest(CountArrivals(world, selected) * (aggregatedCells ?? world.CellsPerTask)));
    }

    /// <summary>Counts the updates of a scheme that waits for a share of the whole task's updates.</summary>
    /// <param name="limit">The maximum number of devices that the task selects; null for no limit.</param>
    public static UpdateCounts CollectByTask(WorldOptions world, int? limit = null)
    {
        var selected = Math.Min(CollectByCell(world).Trained, limit ?? int.MaxValue);
        return new UpdateCounts(Trained: selected, Aggregated: Rounding.Nearest(CountArrivals(world, selected)));
    }

    /// <summary>Counts the updates of a scheme in which each cell forwards only its mean.</summary>
    public static UpdateCounts AverageByCell(WorldOptions world) => CollectByCell(world).LimitTo(world.CellsPerTask);

    /// <summary>Returns the counts if the aggregation rule gets at most a number of updates.</summary>
    public UpdateCounts LimitTo(int aggregated) => this with { Aggregated = Math.Min(Aggregated, aggregated) };

    /// <summary>Returns the counts if a server gets one mean for each group of secure aggregation.</summary>
    public UpdateCounts LimitToGroups(WorldOptions world) =>
        world.Privacy.Group == 0 ? this : LimitTo(Math.Max(1, Trained / world.Privacy.Group));

    private static double CountMalicious(WorldOptions world) =>
        Rounding.Nearest(world.Attacks.MaliciousFraction * world.DeviceCount);

    private static double CountExtraIdentities(WorldOptions world) =>
        CountMalicious(world) * (world.Attacks.SybilIdentities - 1);

    private static double CountSampledPerCell(WorldOptions world) =>
        TakeShare(world.Collection.Sample, CountDevicesPerCell(world));

    private static double CountArrivals(WorldOptions world, double selected) =>
        Math.Min(TakeShare(world.Collection.Share, selected), (1 - world.Collection.DropOut) * selected);

    /// <summary>Returns a share of a mean number, rounded up as in a run, but never above that number.</summary>
    private static double TakeShare(double share, double count) => Math.Min(count, Rounding.Up(share * count));
}
