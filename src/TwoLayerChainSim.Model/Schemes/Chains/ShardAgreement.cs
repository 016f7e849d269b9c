using TwoLayerChainSim.Model.Incentives;
using TwoLayerChainSim.Model.Ledger;
using TwoLayerChainSim.Model.Schemes.Episodes;
using TwoLayerChainSim.Model.Schemes.Episodes.Delivery;
using TwoLayerChainSim.Model.Schemes.World;

namespace TwoLayerChainSim.Model.Schemes.Chains;

/// <summary>The steps by which all sites and shards of one task arrive at one model.</summary>
/// <remarks>
/// They need no further consensus. Each model is certified, and every receiver tries the same holders until a copy
/// verifies. So all receivers get the same models and compute the same mean.
/// </remarks>
internal static class ShardAgreement
{
    /// <summary>Sends a shard's model to the running nodes among some receivers.</summary>
    /// <param name="cells">The task's cells in the shard, whose MEC nodes send the first copies.</param>
    /// <param name="members">The shard's validators, all of which hold the model.</param>
    /// <returns>False if the shard is silent, or if none of its members sends a copy that verifies.</returns>
    public static async Task<bool> SendToOtherShards(
        this Episode episode, ShardModel model, ImmutableArray<int> cells, IEnumerable<int> members,
        IEnumerable<int> receivers)
    {
        int[] holders = [.. cells.Union(members).Where(episode.IsUpToDate)];
        if (holders.Length == 0)
        {
            return false;
        }

        var senders = episode.World.Options.Gmuc.SharedSending ? Math.Max(1, cells.Count(episode.IsUpToDate)) : 1;
        var isSent = await SendToEach(
            episode, episode.SelectRunning(receivers), site => Deliver(episode, model, holders, site % senders, site));
        return isSent && holders.Any(holder => !episode.Forwarding[holder].Malfunctions);
    }

    /// <summary>Sends a decided model to the shard's cells that do not validate, which verify and store it.</summary>
    /// <remarks>
    /// If no copy verifies, a quorum has malfunctioned. Its certificate is valid, so the sites take its model.
    /// </remarks>
    /// <returns>False if the validators went down before they could send it.</returns>
    public static async Task<bool> SendFromValidators(this Episode episode, ShardModel model, ShardPart shard)
    {
        var receivers = episode.SelectRunning(shard.Cells.Except(shard.Chain.Nodes));
        if (receivers.Length == 0)
        {
            return true;
        }

        int[] validators = [.. shard.Chain.Nodes.Order()];
        int[] holders = [.. validators.Where(episode.IsUpToDate)];
        if (holders.Length == 0)
        {
            return false;
        }

        return await SendToEach(episode, receivers, async site =>
        {
            var own = validators.LastOrDefault(validator => validator < site, defaultValue: validators[^1]);
            var firstRunning = Math.Max(0, Array.FindIndex(holders, holder => holder >= own));
            if (!await Deliver(episode, model, holders, firstRunning, site))
            {
                return false;
            }

            await VerifyAndStore(episode, [site], [model]);
            return true;
        });
    }

    /// <summary>Sends a shard's model to the task's sites that lack it: its own, then those of other areas.</summary>
    /// <param name="work">The contributions for which the shard's block pays.</param>
    /// <returns>False if the others must go on without it.</returns>
    public static async Task<bool> SendToOtherSites(
        this Episode episode, ShardModel model, ShardPart shard, EpisodeWork work)
    {
        var otherCells = episode.Task.Cells.Except(shard.Cells);
        var isOnlyShard = shard.Cells.Length == episode.Task.Cells.Length;
        if (await episode.SendFromValidators(model, shard)
            && (isOnlyShard || await episode.SendToOtherShards(model, shard.Cells, shard.Chain.Nodes, otherCells)))
        {
            return true;
        }

        // The episode settles only work that is in its model, but the payments of a decided block stand.
        episode.Participation.PayCutOffShard(work);
        return false;
    }

    /// <summary>Lets the task's MEC nodes verify, average and store the models of at least one shard.</summary>
    public static async Task<GlobalModel> MergeShards(this Episode episode, IReadOnlyList<ShardModel> models)
    {
        await VerifyAndStore(episode, episode.MecNodesUp, models);
        return ShardModel.Average(models, episode.Task.Learning);
    }

    private static async Task VerifyAndStore(Episode episode, ImmutableArray<int> sites, IEnumerable<ShardModel> models)
    {
        // A model costs as much to verify and to average as the mean of a cell.
        LocalUpdate[] means =
            [.. models.Select(shard => new LocalUpdate(0, 0, shard.Model.Digest, Delta: null) { MeanOf = [] })];
        episode.Processing.Aggregate(sites, means, UpdateProcessing.AveragingRule);
        await episode.Processing.WaitFor(sites);
        await episode.Store(sites);
    }

    /// <param name="send">Sends the model to a site, and returns true if it has arrived.</param>
    /// <returns>False if the senders went down before any receiver had the model.</returns>
    private static async Task<bool> SendToEach(Episode episode, int[] receivers, Func<int, Task<bool>> send)
    {
        var unreached = new List<int>();
        await episode.World.ForEach(receivers, async site => unreached.AddRange(await send(site) ? [] : [site]));
        if (unreached.Count == receivers.Length && receivers.Any(episode.IsUp))
        {
            return false;
        }

        episode.SiteCopies.Unreached.UnionWith(unreached);
        return true;
    }

    /// <summary>Sends one copy. While it fails to arrive or to verify, the receiver asks the next holder.</summary>
    private static async Task<bool> Deliver(Episode episode, ShardModel model, int[] holders, int first, int receiver)
    {
        var sender = holders[first];
        var hasArrived = false;
        await SendCopy();
        for (var tried = 1; tried < holders.Length && (!hasArrived || episode.Forwarding[sender].Malfunctions); tried++)
        {
            var cause = hasArrived ? EpisodeCauses.NotVerified(sender) : EpisodeCauses.WentDown(sender);
            sender = holders[(first + tried) % holders.Length];
            if (episode.IsUp(receiver))
            {
                await episode.World.Simulator.Because(cause, RequestCopy());
            }
        }

        return hasArrived;

        async Task SendCopy()
        {
            hasArrived = await episode.SendWhileUp(sender, receiver, episode.ModelBits + model.AttachedBits);
            episode.Traffic.CrossingBits += hasArrived ? episode.ModelBits : 0;
        }

        async Task RequestCopy()
        {
            await episode.SendWhileUp(receiver, sender, episode.World.Options.Chain.VoteBits);
            await SendCopy();
        }
    }
}
