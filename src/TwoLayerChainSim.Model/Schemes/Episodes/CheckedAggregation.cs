using TwoLayerChainSim.Model.Learning.Quality;
using TwoLayerChainSim.Model.Ledger;
using TwoLayerChainSim.Model.Schemes.Episodes;
using TwoLayerChainSim.Model.Schemes.Learning;

namespace TwoLayerChainSim.Model.Schemes;

/// <summary>The aggregation step of schemes that do not validate updates on a chain beforehand.</summary>
/// <remarks>
/// The cost of verification and aggregation is counted for all updates that arrived, including rejected ones.
/// </remarks>
public static class CheckedAggregation
{
    /// <summary>Computes the next global model from the updates that pass <c>aggregation.check</c>.</summary>
    /// <remarks>
    /// Each MEC node validates the updates of its own devices, and the task's MEC nodes aggregate. If overheads
    /// count, this work occupies their processors, and <see cref="EpisodeTransfers.Distribute"/> waits for it.
    /// </remarks>
    /// <param name="episode">The episode, which records the rejected updates.</param>
    /// <param name="model">The global model from which the updates start.</param>
    /// <param name="updates">The updates that reached the aggregator.</param>
    public static AggregatedModel Aggregate(
        this Episode episode, GlobalModel model, IReadOnlyList<LocalUpdate> updates)
    {
        updates = episode.Minimum.DiscardIfTooFew(updates);
        var accepted = episode.Validate(model, updates, judge: null, holders: episode.MecNodesUp);
        episode.Processing.Aggregate(episode.MecNodesUp, updates);
        episode.TestFreshnessAt(episode.MecNodesUp, accepted);
        return ComputeModel(episode, model, accepted);
    }

    /// <summary>Validates and aggregates the updates, and waits until the MEC nodes have done so.</summary>
    /// <param name="aggregators">The MEC nodes that hold all updates, verify them and aggregate them.</param>
    /// <param name="judge">The MEC node that validates all updates; null if each validates its own devices'.</param>
    /// <param name="shard">The selected devices of one shard of the task; null for the whole task.</param>
    /// <param name="shardSites">The running sites of that shard; null if they are the aggregators.</param>
    internal static async Task<AggregatedModel> AggregateAt(
        this Episode episode,
        IReadOnlyList<int> aggregators,
        GlobalModel model,
        IReadOnlyList<LocalUpdate> updates,
        int? judge = null,
        IReadOnlySet<int>? shard = null,
        IEnumerable<int>? shardSites = null)
    {
        updates = episode.Minimum.DiscardIfTooFew(updates, shard?.Count);
        var accepted = shard is null
            ? episode.Validate(model, updates, judge, holders: aggregators)
            : episode.ValidateMore(model, updates, judge, holders: aggregators);
        await episode.Processing.WaitFor(shard is null ? episode.MecNodesUp : shardSites ?? aggregators);
        episode.Processing.Aggregate(aggregators, updates);
        episode.TestFreshnessAt(aggregators, accepted);
        await episode.Processing.WaitFor(aggregators);
        return ComputeModel(episode, model, accepted);
    }

    /// <summary>Lets each of some devices validate and aggregate the updates, and waits for the slowest.</summary>
    /// <param name="samplesOf">
    /// The MEC node whose clean samples the devices use for the update check. That node does none of the work.
    /// </param>
    internal static async Task<AggregatedModel> AggregateOnDevices(
        this Episode episode,
        IEnumerable<int> devices,
        GlobalModel model,
        IReadOnlyList<LocalUpdate> updates,
        int samplesOf)
    {
        updates = episode.Minimum.DiscardIfTooFew(updates);
        var accepted = episode.Validate(model, updates, judge: samplesOf, holders: null);
        await episode.Processing.AggregateOnDevices(devices, updates, episode.World.Options.Aggregation.Check);
        await episode.TestFreshnessOn(devices, accepted);
        return ComputeModel(episode, model, accepted);
    }

    /// <summary>Validates and aggregates updates without counting the work, which the caller must do.</summary>
    /// <param name="samplesOf">The MEC node whose clean samples are used for the update check.</param>
    internal static AggregatedModel ComputeAggregate(
        this Episode episode, GlobalModel model, IReadOnlyList<LocalUpdate> updates, int samplesOf) =>
        ComputeModel(episode, model, episode.ValidateMore(model, updates, judge: samplesOf, holders: null));

