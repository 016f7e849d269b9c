using TwoLayerChainSim.Model.Consensus;
using TwoLayerChainSim.Model.Ledger;

namespace TwoLayerChainSim.Model.Schemes.FlChain;

/// <summary>The round of FLchain in steps, of which a variant overrides one.</summary>
public abstract class FlChainChannel : IScheme
{
    private readonly ImmutableArray<int> _mecNodes;
    private readonly ModelChain _channel;

    /// <summary>A channel for one task.</summary>
    /// <param name="consensus">Name of the committee protocol by which the MEC nodes order blocks.</param>
    protected FlChainChannel(SimulatedWorld world, FederatedTask task, string consensus)
    {
        (World, Task) = (world, task);
        var nodes = world.Options.MecNodes;

        // Tasks that share all nodes begin with different leaders, or they would wait for the same port.
        _mecNodes = world.Shared is null ? [.. Enumerable.Range(0, nodes)] : task.WithNeighbours(nodes, nodes);
        _channel = new(world, _mecNodes, consensus, $"flchain-channel-{task.Index}");
        Model = task.Learning.InitialModel;
    }

    /// <inheritdoc/>
    public GlobalModel Model { get; private set; }

    /// <summary>How MEC nodes get the new global model. Default: from its block.</summary>
    public GlobalTransfer Transfer { get; init; } = GlobalTransfer.Block;

    /// <summary>The simulated world.</summary>
    protected SimulatedWorld World { get; }

    /// <summary>The task.</summary>
    protected FederatedTask Task { get; }

    /// <inheritdoc/>
    public IReadOnlyList<CertifiedChain> Chains => [_channel.Certified];

    /// <inheritdoc/>
    public Task SetUp(Episode episode) => episode.Register(Model, (_channel, Task.Cells));

    /// <inheritdoc/>
    public async Task Run(Episode episode)
    {
        var (before, leader) = (Model, _channel.Leader);
        var collected = await Collect(episode, leader);
        var isRecorded = await Record(episode, collected);
        if (isRecorded)
        {
            if (Transfer == GlobalTransfer.Separate)
            {
                await TransferToAllMecNodes(episode, leader);
            }
        }

        episode.Clock.Finish(Stage.GlobalChain);
        episode.Handovers.Rejoin();
        await episode.DistributeRecorded(before, episode.ModelBits);
        Ended(isRecorded);
    }

    /// <summary>Lets devices train, and awaits the updates of the next block at the MEC node that leads it.</summary>
    /// <param name="leader">This node.</param>
    protected virtual async Task<IReadOnlyList<LocalUpdate>> Collect(Episode episode, int leader)
    {
        episode.ComputeUpdates(Model, SelectDevices(episode));
        var (collection, collected) = (episode.Collect(), new List<LocalUpdate>());
        await World.ForEach(episode.MecNodesUp, async cell => collected.AddRange(
            await Forward(episode, cell, Combine(cell, [.. await collection.At(cell)]), leader)));
        return collected;
    }

    /// <summary>The devices that are asked to train in an episode. Default all of the task.</summary>
    protected virtual IReadOnlyList<int> SelectDevices(Episode episode) => World.DevicesOf(Task);

    /// <summary>
    /// What a MEC node sends on of the updates of its devices. Default all of them; <see cref="ILearningTask.Mean"/> makes one of them.
    /// </summary>
    protected virtual ImmutableArray<LocalUpdate> Combine(int cell, ImmutableArray<LocalUpdate> updates) => updates;

    /// <summary>The MEC nodes aggregate what was collected, and decide on a block of it.</summary>
    /// <returns>False when they came to no decision: the model stays as it is.</returns>
    private async Task<bool> Record(Episode episode, IReadOnlyList<LocalUpdate> collected)
    {
        var (next, used) = episode.Aggregate(Model, collected);

        // What a malfunctioning node spoiled when it collected is in the block: nobody else has seen it.
        var payments = episode.Participation.Payments(episode.Work with { Used = used });
        var size = World.Options.Chain.BlockHeaderBits + collected.Sum(episode.SizeOf) + payments.Sum(payment => payment.PayloadBits);
        var decided = await _channel.Decide(episode, Model, next, new(
            [.. _channel.Updates(collected, episode), .. payments], size, _channel.Relayed(collected)));
        if (decided is null)
        {
            return false;
        }

        Model = decided;
        episode.Aggregated(used);
        return true;
    }

    /// <summary>Told at the end of an episode.</summary>
    /// <param name="isRecorded">False when the MEC nodes came to no decision about its block.</param>
    protected virtual void Ended(bool isRecorded)
    {
    }

    /// <summary>A MEC node sends updates to the one that leads the next block.</summary>
    /// <returns>What arrives.</returns>
    protected static async Task<ImmutableArray<LocalUpdate>> Forward(
        Episode episode, int cell, ImmutableArray<LocalUpdate> updates, int leader)
    {
        await episode.SendBetweenMecNodes(cell, leader, updates.Sum(episode.SizeOf));
        episode.Clock.Finish(Stage.CrossChain);
        return episode.Forwarding[cell].Forward(updates);
    }

    /// <summary>The new global model goes to every MEC node, which stores it.</summary>
    private Task TransferToAllMecNodes(Episode episode, int leader) => World.ForEach(
        _mecNodes.Where(node => !World.Faults.IsDown(node, episode.Number, episode.StartedAt)),
        async node =>
        {
            await episode.SendBetweenMecNodes(leader, node, episode.ModelBits);
            await episode.Store(node);
        });
}
