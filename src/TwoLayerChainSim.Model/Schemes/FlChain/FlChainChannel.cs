using TwoLayerChainSim.Model.Consensus;
using TwoLayerChainSim.Model.Ledger;

namespace TwoLayerChainSim.Model.Schemes.FlChain;

/// <summary>
/// The base class of FLchain (Majeed and Hong 2019) and its variants. In an episode the MEC nodes collect the updates,
/// agree on a block of them and distribute the new model. A variant overrides single steps.
/// </summary>
/// <remarks>A channel is the paper's term for the ledger of one task. All MEC nodes are its members.</remarks>
public abstract class FlChainChannel : IScheme
{
    private readonly ImmutableArray<int> _mecNodes;
    private readonly ModelChain _channel;

    /// <summary>Creates the channel of one task.</summary>
    /// <param name="consensus">Name of the committee protocol by which the MEC nodes order blocks.</param>
    protected FlChainChannel(SimulatedWorld world, FederatedTask task, string consensus)
    {
        World = world;
        Task = task;
        var nodeCount = world.Options.MecNodes;

        // If tasks share the MEC nodes, the task's own nodes come first. The tasks thus have different leaders, whose
        // proposals leave through different network ports.
        _mecNodes = world.Shared is null
            ? [.. Enumerable.Range(0, nodeCount)]
            : task.WithNeighbours(least: nodeCount, nodes: nodeCount);
        _channel = new ModelChain(world, _mecNodes, consensus, $"flchain-channel-{task.Index}");
        Model = task.Learning.InitialModel;
    }

    /// <inheritdoc/>
    public GlobalModel Model { get; private set; }

    /// <summary>
    /// The way in which MEC nodes get the new global model. By default they compute it from the block.
    /// </summary>
    public GlobalTransfer Transfer { get; init; } = GlobalTransfer.Block;

    /// <summary>
    /// True if <see cref="Combine"/> changes nothing. A MEC node can then forward each update as soon as it arrives.
    /// </summary>
    internal bool ForwardsEveryUpdate { get; init; }

    /// <summary>True if each MEC node forwards only the mean of its cell's accepted updates.</summary>
    internal bool AveragesAtEdge { get; init; }

    /// <summary>The simulated world.</summary>
    protected SimulatedWorld World { get; }

    /// <summary>The learning task of this channel.</summary>
    protected FederatedTask Task { get; }

    /// <inheritdoc/>
    public IReadOnlyList<CertifiedChain> Chains => [_channel.Certified];

    /// <summary>
    /// Announces the task, registers the devices of its cells on the channel and sends them the initial model.
    /// </summary>
    public Task SetUp(Episode episode) => episode.Register(Model, (_channel, Task.Cells));

    /// <inheritdoc/>
    public async Task Run(Episode episode)
    {
        var previousModel = Model;
        var leader = _channel.Leader;
        var collected = await Collect(episode, leader);
        var isRecorded = await Record(episode, collected);
        if (isRecorded && Transfer == GlobalTransfer.Separate)
        {
            await TransferToAllMecNodes(episode, leader);
        }

        episode.Clock.Finish(Stage.GlobalChain);

        // Attach the devices that come back online for the next episode, so that they can receive the new model.
        episode.Handovers.Rejoin();
        await episode.DistributeRecorded(
            previousModel, episode.ModelBits, receivers: cell => episode.NextSample.Filter(episode.DevicesIn(cell)));
        Ended(isRecorded);
    }

    /// <summary>Lets devices train and upload, and gathers the updates for the next block at its leader.</summary>
    /// <param name="leader">The MEC node that proposes the next block.</param>
    protected virtual async Task<IReadOnlyList<LocalUpdate>> Collect(Episode episode, int leader)
    {
        episode.ComputeUpdates(Model, SelectDevices(episode));
        var collection = episode.Collect();

        // A MEC node that combines updates cannot send anything before its collection ends.
        var broadcasts = World.Options.Chain.EarlyBroadcast && ForwardsEveryUpdate
            ? episode.MecNodesUp.ToDictionary(cell => cell, cell => new UpdateBroadcast(episode, cell, _mecNodes))
            : null;
        collection.Arrived = cell => broadcasts?[cell].Offer(episode.UpdateBits);
        var collected = new List<LocalUpdate>();
        await World.ForEach(episode.MecNodesUp, async cell =>
        {
            var uploaded = await collection.At(cell);
            var updates = AveragesAtEdge ? await Average(episode, cell, uploaded) : Combine(cell, [.. uploaded]);
            collected.AddRange(await (broadcasts is null
                ? Forward(episode, cell, updates, leader)
                : Spread(episode, cell, updates, broadcasts[cell])));
        });
        return collected;
    }

    /// <summary>Returns the devices that are asked to train in an episode; by default all of the task.</summary>
    protected virtual IReadOnlyList<int> SelectDevices(Episode episode) => World.DevicesOf(Task);

