using TwoLayerChainSim.Model.Ledger;
using TwoLayerChainSim.Model.Schemes.Chains;
using TwoLayerChainSim.Model.Schemes.Episodes;
using TwoLayerChainSim.Model.Schemes.Episodes.Delivery;

namespace TwoLayerChainSim.Model.Schemes.BlockFl;

/// <summary>The first steps of both BlockFL variants: training, upload, and the exchange among MEC nodes.</summary>
internal static class BlockFlSharing
{
    /// <summary>Lets devices train and upload. Each MEC node then sends its updates to every other one.</summary>
    /// <remarks>
    /// Without <see cref="ChainOptions.EarlyBroadcast"/>, a MEC node sends its updates at the end of the collection.
    /// </remarks>
    /// <param name="uplinksAreIdle">
    /// True if no other traffic uses the uplinks during the collection. The cells may then be simulated separately.
    /// </param>
    /// <returns>The updates that every MEC node then holds, ordered by cell.</returns>
    public static async Task<LocalUpdate[]> CollectAndExchange(
        SimulatedWorld world, Episode episode, bool uplinksAreIdle)
    {
        var collection = episode.Collect(uplinksAreIdle);
        var broadcasts = world.Options.Chain.EarlyBroadcast
            ? episode.Task.Cells.ToDictionary(
                cell => cell, cell => new UpdateBroadcast(episode, cell, episode.Task.Cells))
            : null;

        collection.Arrived = (cell, device) => broadcasts?[cell].OfferUpdate(device);
        var held = new ImmutableArray<LocalUpdate>[world.Options.MecNodes];
        await world.ForEach(Enumerable.Range(0, held.Length), async cell =>
        {
            var uploaded = await collection.At(cell);

            held[cell] = episode.Forwarding[cell].Forward([.. uploaded]);
        });

        long GetBits(int cell) => held[cell].Length * episode.UpdateBits;
        if (broadcasts is null)
        {
            var pairs =
                from sender in episode.Task.Cells
                from receiver in episode.Task.Cells
                where sender != receiver && episode.IsUp(sender)
                select (sender, receiver);
            await world.ForEach(
                pairs, pair => episode.SendToRunning(pair.sender, [pair.receiver], GetBits(pair.sender)));
        }
        else
        {
            await world.ForEach(episode.Task.Cells, cell => broadcasts[cell].Finish(GetBits(cell)));
        }

        episode.Clock.Finish(Stage.CrossChain);
        LocalUpdate[] all = [.. held.SelectMany((updates, cell) => episode.DropLost(cell, updates))];
        episode.Exposure?.RevealToNodes(all, episode.MecNodesUp);
        return all;
    }

    /// <summary>Returns true unless a block has whole local models, whose mean is the new model.</summary>
    public static bool NeedsPreviousModel(Episode episode) =>
        episode.Work.Used.Count == 0 || episode.UpdateBits < episode.ModelBits;

    /// <summary>Returns the delivery of a block to all devices, which keep the ledger.</summary>
    public static Delivery CreateDelivery(Episode episode, GlobalModel model, long blockBits) =>
        new(model) { ListReceivers = cell => ListReceivers(episode, cell), BlockBits = blockBits };

    /// <summary>Records that all devices have downloaded the updates.</summary>
    public static void RevealToDevices(Episode episode, LocalUpdate[] updates) =>
        episode.Exposure?.RevealToDevices(updates, ListReceivers(episode));

    /// <summary>Lists the devices of all cells that download the episode's block.</summary>
    public static IEnumerable<int> ListReceivers(Episode episode) =>
        episode.Task.Cells.SelectMany(cell => ListReceivers(episode, cell));

    /// <remarks>Under a budget, a device without terms, such as one that has just come online, is not hired.</remarks>
    private static ImmutableArray<int> ListReceivers(Episode episode, int cell) => episode.Participation.IsRationed
        ? episode.DevicesIn(cell).RemoveAll(device => episode.Participation.FindTerms(device) is null)
        : episode.DevicesIn(cell);
}
