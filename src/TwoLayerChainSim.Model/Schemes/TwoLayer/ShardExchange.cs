using TwoLayerChainSim.Model.Ledger;

namespace TwoLayerChainSim.Model.Schemes.TwoLayer;

/// <summary>
/// Cooperating shards (Feng et al. 2022, task sharding): every few episodes each shard sends its global model to the others,
/// waits for theirs, and continues with the average.
/// </summary>
/// <param name="interval">Episodes between two exchanges, at least 1.</param>
public sealed class ShardExchange(SimulatedWorld world, ImmutableArray<FederatedTask> shards, int interval)
{
    private readonly Dictionary<int, SortedDictionary<int, GlobalModel>> _arrived = [];
    private readonly Dictionary<int, Completion> _complete = [];

    /// <summary>The exchange of one shard at the end of an episode; without effect in most episodes.</summary>
    /// <returns>The model with which the shard continues.</returns>
    public async Task<GlobalModel> Synchronise(FederatedTask shard, GlobalModel model, Episode episode)
    {
        if (episode.Number % interval != 0 || shards.Length < 2)
        {
            return model;
        }

        if (_arrived.TryAdd(episode.Number, []))
        {
            _complete[episode.Number] = new(world.Simulator);
        }

        await world.ForEach(
            shards.Where(other => other.Index != shard.Index),
            other => episode.SendBetweenMecNodes(shard.Cells[0], other.Cells[0], episode.ModelBits));
        var models = _arrived[episode.Number];
        models.Add(shard.Index, model);
        if (models.Count == shards.Length)
        {
            _complete[episode.Number].Complete();
        }

        await _complete[episode.Number];
        await episode.Store();
        return shard.Learning.Average([.. models.Values]);
    }
}
