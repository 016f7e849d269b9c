using TwoLayerChainSim.Model.Ledger;
using TwoLayerChainSim.Model.Schemes.Episodes;
using TwoLayerChainSim.Model.Schemes.Episodes.Delivery;

namespace TwoLayerChainSim.Model.Schemes.Baselines;

/// <summary>The lower baseline: each site averages the updates of its own devices, and shares nothing.</summary>
internal sealed class SitesAlone(SimulatedWorld world, FederatedTask task) : IScheme, IHasSiteModels
{
    private readonly Dictionary<int, GlobalModel> _models = task.Cells
        .Where(site => !world.Topology.DevicesOf(site).IsEmpty)
        .ToDictionary(site => site, _ => task.Learning.InitialModel);

    public static SchemeEntry Entry { get; } = new(
        "local", "Baseline: each site learns alone with its own devices, without attackers", "[P]",
        context => context.Tasks.Select(task => new SitesAlone(context.World, task)))
    {
        Style = new("Sites alone", PlotStyle.Purple, Dash: "1.5 2.5", Marker.TriangleDown, IsOpen: true),
        Keys = ["two-layer.mec-cpu"],
        IsBaseline = true,
        IgnoresAttacks = true,
    };

    public IReadOnlyDictionary<int, GlobalModel> ModelsBySite => _models;

    public GlobalModel Model => _models.Values.FirstOrDefault(task.Learning.InitialModel);

    public IReadOnlyList<CertifiedChain> Chains => [];

    public async Task Run(Episode episode)
    {
        var collection = await episode.TrainAndCollect(Model, world.DevicesOf(task));
        var used = new List<int>();
        await world.ForEach(_models.Keys.ToArray(), async site =>
        {
            // A device that has moved here trained the model of another site.
            var own = world.Topology.DevicesOf(site).ToHashSet();
            LocalUpdate[] updates = [.. (await collection.At(site)).Where(update => own.Contains(update.Device))];
            var aggregate = await episode.AggregateAt([site], _models[site], updates, shard: own);
            used.AddRange(aggregate.Used);
            _models[site] = aggregate.Model;
            episode.SetHeldModel(own, aggregate.Model);
            episode.Clock.Finish(Stage.Upload);
        });

        episode.Handovers.Rejoin();
        await episode.Deliver(new Delivery(Model));
        episode.Aggregated([.. used.Order()]);
    }
}