    /// <summary>
    /// Lets a MEC node validate its cell's updates and average those that pass (<c>aggregation.at-edge</c>).
    /// </summary>
    /// <returns>The mean as the node has computed it; empty if no update passed.</returns>
    internal static async Task<ImmutableArray<LocalUpdate>> AverageAtEdge(
        this Episode episode, int cell, GlobalModel model, IReadOnlyList<LocalUpdate> updates)
    {
        var accepted = episode.ValidateMore(model, updates, judge: cell, holders: [cell]);
        if (episode.World.MaliciousMecNodes.Colludes(cell))
        {
            // The node will reverse this mean, which does the most harm if it is the honest one.
            accepted = [.. updates.Where(update => !IsFromAttacker(episode, update))];
            episode.RecordRejections([.. episode.Work.Refused.Except(LocalUpdate.GetContributors(accepted))]);
        }

        episode.Processing.Aggregate([cell], updates, episode.World.Options.Aggregation.CellRuleName);
        episode.TestFreshnessAt([cell], accepted);
        await episode.Processing.WaitFor([cell]);
        return accepted.Count == 0 ? [] : [episode.CombineAtSite(cell, accepted)];
    }

    /// <summary>Combines a cell's updates by the user's rule if it acts there, or else by the cell rule.</summary>
    internal static LocalUpdate CombineAtSite(this Episode episode, int cell, IReadOnlyList<LocalUpdate> updates)
    {
        var learning = episode.Task.Learning;
        return (learning as RealLearning)?.OwnRule.CombineAtSite(cell, episode.Log.Model!, updates)
            ?? learning.Mean(cell, updates);
    }

    /// <summary>Aggregates the cells' means without a check, and waits until the MEC nodes have done so.</summary>
    internal static async Task<AggregatedModel> AggregateMeansAt(
        this Episode episode, IReadOnlyList<int> aggregators, GlobalModel model, IReadOnlyList<LocalUpdate> means,
        IReadOnlySet<int>? shard = null)
    {
        // An update that its MEC node rejected has arrived too.
        var arrived = LocalUpdate.GetContributors(means).Length + episode.ListRefused(shard).Count;
        means = episode.Minimum.Test(arrived, shard?.Count ?? episode.Minimum.SelectedUpdates) ? means : [];
        episode.Processing.Aggregate(aggregators, means);
        await episode.Processing.WaitFor(aggregators);
        return ComputeModel(episode, model, means);
    }

    /// <summary>Returns the rejected devices of a shard, or of the whole task if the shard is null.</summary>
    internal static IReadOnlyList<int> ListRefused(this Episode episode, IReadOnlySet<int>? shard) =>
        shard is null ? episode.Work.Refused : [.. episode.Work.Refused.Where(shard.Contains)];

    /// <summary>
    /// Applies the aggregation rule. An update may be the mean of a cell's updates; the result then lists the devices
    /// behind that mean as used.
    /// </summary>
    private static AggregatedModel ComputeModel(
        Episode episode, GlobalModel model, IReadOnlyList<LocalUpdate> accepted) =>
        episode.Task.Learning.Aggregate(model, accepted).ExpandMeans(accepted);

    /// <summary>
    /// Returns the MEC node that validates the updates assigned to <paramref name="node"/>. This is usually that node
    /// itself. With <c>aggregation.failover</c>, a malfunctioning node is replaced by the task's next working node that
    /// holds the updates.
    /// </summary>
    /// <returns>Null if there is no such node, so that the updates pass unchecked.</returns>
    private static int? FindValidator(Episode episode, int node, IReadOnlyList<int> holders)
    {
        if (!episode.World.Options.Aggregation.Failover || !episode.Forwarding[node].Malfunctions)
        {
            return node;
        }

        // The search starts after the malfunctioning node and wraps around.
        int[] working = [.. holders.Intersect(episode.MecNodesUp).Where(id => !episode.Forwarding[id].Malfunctions)];
        return working.Length == 0 ? null : working.FirstOrDefault(other => other > node, defaultValue: working[0]);
    }

