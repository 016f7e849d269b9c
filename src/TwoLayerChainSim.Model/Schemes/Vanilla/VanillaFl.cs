using TwoLayerChainSim.Model.Ledger;
using TwoLayerChainSim.Model.Schemes.Episodes;
using TwoLayerChainSim.Model.Schemes.Episodes.Delivery;
using TwoLayerChainSim.Model.Schemes.Episodes.Privacy;
using TwoLayerChainSim.Model.Schemes.World;

namespace TwoLayerChainSim.Model.Schemes.Vanilla;

/// <summary>
/// Vanilla federated learning (McMahan et al. 2017), the baseline of Feng et al. 2022. It has a central server at one
/// MEC node and no ledger. Devices train and upload to their base station, MEC nodes forward the updates to the server,
/// the server aggregates them, and devices download the new model.
/// </summary>
/// <param name="task">The task; by default its first MEC node hosts the server.</param>
internal sealed class VanillaFl(SimulatedWorld world, FederatedTask task) : IScheme, ITracksExposure
{
    /// <summary>The catalogue entry of the ideal baseline, which runs without attacks and malfunctions.</summary>
    public static SchemeEntry Ideal { get; } = new(
        "vanilla-ideal", "Vanilla FL, no malicious device and no malfunction: the upper reference",
        "Feng 2022, Fig. 5a; McMahan 2017", Create)
    {
        Style = new("Ideal server", PlotStyle.Black, Dash: "1.5 2.5", Marker.Circle, IsOpen: true),
        Keys = [.. SharedKeys.Aggregation, "aggregation.at-edge"],
        IgnoresAttacks = true,
        CountUpdates = (world, _) => CountUpdates(world),
        TakesDeviceRules = _ => true,
        CanMask = (_, _) => true,
        Trust = (world, _) => GetTrust(world),
    };

    /// <summary>The catalogue entry of the baseline that faces the same attacks as the other schemes.</summary>
    public static SchemeEntry Plain { get; } = new(
        "vanilla-plain", "Vanilla FL with a central server under the same attacks as the others", "McMahan 2017",
        Create)
    {
        Style = new("Central server", PlotStyle.Black, Dash: "1.5 1.5", Marker.Square, IsOpen: true),
        Keys = [.. SharedKeys.Aggregation, "aggregation.at-edge", SharedKeys.ServersFail],
        CountUpdates = (world, _) => CountUpdates(world),
        TakesDeviceRules = _ => true,
        CanMask = (_, _) => true,
        Trust = (world, _) => GetTrust(world),
    };

    private readonly int _server = PlaceServer(world, task);

    /// <inheritdoc/>
    public GlobalModel Model { get; private set; } = task.Learning.InitialModel;

    /// <inheritdoc/>
    public IReadOnlyList<CertifiedChain> Chains => [];

    /// <inheritdoc/>
    public async Task Run(Episode episode)
    {
        episode.SiteCopies.Server = _server;
        episode.SelectByOwnRule(episode.Number, Model);
        var previousModel = Model;
        var atEdge = world.Options.Aggregation.AtEdge;
        var collection = await episode.TrainAndCollect(Model, world.DevicesOf(task), server: atEdge ? null : _server);
        var received = atEdge ? await CollectMeans(episode, collection) : await collection.At(_server);
        var result = await Aggregate(episode, received);
        world.Outages.NoteServer(task.Index, _server, hasFailed: result is null);
        if (result is not { } aggregate)
        {
            EndWithoutModel(episode);
            return;
        }

        // If the server's MEC node malfunctions or colludes, it publishes a corrupt model instead of the aggregate.
        var serverBehaviour =
            world.MaliciousMecNodes.GetBehaviourAsAuthor(_server, episode.Number, episode.Forwarding[_server]);
        Model = serverBehaviour.Publish(previousModel, aggregate.Model);
        episode.CountForgery(_server);
        episode.Work = episode.Work with { Used = aggregate.Used };
        episode.Rewards.AddRange(episode.ComputeOwnRewards(episode.Work));

        // This scheme has no chain, but its aggregation time is reported under the stage of the global chain.
        episode.Clock.Finish(Stage.GlobalChain);

        // Attach the devices to their cells for the next episode, so that devices that come back online get the model.
        episode.Handovers.Rejoin();
        episode.RateAndSelectByOwnRules(Model, isRecorded: _ => true);
        await episode.Deliver(new Delivery(Model) { FindSource = _ => _server });
        episode.Aggregated(aggregate.Used);
    }

