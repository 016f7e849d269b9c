using TwoLayerChainSim.Model.Ledger;
using TwoLayerChainSim.Model.Schemes.Episodes;

namespace TwoLayerChainSim.Model.Schemes.Chains;

/// <summary>The end of a shard's part in an exchange of models among cooperating shards.</summary>
/// <param name="OtherShards">The number of other shards whose models arrived.</param>
internal sealed record ModelsExchanged(int OtherShards) : Milestone;

/// <summary>The <see cref="ShardAgreement"/> of cooperating shards, which takes place every few episodes.</summary>
/// <param name="shards">The shards. Each is simulated as a task of its own, with its cells and its model.</param>
/// <param name="interval">Episodes between two exchanges, at least 1.</param>
internal sealed class ShardCooperation(SimulatedWorld world, ImmutableArray<FederatedTask> shards, int interval)
{
    /// <summary>Each shard's last decision since the previous exchange, with the samples of all of them.</summary>
    private readonly Dictionary<int, ShardModel> _unsent = [];

    /// <summary>The exchange that waits for further shards. No shard can pass it, so there is only one.</summary>
    private Exchange? _open;

    /// <summary>Returns the cooperation of a run's tasks; null if they are isolated.</summary>
    public static ShardCooperation? Create(
        SimulatedWorld world, ImmutableArray<FederatedTask> tasks, ShardOptions options) =>
        options.Strategy == ShardStrategy.Cooperation
            ? new ShardCooperation(world, tasks, options.ExchangeInterval)
            : null;

    /// <summary>Notes a shard's decision, and takes part in the exchange if one is due.</summary>
    /// <param name="decided">The shard's decision in this episode; null if it reached none.</param>
    /// <returns>The model with which the shard continues. A shard that is down catches up with the others.</returns>
    public async Task<GlobalModel> Synchronise(
        Episode episode, FederatedTask shard, GlobalModel current, ShardModel? decided)
    {
        if (decided is not null)
        {
            var earlierSamples = _unsent.GetValueOrDefault(shard.Index)?.Samples ?? 0;
            _unsent[shard.Index] = decided with { Samples = earlierSamples + decided.Samples };
        }

        if (episode.Number % interval != 0 || shards.Length < 2)
        {
            return current;
        }

        var exchange = _open ??= new Exchange(new Completion(world.Simulator));
        var receivers = shards.Where(other => other.Index != shard.Index).SelectMany(other => other.Cells);
        var isSent = _unsent.Remove(shard.Index, out var own)
            && await episode.SendToOtherShards(own, shard.Cells, shard.Cells, receivers);
        exchange.Models.Add(shard.Index, isSent ? own : null);
        exchange.Unreached.UnionWith(isSent ? receivers.Intersect(episode.SiteCopies.Unreached) : []);
        if (exchange.Models.Count == shards.Length)
        {
            _open = null;
            exchange.Ended.Complete();
        }

        await exchange.Ended;
        episode.SiteCopies.Unreached.UnionWith(shard.Cells.Intersect(exchange.Unreached));
        if (exchange.Unreached.IsSupersetOf(shard.Cells))
        {
            episode.SiteCopies.Sources = [.. shard.Cells, .. receivers];
        }

        ShardModel[] models = [.. exchange.Models.Values.OfType<ShardModel>()];

        // The version counts a shard's own blocks, by which it ages its updates.
        var merged = models.Length > 0 ? await episode.MergeShards(models) with { Version = current.Version } : current;
        episode.Observer?.Invoke(new ModelsExchanged(models.Length - (isSent ? 1 : 0)));
        return merged;
    }

    private sealed record Exchange(Completion Ended)
    {
        /// <summary>The model of each shard that has reached the exchange; null for a silent one.</summary>
        public SortedDictionary<int, ShardModel?> Models { get; } = [];

        /// <summary>The sites that lack one of those models.</summary>
        public HashSet<int> Unreached { get; } = [];
    }
}
