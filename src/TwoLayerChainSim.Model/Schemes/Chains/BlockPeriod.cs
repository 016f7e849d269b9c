using TwoLayerChainSim.Model.Schemes.World;

namespace TwoLayerChainSim.Model.Schemes.Chains;

/// <summary>The pause of a voting chain after each commit.</summary>
/// <remarks>A chain waits before it starts a consensus run, so no timer of that run covers the pause.</remarks>
/// <param name="hasJustCommitted">True for a chain that has recorded its task just before the first episode.</param>
internal sealed class BlockPeriod(SimulatedWorld world, bool hasJustCommitted = true)
{
    /// <summary>The earliest time of the next proposal.</summary>
    public SimTime End { get; private set; } =
        hasJustCommitted ? world.Simulator.Now + world.Options.Chain.BlockPeriod : SimTime.Zero;

    public SimDuration Remaining => SimTime.Max(End, world.Simulator.Now) - world.Simulator.Now;

    public void Prolong(SimDuration extra) => End += extra;

    /// <summary>Starts the pause after a commit.</summary>
    public void Start() => EndAt(world.Simulator.Now + world.Options.Chain.BlockPeriod);

    /// <summary>Moves the end of the pause, if the chain makes any.</summary>
    public void EndAt(SimTime end)
    {
        if (world.Options.Chain.HasBlockPeriod)
        {
            End = end;
        }
    }

    /// <summary>Waits until the chain may propose.</summary>
    public async Task Wait()
    {
        while (Remaining > SimDuration.Zero)
        {
            await world.Simulator.Delay(Remaining, EpisodeCauses.WaitedForPeriod);
        }
    }
}
