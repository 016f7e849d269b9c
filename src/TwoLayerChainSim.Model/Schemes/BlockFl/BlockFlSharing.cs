using TwoLayerChainSim.Model.Ledger;

namespace TwoLayerChainSim.Model.Schemes.BlockFl;

/// <summary>What both forms of BlockFL share: updates go to the own MEC node and from there to the others.</summary>
internal static class BlockFlSharing
{
    /// <summary>Devices train and upload; then every MEC node of the task gets what the others forward.</summary>
    /// <param name="uplinksAreIdle">False where something else may be on the uplinks meanwhile.</param>
    /// <returns>The updates that all MEC nodes hold, by cell.</returns>
    public static async Task<LocalUpdate[]> CollectAndExchange(SimulatedWorld world, Episode episode, bool uplinksAreIdle)
    {
        var collection = episode.Collect(uplinksAreIdle);
        var held = new ImmutableArray<LocalUpdate>[world.Options.MecNodes];
        await world.ForEach(
            Enumerable.Range(0, held.Length),
            async cell => held[cell] = episode.Forwarding[cell].Forward([.. await collection.At(cell)]));
        var pairs =
            from sender in episode.Task.Cells
            from receiver in episode.Task.Cells
            where sender != receiver
            select (sender, receiver);
        await world.ForEach(pairs, pair => episode.SendBetweenMecNodes(
            pair.sender, pair.receiver, held[pair.sender].Length * episode.UpdateBits));
        episode.Clock.Finish(Stage.CrossChain);
        return [.. held.SelectMany(updates => updates)];
    }
}
