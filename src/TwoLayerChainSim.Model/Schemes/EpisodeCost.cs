namespace TwoLayerChainSim.Model.Schemes;

/// <summary>The inputs from which the computing time to simulate an episode is estimated before a run.</summary>
/// <param name="SamplesPerDevice">The mean number of samples per device.</param>
public sealed record EpisodePlan(
    WorldOptions World, SchemeOptions Schemes, int ParameterCount, int SamplesPerDevice)
{
    /// <summary>Number of cells with devices, summed over all tasks.</summary>
    public int Cells => World.CellsOfAllTasks;

    /// <summary>Number of devices, summed over all tasks. Each sybil identity counts as a device.</summary>
    public int Devices => (int)Math.Min(int.MaxValue, Math.Round(World.DeviceCount * World.IdentitiesPerDevice));
}

/// <summary>
/// Estimates of the number of simulation events in an episode, excluding consensus. The factors were counted in
/// fault-free runs, and a test compares them with the simulator.
/// </summary>
internal static class EpisodeCost
{
    private const double EventsPerDevice = 8;
    private const double EventsPerCell = 7;
    private const double EventsPerBackboneMessage = 4;

    /// <summary>Returns the events for every device to train, upload and download.</summary>
    public static double Transfers(EpisodePlan plan) => (EventsPerDevice * plan.Devices) + (EventsPerCell * plan.Cells);

    /// <summary>
    /// Returns <see cref="Transfers"/> plus the events for each cell's MEC node to send one message to every other
    /// validator of its shard.
    /// </summary>
    public static double Relaying(EpisodePlan plan) =>
        Transfers(plan) + (EventsPerBackboneMessage * plan.Cells * (plan.World.ValidatorsPerChain - 1));
}
