using TwoLayerChainSim.Model;
using TwoLayerChainSim.Model.Ledger;
using TwoLayerChainSim.Model.Schemes;

internal sealed class PeerFl(SimulatedWorld world, FederatedTask task) : IScheme
{
    public static SchemeEntry Entry { get; } = new(
        "peer-fl", "MEC nodes that all aggregate, without server or chain", "docs/write-your-own.md",
        context => context.Tasks.Select(task => new PeerFl(context.World, task)))
    {
        Style = new PlotStyle("Peers", PlotStyle.Purple, "3 2", Marker.Diamond, IsOpen: true),
    };

    public GlobalModel Model { get; private set; } = task.Learning.InitialModel;

    public IReadOnlyList<CertifiedChain> Chains => []; // no ledger to verify

    public async Task Run(Episode episode)
    {
        var updates = episode.ComputeUpdates(Model, world.DevicesOf(task));
        var collection = episode.Collect();                                       // devices train and upload
        await world.ForEach(task.Cells, async cell =>
        {
            var own = await collection.At(cell);
            await episode.SendBetweenMecNodes(cell, task.Cells.Remove(cell), episode.UpdateBits * own.Count);
        });
        episode.Clock.Finish(Stage.CrossChain);                                   // what the delay is made of
        (Model, var used) = task.Learning.Aggregate(Model, updates);
        await world.ForEach(task.Cells, cell => episode.Distribute(cell, episode.DevicesIn(cell), episode.ModelBits));
        episode.Clock.Finish(Stage.Download);
        episode.Aggregated(used);
    }
}