    /// <summary>
    /// Returns the updates that a MEC node forwards for its cell; by default all of them, unchanged. An override can
    /// replace them by their <see cref="ILearningTask.Mean"/>.
    /// </summary>
    protected virtual ImmutableArray<LocalUpdate> Combine(int cell, ImmutableArray<LocalUpdate> updates) => updates;

    /// <summary>Returns a cell's mean, which a colluding MEC node forges.</summary>
    private async Task<ImmutableArray<LocalUpdate>> Average(
        Episode episode, int cell, IReadOnlyList<LocalUpdate> uploaded)
    {
        // A malfunction strikes later, when the node forwards the mean.
        var author = World.MaliciousMecNodes.GetBehaviourAsAuthor(cell, episode.Number, HonestForwarding.Instance);
        episode.CountForgery(cell);
        return author.Forward(await episode.AverageAtEdge(cell, Model, uploaded));
    }

    /// <summary>Lets the MEC nodes aggregate the updates and agree on a block that records them.</summary>
    /// <returns>False if they reached no decision; the model then stays unchanged.</returns>
    private async Task<bool> Record(Episode episode, IReadOnlyList<LocalUpdate> collected)
    {
        // Only a device's own MEC node has seen its original update, so a corrupted copy enters the block unnoticed.
        int[] members = [.. _mecNodes.Where(node => !World.Faults.IsDown(node, episode.Number, episode.StartedAt))];
        var (next, used) = AveragesAtEdge
            ? await episode.AggregateMeansAt(members, Model, collected)
            : await episode.AggregateAt(members, Model, collected);
        var payments = episode.Participation.Payments(episode.Work with { Used = used });

        // If all updates were broadcast to all members, the proposal needs only their digests.
        var updateBits = collected.Sum(episode.SizeOf);
        var hasDigestsOnly = World.Options.ProposesDigests && episode.Traffic.SpreadBits >= updateBits;
        var payloadBits = (hasDigestsOnly ? (long)collected.Count * Transaction.RecordBits : updateBits)
            + payments.Sum(payment => payment.PayloadBits);

        var content = new ModelBlock(
            Entries: [.. _channel.CreateUpdateEntries(collected, episode), .. payments],
            SizeBits: World.Options.Chain.BlockHeaderBits + payloadBits,
            Submitted: _channel.ListSubmitted(collected));
        var decided = await _channel.Decide(episode, Model, next, content);
        if (decided is null)
        {
            return false;
        }

        Model = decided;
        episode.Aggregated(used);
        return true;
    }

    /// <summary>Notifies a variant that an episode has ended. Does nothing by default.</summary>
    /// <param name="isRecorded">False if the MEC nodes reached no decision on the episode's block.</param>
    protected virtual void Ended(bool isRecorded)
    {
    }

    /// <summary>Sends a MEC node's updates to the leader of the next block.</summary>
    /// <remarks>With an early broadcast they go to all MEC nodes, so that the leader need not resend them.</remarks>
    /// <returns>The updates as they arrive; a malfunctioning MEC node corrupts them.</returns>
    protected static async Task<ImmutableArray<LocalUpdate>> Forward(
        Episode episode, int cell, ImmutableArray<LocalUpdate> updates, int leader)
    {
        var options = episode.World.Options;
        if (options.Chain.EarlyBroadcast)
        {
            var broadcast = new UpdateBroadcast(episode, cell, Enumerable.Range(0, options.MecNodes));
            return await Spread(episode, cell, updates, broadcast);
        }

        await episode.SendBetweenMecNodes(cell, leader, updates.Sum(episode.SizeOf));
        episode.Clock.Finish(Stage.CrossChain);
        return episode.Forwarding[cell].Forward(updates);
    }

    /// <summary>Completes the broadcast of a MEC node's updates and returns them as they arrive.</summary>
    private static async Task<ImmutableArray<LocalUpdate>> Spread(
        Episode episode, int cell, ImmutableArray<LocalUpdate> updates, UpdateBroadcast broadcast)
    {
        var sizeBits = updates.Sum(episode.SizeOf);
        await broadcast.Finish(sizeBits);
        episode.Traffic.SpreadBits += sizeBits;
        episode.Clock.Finish(Stage.CrossChain);
        return episode.Forwarding[cell].Forward(updates);
    }

    /// <summary>Sends the new global model from the leader to every running MEC node, which stores it.</summary>
    private Task TransferToAllMecNodes(Episode episode, int leader) => World.ForEach(
        _mecNodes.Where(node => !World.Faults.IsDown(node, episode.Number, episode.StartedAt)),
        async node =>
        {
            await episode.SendBetweenMecNodes(leader, node, episode.ModelBits);
            await episode.Store(node);
        });
}
