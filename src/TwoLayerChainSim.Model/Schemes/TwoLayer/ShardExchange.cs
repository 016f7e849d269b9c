using TwoLayerChainSim.Model.Ledger;
using TwoLayerChainSim.Model.Schemes.Chains;

namespace TwoLayerChainSim.Model.Schemes.TwoLayer;

/// <summary>
/// The model exchange among cooperating shards (Feng et al. 2022, task sharding). Every few episodes each shard sends
/// its global model to the others, waits for theirs, and continues with the mean by samples.
/// </summary>
/// <param name="shards">The shards. Each is simulated as a task of its own, with its cells and its model.</param>
/// <param name="interval">Episodes between two exchanges, at least 1.</param>
internal sealed class ShardExchange(SimulatedWorld world, ImmutableArray<FederatedTask> shards, int interval)
{
    private readonly ShardCooperation _cooperation = new(world, shards, interval);

    /// <summary>
    /// Runs one shard's side of the exchange. Does nothing unless an exchange is due in this episode.
    /// </summary>
    /// <returns>The model with which the shard continues.</returns>
    public Task<GlobalModel> Synchronise(FederatedTask shard, GlobalModel model, Episode episode)
    {
        var samples = new AggregatedModel(model, episode.Work.Used).CountSamples(episode.Work.Updates);
        return _cooperation.Synchronise(episode, shard, model, new ShardModel(model, samples, AttachedBits: 0));
    }
}
