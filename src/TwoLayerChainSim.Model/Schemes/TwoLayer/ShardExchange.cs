using TwoLayerChainSim.Model.Ledger;

namespace TwoLayerChainSim.Model.Schemes.TwoLayer;

/// <summary>
/// The model exchange among cooperating shards (Feng et al. 2022, task sharding). Every few episodes each shard sends
/// its global model to the others, waits for theirs, and continues with the average.
/// </summary>
/// <param name="shards">The task of each shard.</param>
/// <param name="interval">Episodes between two exchanges, at least 1.</param>
public sealed class ShardExchange(SimulatedWorld world, ImmutableArray<FederatedTask> shards, int interval)
{
    private readonly Dictionary<int, SortedDictionary<int, GlobalModel>> _modelsByEpisode = [];
    private readonly Dictionary<int, Completion> _allArrivedByEpisode = [];

    /// <summary>
    /// Runs one shard's side of the exchange. Does nothing unless an exchange is due in this episode.
    /// </summary>
    /// <returns>The model with which the shard continues.</returns>
    public async Task<GlobalModel> Synchronise(FederatedTask shard, GlobalModel model, Episode episode)
    {
        if (episode.Number % interval != 0 || shards.Length < 2)
        {
            return model;
        }

        if (_modelsByEpisode.TryAdd(episode.Number, []))
        {
            _allArrivedByEpisode[episode.Number] = new Completion(world.Simulator);
        }

        await world.ForEach(
            shards.Where(other => other.Index != shard.Index),
            other => episode.SendBetweenMecNodes(shard.Cells[0], other.Cells[0], episode.ModelBits));
        var models = _modelsByEpisode[episode.Number];
        models.Add(shard.Index, model);
        if (models.Count == shards.Length)
        {
            _allArrivedByEpisode[episode.Number].Complete();
        }

        await _allArrivedByEpisode[episode.Number];
        await episode.Store();
        return shard.Learning.Average([.. models.Values]);
    }
}
