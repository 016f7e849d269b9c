using TwoLayerChainSim.Model.Ledger;

namespace TwoLayerChainSim.Model.Schemes.TwoLayer;

/// <summary>
/// The model exchange among cooperating shards (Feng et al. 2022, task sharding). Every few episodes each shard sends
/// its global model to the others, waits for theirs, and continues with the average.
/// </summary>
/// <param name="shards">The shards. Each is simulated as a task of its own, with its cells and its model.</param>
/// <param name="interval">Episodes between two exchanges, at least 1.</param>
public sealed class ShardExchange(SimulatedWorld world, ImmutableArray<FederatedTask> shards, int interval)
{
    /// <summary>For each episode, the models that have reached all other shards, by shard number.</summary>
    private readonly Dictionary<int, SortedDictionary<int, GlobalModel>> _modelsByEpisode = [];

    /// <summary>For each episode, an awaitable signal that the models of all shards have arrived.</summary>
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

        // The first shard to reach this episode's exchange creates its entries.
        if (_modelsByEpisode.TryAdd(episode.Number, []))
        {
            _allArrivedByEpisode[episode.Number] = new Completion(world.Simulator);
        }

        // The first MEC node of each shard sends and receives the models.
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
        episode.Observer?.Invoke(new ModelsExchanged(shards.Length));
        return shard.Learning.Average([.. models.Values]);
    }
}