    /// <summary>Lets the server aggregate the updates that no outage of its site has destroyed.</summary>
    /// <returns>Null if such an outage leaves the episode without a model.</returns>
    private async Task<AggregatedModel?> Aggregate(Episode episode, IReadOnlyList<LocalUpdate> received)
    {
        var start = world.Simulator.Now;
        var kept = world.Options.ServersFail ? episode.DropLost(_server, [.. received]) : received;
        if (!episode.HasServerRun(_server, start) || (kept.Count == 0 && received.Count > 0))
        {
            return null;
        }

        // The mean of a group belongs to no cell, so the server validates it.
        int? judge = episode.Groups is null ? null : _server;
        var aggregate = world.Options.Aggregation.AtEdge
            ? await episode.AggregateMeansAt([_server], Model, kept)
            : await episode.AggregateAt([_server], Model, kept, judge);
        return episode.HasServerRun(_server, start) ? aggregate : null;
    }

    /// <summary>Ends an episode in which the devices have trained in vain, and keep the models that they had.</summary>
    private void EndWithoutModel(Episode episode)
    {
        episode.Counts = episode.Counts with { Lost = episode.Counts.Lost + 1 };
        episode.Clock.Finish(Stage.GlobalChain);
        episode.Copies.KeepSubstitutes();
        episode.Handovers.Rejoin();
        episode.RateAndSelectByOwnRules(Model, isRecorded: _ => false);
        episode.Aggregated([]);
    }

    /// <summary>Lets each MEC node average its cell's updates and send the mean to the server.</summary>
    private async Task<IReadOnlyList<LocalUpdate>> CollectMeans(Episode episode, UpdateCollection collection)
    {
        var received = new List<LocalUpdate>();
        await world.ForEach(episode.MecNodesUp, async cell =>
        {
            var means = await episode.AverageAtEdge(cell, Model, await collection.At(cell));

            // The server's own node corrupts the whole aggregate instead.
            if (cell != _server && !means.IsEmpty)
            {
                means = world.MaliciousMecNodes.GetBehaviourAsAuthor(cell, episode.Number, episode.Forwarding[cell])
                    .Forward(means);
                episode.CountForgedMean(cell);
                await episode.SendWhileUp(cell, _server, episode.MeanBits);
                means = episode.DropLost(cell, means);
                episode.Exposure?.RevealToNodes(means, [_server]);
            }

            episode.Clock.Finish(Stage.CrossChain);
            received.AddRange(means);
        });
        return received;
    }

    private static int PlaceServer(SimulatedWorld world, FederatedTask task)
    {
        var server = world.FindServer(task);
        world.Faults.Cuts?.AddServer(server, task.Cells);
        return server;
    }

    private static UpdateCounts CountUpdates(WorldOptions world) =>
        world.Aggregation.AtEdge
            ? UpdateCounts.AverageByCell(world)
            : UpdateCounts.CollectByTask(world).LimitToGroups(world);

    private static Trust GetTrust(WorldOptions world) =>
        world.Aggregation.AtEdge ? Trust.EveryMecNode with { HasServer = true } : Trust.Server;

    private static IEnumerable<VanillaFl> Create(SchemeContext context) =>
        context.Tasks.Select(task => new VanillaFl(context.World, task));
}
