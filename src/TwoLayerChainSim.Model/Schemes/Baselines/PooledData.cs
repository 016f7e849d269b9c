using TwoLayerChainSim.Model.Ledger;

namespace TwoLayerChainSim.Model.Schemes.Baselines;

/// <summary>The upper baseline: the first site already has the samples of all devices, and trains on them.</summary>
internal sealed class PooledData(SimulatedWorld world, FederatedTask task) : IScheme
{
    public static SchemeEntry Entry { get; } = new(
        "pooled", "Baseline: one server trains on the data of all devices, without attackers", "[P]",
        context => context.Tasks.Select(task => new PooledData(context.World, task)))
    {
        Style = new("Pooled data", PlotStyle.Purple, Dash: "6 2 1.5 2", Marker.Triangle, IsOpen: true),
        Keys = ["two-layer.mec-cpu"],
        IsBaseline = true,
        IgnoresAttacks = true,
    };

    public GlobalModel Model { get; private set; } = task.Learning.InitialModel;

    public IReadOnlyList<CertifiedChain> Chains => [];

    public async Task Run(Episode episode)
    {
        var (server, learning) = (task.Cells[0], task.Learning);
        var devices = world.DevicesOf(task);
        var data = devices.Select(device => new SensedDatum(device, 0, learning.SamplesOf(device)));
        var pool = new CollectedData(server, [.. data]);
        LocalUpdate[] updates = [];
        if (!devices.IsEmpty)
        {
            pool = pool with { DpSgd = task.DpSgd?.ChargePool(devices, pool.Samples) };
            updates = [learning.TrainCollected(Model, pool, episode.Number)];
        }

        Model = learning.Aggregate(Model, updates).Model;
        episode.Counts = episode.Counts with { Aggregated = updates.Length };

        var cycles = episode.Participation.Cycles(pool.Samples * learning.OperationsPerSample);
        var training = new Cause("MEC node {0} trained", server, With: "MEC node {0}");
        await world.Simulator.Delay(SimDuration.FromSeconds(cycles / world.Options.MecCpuHz), training);
        episode.Clock.Finish(Stage.Train);
    }
}
