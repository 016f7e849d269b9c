#:package TwoLayerChainSim@0.12.*
#:property PublishAot=false
using TwoLayerChainSim;
using TwoLayerChainSim.Model;
using TwoLayerChainSim.Model.Ledger;
using TwoLayerChainSim.Model.Schemes;

return await TwoLayerChain.RunAsync(args, PeerFl.Entry);

/// <summary>
/// No server and no chain: each MEC node sends the updates of its devices to all others, and all aggregate.
/// </summary>
sealed class PeerFl(SimulatedWorld world, FederatedTask task) : IScheme
{
    public static SchemeEntry Entry { get; } = new("peer-fl", "MEC nodes that all aggregate", "me",
        context => context.Tasks.Select(task => new PeerFl(context.World, task)))
    { Style = new PlotStyle("Peers", PlotStyle.Purple, "3 2", Marker.Diamond, IsOpen: true) };

    public GlobalModel Model { get; private set; } = task.Learning.InitialModel;
    public IReadOnlyList<CertifiedChain> Chains => [];

    public async Task Run(Episode episode)
    {
        episode.ComputeUpdates(Model, world.DevicesOf(task));
        var collection = episode.Collect();                                       // devices train and upload
        var received = new List<LocalUpdate>();
        await world.ForEach(task.Cells, async cell =>
        {
            var own = episode.Forwarding[cell].Forward(await collection.At(cell)); // a faulty node corrupts them
            await episode.SendBetweenMecNodes(cell, task.Cells.Remove(cell), episode.UpdateBits * own.Length);
            received.AddRange(own);
        });
        episode.Clock.Finish(Stage.CrossChain);                                   // what the delay is made of
        (Model, var used) = episode.Aggregate(Model, received);                   // applies aggregation.check
        await world.ForEach(task.Cells, cell => episode.Distribute(cell, episode.DevicesIn(cell), episode.ModelBits));
        episode.Clock.Finish(Stage.Download);
        episode.Aggregated(used);
    }
}
