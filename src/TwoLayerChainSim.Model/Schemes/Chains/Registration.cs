using TwoLayerChainSim.Model.Ledger;
using TwoLayerChainSim.Model.Schemes.Episodes.Delivery;

namespace TwoLayerChainSim.Model.Schemes.Chains;

/// <summary>
/// The set-up before a task's first episode (Feng et al. 2022, task publishing), simulated as episode 0. The task is
/// announced, its devices register, the first block records both, and the devices get the initial model.
/// </summary>
internal static class Registration
{
    /// <summary>Runs the set-up. The task's first MEC node acts as its publisher.</summary>
    /// <param name="initialModel">The model that the publisher provides.</param>
    /// <param name="shards">The task's chains, each with the cells whose devices it registers.</param>
    public static async Task Register(this Episode episode, GlobalModel initialModel, IEnumerable<ShardPart> shards)
    {
        var world = episode.World;

        // An announcement and a registration each consist of a signature and a payload of the size of a digest.
        var messageBits = Transaction.RecordBits + world.Options.Chain.SignatureSizeBits;

        await world.ForEach(Enumerable.Range(0, world.Options.MecNodes), async cell =>
        {
            await episode.SendBetweenMecNodes(episode.Task.Cells[0], cell, messageBits);
            var devices = episode.Task.Cells.Contains(cell) ? episode.DevicesIn(cell) : [];
            await episode.Distribute(cell, devices, messageBits);
            await episode.UploadAll(cell, devices, messageBits);
            episode.Clock.Finish(Stage.Upload);
        });

        await world.ForEach(shards, async shard =>
        {
            await world.ForEach(shard.Cells, cell => episode.SendBetweenMecNodes(
                cell, shard.Chain.Leader, episode.DevicesIn(cell).Length * messageBits));
            episode.Clock.Finish(Stage.CrossChain);
            var content = CreateFirstBlock(episode, initialModel, shard.Cells, messageBits);
            await shard.Chain.Decide(episode, before: initialModel, next: initialModel, content);
            await episode.SendFromValidators(new ShardModel(initialModel, Samples: 0, shard.Chain.ProofBits), shard);
            episode.Clock.Finish(Stage.GlobalChain);
        });

        // Send the initial model to the devices, which verify it against the block.
        await episode.Deliver(new Delivery(initialModel) { ListReceivers = cell => episode.DevicesIn(cell) });
    }

    private static ModelBlock CreateFirstBlock(
        Episode episode, GlobalModel initialModel, ImmutableArray<int> cells, long messageBits)
    {
        var world = episode.World;
        var publisher = SimulatedWorld.NodeOfMec(episode.Task.Cells[0]);

        // Each device registers by signing the initial model's digest.
        ImmutableArray<int> nodes = [.. cells.SelectMany(cell => episode.DevicesIn(cell)).Select(world.NodeOfDevice)];
        var signatures = world.Keys.SignAll(nodes, initialModel.Digest);
        Transaction[] registrations = [.. nodes.Zip(signatures, (node, signature) => new Transaction(
            TransactionKind.Registration, node, messageBits, signature))];
        var publication =
            new Transaction(TransactionKind.TaskPublished, publisher, episode.ModelBits, initialModel.Digest);

        return new ModelBlock(
            Entries: [publication, .. registrations],
            SizeBits: world.Options.Chain.BlockHeaderBits + episode.ModelBits + (registrations.Length * messageBits),
            Submitted: [.. registrations.Select(entry => new RelayedEntry(entry.Sender, entry.PayloadDigest))],
            IsRecomputed: false);
    }
}
