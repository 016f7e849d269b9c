namespace TwoLayerChainSim.Model.Schemes;

/// <summary>
/// A simulated process, such as a maintenance crew, that a user adds to the world from C# code. Like the scenario's
/// faults, it acts in every run, except in those of a scheme that ignores attacks and faults.
/// </summary>
public interface IWorldProcess : ICatalogueEntry
{
    /// <summary>Schedules the first events of the process in a new world. Runs call it in parallel.</summary>
    /// <remarks>The process must stop scheduling events once <see cref="SimulatedWorld.IsOver"/> is true.</remarks>
    void Start(SimulatedWorld world);
}