    /// <summary>Returns true if an update comes from a malicious device or from a lying MEC node.</summary>
    private static bool IsFromAttacker(Episode episode, LocalUpdate update)
    {
        var world = episode.World;
        if (episode.MecUpdates.Count > 0)
        {
            // In a scheme in which MEC nodes train, the sender of an update is a MEC node.
            return world.MaliciousMecNodes.Lies(update.Device);
        }

        if (update.IsGroupMean)
        {
            return update.MeanOf.Any(device => world.IsMalicious[device]);
        }

        var isCellMean = !update.MeanOf.IsDefault;
        return isCellMean ? world.MaliciousMecNodes.Lies(world.CellOf(update)) : world.IsMalicious[update.Device];
    }

    /// <summary>Validates like <see cref="Validate"/>, but keeps the episode's earlier rejections.</summary>
    private static IReadOnlyList<LocalUpdate> ValidateMore(
        this Episode episode, GlobalModel model, IReadOnlyList<LocalUpdate> updates, int? judge,
        IReadOnlyList<int>? holders)
    {
        var refusedEarlier = episode.Work.Refused;
        var accepted = episode.Validate(model, updates, judge, holders);
        episode.RecordRejections([.. refusedEarlier.Union(episode.Work.Refused).Order()]);
        return accepted;
    }

    /// <summary>Runs the check, queues its cost, and records the rejections in the episode.</summary>
    /// <param name="judge">
    /// The MEC node whose clean samples are used to validate all updates; null if each cell uses its own node's.
    /// </param>
    /// <param name="holders">
    /// The MEC nodes that hold all updates; null if devices validate instead of MEC nodes.
    /// </param>
    /// <returns>The updates that passed.</returns>
    private static IReadOnlyList<LocalUpdate> Validate(
        this Episode episode,
        GlobalModel model,
        IReadOnlyList<LocalUpdate> updates,
        int? judge,
        IReadOnlyList<int>? holders)
    {
        var world = episode.World;
        var check = world.Options.Aggregation.Check;
        var hasLyingValidator = holders is not null && episode.MecNodesUp.Any(world.MaliciousMecNodes.Lies);
        if (check == QualityCheck.None && !hasLyingValidator)
        {
            return updates;
        }

        // Validate the updates of each MEC node in order of arrival, as a check for copies takes the first as the
        // original.
        var rejectedSenders = new HashSet<int>();
        foreach (var group in updates.GroupBy(update => judge ?? world.CellOf(update)))
        {
            // If devices validate (holders is null), the node only supplies the samples and is never replaced.
            var chosenNode = holders is null ? group.Key : FindValidator(episode, group.Key, holders);
            if (chosenNode is not { } validator)
            {
                continue;
            }

            LocalUpdate[] arrived = [.. group.OrderBy(update => episode.Arrivals.IndexOf(update.Device))];
            if (holders is not null)
            {
                episode.Processing.Validate(validator, check, arrived.Length);
            }

            var passed = episode.Task.Learning.Judge(check, validator, model, arrived, episode.Number);
            var isLie = holders is not null && world.MaliciousMecNodes.Lies(validator);
            if (isLie)
            {
                passed = [.. arrived.Select(update => IsFromAttacker(episode, update))];
            }

            var rejected = arrived.Where((_, i) => !passed[i]);
            rejectedSenders.UnionWith(rejected.Select(update => update.Device));
            episode.Observer?.Invoke(
                new UpdatesRejected(LocalUpdate.GetContributors(rejected), Liar: isLie ? validator : null));
        }

        // A rejected mean counts against all devices behind it.
        episode.RecordRejections(
            LocalUpdate.GetContributors(updates.Where(update => rejectedSenders.Contains(update.Device))));
        return [.. updates.Where(update => !rejectedSenders.Contains(update.Device))];
    }

    /// <param name="devices">All devices of the episode whose updates were rejected, in ascending order.</param>
    internal static void RecordRejections(this Episode episode, ImmutableArray<int> devices)
    {
        // If MEC nodes train, the numbers are theirs.
        var doDevicesTrain = episode.MecUpdates.Count == 0;
        episode.Work = episode.Work with { Refused = devices };
        episode.Counts = episode.Counts with
        {
            Rejected = devices.Length,
            RejectedMalicious = devices.Count(device => doDevicesTrain && episode.World.IsMalicious[device]),
        };
    }
}
