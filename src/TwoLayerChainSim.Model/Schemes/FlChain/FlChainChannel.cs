using TwoLayerChainSim.Model.Ledger;
using TwoLayerChainSim.Model.Schemes.Chains;
using TwoLayerChainSim.Model.Schemes.Episodes;
using TwoLayerChainSim.Model.Schemes.Episodes.Delivery;
using TwoLayerChainSim.Model.Schemes.World.Shards;

namespace TwoLayerChainSim.Model.Schemes.FlChain;

/// <summary>
/// The base class of FLchain (Majeed and Hong 2019) and its variants. In an episode the MEC nodes collect the updates,
/// agree on a block of them and distribute the new model. A variant overrides single steps.
/// </summary>
/// <remarks>
/// A channel is the paper's term for the ledger of one task. In a variant, it has all MEC nodes.
/// </remarks>
internal abstract class FlChainChannel : IScheme
{
    private readonly ImmutableArray<ShardPart> _channels;

    /// <summary>Creates the channel of one task.</summary>
    /// <param name="consensus">Name of the committee protocol by which the MEC nodes order blocks.</param>
    protected FlChainChannel(SimulatedWorld world, FederatedTask task, string consensus)
        : this(world, task, [ChannelLayout.CreateUndivided(world, task, consensus)])
    {
    }

