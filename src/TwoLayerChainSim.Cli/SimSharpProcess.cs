using SimSharp;
using TwoLayerChainSim.Engine.Events;
using TwoLayerChainSim.Model.Schemes;

namespace TwoLayerChainSim;

/// <summary>
/// A user's Sim# process that lives in the simulated world. Pass it to <see cref="TwoLayerChain.RunAsync"/>.
/// </summary>
/// <remarks>
/// Each run starts the process anew, at time 0, and abandons it after the last episode. Runs execute in parallel, so
/// the process must keep its state in local variables.
/// </remarks>
/// <param name="name">The name that results record. It also selects the process's random numbers.</param>
/// <param name="body">
/// The iterator method of the process. Its arguments are a Sim# environment that shares the clock of the simulated
/// world, and that world.
/// </param>
public sealed class SimSharpProcess(string name, Func<Simulation, SimulatedWorld, IEnumerable<Event>> body)
    : IWorldProcess
{
    /// <inheritdoc/>
    public string Name => name;

    /// <inheritdoc/>
    public void Start(SimulatedWorld world)
    {
        // Sim# takes a seed of 31 bits.
        var seed = (int)(world.Streams.Key($"simsharp-process:{name}") & int.MaxValue);
        var environment = new SharedClockSimulation(world.Simulator, name, seed, isRunOver: () => world.IsOver);
        environment.Process(body(environment, world));
    }
}
