using TwoLayerChainSim.Model.Learning.Quality;
using TwoLayerChainSim.Model.Ledger;

namespace TwoLayerChainSim.Model.Schemes;

/// <summary>The aggregation step of schemes that do not validate updates on a chain beforehand.</summary>
public static class CheckedAggregation
{
    /// <summary>Computes the next global model from the updates that pass <c>aggregation.check</c>.</summary>
    /// <remarks>Each MEC node validates the updates of its own devices. This takes no simulated time.</remarks>
    /// <param name="episode">The episode, which records the rejected updates.</param>
    /// <param name="model">The global model from which the updates start.</param>
    /// <param name="updates">The updates that reached the aggregator.</param>
    public static AggregatedModel Aggregate(
        this Episode episode, GlobalModel model, IReadOnlyList<LocalUpdate> updates) =>
            episode.Aggregate(model, updates, judge: null);

    /// <summary>Computes the next global model from the updates that pass the check at a given MEC node.</summary>
    /// <param name="judge">The MEC node that validates all updates; null if each validates its own devices'.</param>
    internal static AggregatedModel Aggregate(
        this Episode episode, GlobalModel model, IReadOnlyList<LocalUpdate> updates, int? judge)
    {
        var world = episode.World;
        var learning = episode.Task.Learning;
        var check = world.Options.Aggregation.Check;
        if (check == QualityCheck.None)
        {
            return learning.Aggregate(model, updates).ExpandMeans(updates);
        }

        // Each validating MEC node sees its updates in order of arrival, which tells an original from its copy.
        var rejectedSenders = new HashSet<int>();
        foreach (var group in updates.GroupBy(update => judge ?? world.CellOf(update)))
        {
            LocalUpdate[] arrived = [.. group.OrderBy(update => episode.Arrivals.IndexOf(update.Device))];
            var passed = learning.Judge(check, group.Key, model, arrived, episode.Number);
            rejectedSenders.UnionWith(arrived.Where((_, i) => !passed[i]).Select(update => update.Device));
        }

        // A rejected mean of a cell counts against all devices behind it. The list of devices is sorted.
        var devices = LocalUpdate.GetContributors(updates.Where(update => rejectedSenders.Contains(update.Device)));
        episode.Work = episode.Work with { Refused = devices };
        episode.Counts = episode.Counts with
        {
            Rejected = devices.Length,
            RejectedMalicious = episode.Work.Updates.Count(
                update => devices.BinarySearch(update.Device) >= 0 && world.IsMalicious[update.Device]),
        };
        LocalUpdate[] accepted = [.. updates.Where(update => !rejectedSenders.Contains(update.Device))];
        return learning.Aggregate(model, accepted).ExpandMeans(accepted);
    }
}