    private protected FlChainChannel(SimulatedWorld world, FederatedTask task, ImmutableArray<ShardPart> channels)
    {
        World = world;
        Task = task;
        _channels = channels;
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

    /// <summary>The exchange with the other shards of the task; null if it is isolated.</summary>
    internal ShardCooperation? Cooperation { get; init; }

    /// <summary>The simulated world.</summary>
    protected SimulatedWorld World { get; }

    /// <summary>The learning task of this channel.</summary>
    protected FederatedTask Task { get; }

    /// <inheritdoc/>
    public IReadOnlyList<CertifiedChain> Chains => [.. _channels.Select(channel => channel.Chain.Certified)];

    /// <summary>
    /// Announces the task, registers the devices of its cells on the channel and sends them the initial model.
    /// </summary>
    public Task SetUp(Episode episode) => episode.Register(Model, _channels);

    /// <inheritdoc/>
    public async Task Run(Episode episode)
    {
        episode.SelectByOwnRule(episode.Number, Model);
        ChannelResult[] results = [.. (await RunChannels(episode)).OfType<ChannelResult>()];
        ShardModel[] decided = [.. results.Select(result => result.Decided)];
        if (decided.Length > 0)
        {
            Model = _channels.Length == 1 ? decided[0].Model : await episode.MergeShards(decided);
            episode.Aggregated([.. results.SelectMany(result => result.Used)]);
        }

        if (Cooperation is not null)
        {
            Model = await Cooperation.Synchronise(episode, Task, Model, decided.FirstOrDefault());
        }

        episode.Clock.Finish(Stage.GlobalChain);

        // Attach the devices that come back online for the next episode, so that they can receive the new model.
        episode.Handovers.Rejoin();
        episode.RateAndSelectByOwnRules(
            Model, device => results.Any(result => result.Selected?.Contains(device) ?? true));
        await episode.Deliver(new Delivery(Model) { Busy = ListBusyDevices(isRecorded: decided.Length > 0) });
        Ended(isRecorded: decided.Length > 0);
    }

    /// <summary>Returns the devices that will not start from the new model, as they have an update under way.</summary>
    private protected virtual HashSet<int> ListBusyDevices(bool isRecorded) => [];

    /// <summary>Lets devices train and upload, and gathers the updates for the next block at its leader.</summary>
    /// <param name="leader">The MEC node that proposes the next block.</param>
    protected virtual async Task<IReadOnlyList<LocalUpdate>> Collect(Episode episode, int leader) =>
        await Gather(episode, await StartUploads(episode), _channels[0], leader);

    /// <summary>Takes the updates through the task's channels, which run concurrently.</summary>
    private async Task<ChannelResult?[]> RunChannels(Episode episode)
    {
        if (_channels is [var only])
        {
            var onlyLeader = only.Chain.FindRunningLeader(episode);
            return [await Record(episode, only, onlyLeader, await Collect(episode, onlyLeader), selected: null)];
        }

        var uploads = await StartUploads(episode);
        var updatesByCell = episode.Work.Updates.Select(update => update.Device)
            .ToLookup(device => episode.Groups?.Find(device)!.Collector ?? World.CellOf(device));
        var results = new ChannelResult?[_channels.Length];
        await World.ForEach(_channels.Index(), async entry =>
        {
            var (channel, leader) = (entry.Item, entry.Item.Chain.FindRunningLeader(episode));
            var collected = await Gather(episode, uploads, channel, leader);
            var selected = channel.Cells.SelectMany(cell => updatesByCell[cell]).ToHashSet();
            results[entry.Index] = await Record(episode, channel, leader, collected, selected);
        });
        return results;
    }

    private async Task<Uploads> StartUploads(Episode episode)
    {
        var collection = await episode.TrainAndCollect(Model, SelectDevices(episode));

        // A MEC node that combines updates cannot send anything before its collection ends.
        var broadcasts = (
            from channel in World.Options.Chain.EarlyBroadcast && ForwardsEveryUpdate ? _channels : []
            from cell in episode.MecNodesUp.Intersect(channel.Cells)
            select (cell, new UpdateBroadcast(episode, cell, channel.Chain.Nodes))).ToDictionary();
        collection.Arrived = (cell, device) => broadcasts.GetValueOrDefault(cell)?.OfferUpdate(device);
        return new Uploads(collection, broadcasts);
    }

    private async Task<IReadOnlyList<LocalUpdate>> Gather(
        Episode episode, Uploads uploads, ShardPart channel, int leader)
    {
        var collected = new List<LocalUpdate>();
        await World.ForEach(episode.MecNodesUp.Intersect(channel.Cells), async cell =>
        {
            var uploaded = await uploads.Collection.At(cell);
            var updates = AveragesAtEdge ? await Average(episode, cell, uploaded) : Combine(cell, [.. uploaded]);
            collected.AddRange(await (uploads.Broadcasts.TryGetValue(cell, out var broadcast)
                ? Spread(episode, cell, updates, broadcast)
                : ForwardInChannel(episode, cell, updates, leader)));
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
        episode.CountForgedMean(cell);
        return author.Forward(await episode.AverageAtEdge(cell, Model, uploaded));
    }

    /// <summary>Lets the MEC nodes aggregate the updates and agree on a block that records them.</summary>
    /// <param name="selected">The channel's devices in this episode; null for those of the whole task.</param>
    /// <returns>Null if they reached no decision, or if it did not reach the task's other channels.</returns>
    private async Task<ChannelResult?> Record(
        Episode episode, ShardPart channel, int leader, IReadOnlyList<LocalUpdate> collected, HashSet<int>? selected)
    {
        collected = await ReplaceFailedLeader(episode, channel, collected);

        // Only a device's own MEC node has seen its original update, so a corrupted copy enters the block unnoticed.
        var chain = channel.Chain;
        int[] members = [.. chain.Nodes.Where(episode.IsUp)];
        collected = OmittingLeader.SelectUpdates(World, chain, leader, members.Length, collected);
        episode.Exposure?.RevealToNodes(collected, members);
        var aggregate = AveragesAtEdge
            ? await episode.AggregateMeansAt(members, Model, collected, selected)
            : await episode.AggregateAt(
                members, Model, collected, judge: null, selected, [.. chain.Sites.Where(episode.IsUp)]);
        var work = episode.Work with { Used = aggregate.Used, Refused = episode.ListRefused(selected) };
        var rewards = episode.ComputeOwnRewards(work, selected);
        var payments = episode.Participation.Payments(work, rewards);

        // If all updates were broadcast to all members, the proposal needs only their digests.
        var updateBits = collected.Sum(episode.SizeOf);
        var hasDigestsOnly = World.Options.ProposesDigests && episode.Traffic.SpreadBits >= updateBits;
        var payloadBits = (hasDigestsOnly ? (long)collected.Count * Transaction.RecordBits : updateBits)
            + payments.Sum(payment => payment.PayloadBits);

        var content = new ModelBlock(
            Entries: [.. chain.CreateUpdateEntries(collected, episode), .. payments],
            SizeBits: World.Options.Chain.BlockHeaderBits + payloadBits,
            Submitted: chain.ListSubmitted(collected))
        {
            ReferencedBits = (hasDigestsOnly ? updateBits : 0) + episode.ModelBits,
        };
        if (await chain.Decide(episode, Model, aggregate.Model, content) is not { } model)
        {
            return null;
        }

        episode.Rewards.AddRange(rewards);
        if (Transfer == GlobalTransfer.Separate)
        {
            await TransferToMembers(episode, leader, members);
        }

        var decided = new ShardModel(model, aggregate.CountSamples(collected), chain.ProofBits, aggregate);
        return await episode.SendToOtherSites(decided, channel, work) ? new(decided, aggregate.Used, selected) : null;
    }

    /// <summary>Brings the updates to another leader if need be, and returns those that still exist.</summary>
    private async Task<IReadOnlyList<LocalUpdate>> ReplaceFailedLeader(
        Episode episode, ShardPart channel, IReadOnlyList<LocalUpdate> collected)
    {
        foreach (var site in await episode.RepeatLostMessages(channel.Cells, channel.Chain.Nodes.Order()))
        {
            var isOfSite = collected.ToLookup(update => World.CellOf(update) == site);
            collected = [.. isOfSite[false], .. episode.DropLost(site, [.. isOfSite[true]])];
        }

        return collected;
    }

    /// <summary>Notifies a variant that an episode has ended. Does nothing by default.</summary>
    /// <param name="isRecorded">False if the MEC nodes reached no decision on the episode's block.</param>
    protected virtual void Ended(bool isRecorded)
    {
    }

    /// <summary>Sends a MEC node's updates to the leader of the next block.</summary>
    /// <remarks>With an early broadcast they go to all validators, so that the leader need not resend them.</remarks>
    /// <returns>The updates as they arrive; a malfunctioning MEC node corrupts them.</returns>
    protected static Task<ImmutableArray<LocalUpdate>> Forward(
        Episode episode, int cell, ImmutableArray<LocalUpdate> updates, int leader) =>
        Forward(episode, cell, updates, leader, ShardLayout.SelectValidators(
            [.. Enumerable.Range(0, episode.World.Options.MecNodes)], episode.World.Options.Gmuc.Validators));

    /// <summary>Forwards a MEC node's updates to the members of its own channel only.</summary>
    private protected Task<ImmutableArray<LocalUpdate>> ForwardInChannel(
        Episode episode, int cell, ImmutableArray<LocalUpdate> updates, int leader) =>
        Forward(episode, cell, updates, leader, _channels.First(one => one.Cells.Contains(cell)).Chain.Nodes.Order());

    private static async Task<ImmutableArray<LocalUpdate>> Forward(
        Episode episode, int cell, ImmutableArray<LocalUpdate> updates, int leader, IEnumerable<int> members)
    {
        if (episode.World.Options.Chain.EarlyBroadcast)
        {
            return await Spread(episode, cell, updates, new UpdateBroadcast(episode, cell, members));
        }

        await episode.SendToLeader(cell, leader, members, updates.Sum(episode.SizeOf));
        episode.Clock.Finish(Stage.CrossChain);
        return episode.Forwarding[cell].Forward(episode.DropLost(cell, updates));
    }

    /// <summary>Completes the broadcast of a MEC node's updates and returns them as they arrive.</summary>
    private static async Task<ImmutableArray<LocalUpdate>> Spread(
        Episode episode, int cell, ImmutableArray<LocalUpdate> updates, UpdateBroadcast broadcast)
    {
        var sizeBits = updates.Sum(episode.SizeOf);
        await broadcast.Finish(sizeBits);
        episode.Traffic.SpreadBits += sizeBits;
        episode.Clock.Finish(Stage.CrossChain);
        return episode.Forwarding[cell].Forward(episode.DropLost(cell, updates));
    }

    /// <summary>Sends the new model from the leader to each running member, which stores it.</summary>
    private Task TransferToMembers(Episode episode, int leader, int[] members) => World.ForEach(members, async node =>
    {
        // If the leader goes down, another member sends the model that it has computed for its vote.
        foreach (var sender in members.Where(member => member != node).Prepend(leader))
        {
            if (await episode.SendWhileUp(sender, node, episode.ModelBits))
            {
                break;
            }
        }

        await episode.Store(node);
    });

    /// <param name="Broadcasts">The early broadcast of each cell that forwards updates as they arrive.</param>
    private sealed record Uploads(UpdateCollection Collection, Dictionary<int, UpdateBroadcast> Broadcasts);

    /// <param name="Used">The devices whose updates are in the model.</param>
    private sealed record ChannelResult(ShardModel Decided, IReadOnlyList<int> Used, HashSet<int>? Selected);
}
