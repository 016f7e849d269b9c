using TwoLayerChainSim.Model.Schemes.World;

namespace TwoLayerChainSim.Model.Schemes.Chains;

/// <summary>The pause of a voting chain after each commit. Its creation counts as the first.</summary>
/// <remarks>A chain waits before it starts a consensus run, so no timer of that run covers the pause.</remarks>
internal sealed class BlockPeriod(SimulatedWorld world)
{
    /// <summary>The earliest time of the next proposal.</summary>
    public SimTime End { get; private set; } = world.Simulator.Now + world.Options.Chain.BlockPeriod;

    public bool IsOver => world.Simulator.Now >= End;

    /// <summary>Starts the pause, as after a commit at the given time.</summary>
    public void Start(SimTime committedAt)
    {
        if (world.Options.Chain.HasBlockPeriod)
        {
            End = committedAt + world.Options.Chain.BlockPeriod;
        }
    }

    /// <summary>Waits until the chain may propose.</summary>
    public async Task Wait()
    {
        while (!IsOver)
        {
            await world.Simulator.Delay(End - world.Simulator.Now, EpisodeCauses.WaitedForPeriod);
        }
    }
}
