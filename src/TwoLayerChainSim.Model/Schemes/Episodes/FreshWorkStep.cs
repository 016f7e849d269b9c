using System.Numerics.Tensors;
using TwoLayerChainSim.Model.Incentives;
using TwoLayerChainSim.Model.Ledger;

namespace TwoLayerChainSim.Model.Schemes.Episodes;

/// <summary>The step of an episode that applies <see cref="FreshWork"/>, if the task pays only for that.</summary>
internal static class FreshWorkStep
{
    /// <summary>Tests the accepted updates that some MEC nodes hold, and queues that work at each of them.</summary>
    public static void TestFreshnessAt(this Episode episode, IEnumerable<int> nodes, IEnumerable<LocalUpdate> updates)
    {
        var cycles = episode.Participation.Cycles(Test(episode, updates));
        foreach (var node in cycles > 0 ? nodes : [])
        {
            episode.Processing.QueueAwaited(node, cycles);
        }
    }

    /// <summary>Waits while each of some devices tests the accepted updates.</summary>
    public static Task TestFreshnessOn(this Episode episode, IEnumerable<int> devices, IEnumerable<LocalUpdate> updates)
    {
        var operations = Test(episode, updates);
        return operations > 0
            ? episode.World.ForEach(devices, async device => await episode.Judge(device, operations))
            : Task.CompletedTask;
    }

    /// <summary>Records the devices that fail, and returns the operations. Without training, all pass.</summary>
    private static double Test(Episode episode, IEnumerable<LocalUpdate> visible)
    {
        var isDue = episode.Task.PaysForFreshWork && episode.Participation.Jobs.Count > 0;
        LocalUpdate[] updates = isDue ? [.. visible.Where(update => update.MeanOf.IsDefault)] : [];
        if (updates.Length < FreshWork.MinUpdates)
        {
            return 0;
        }

        if (episode.Log.Model?.Parameters is { } model)
        {
            var trainable = episode.World.Options.Learning.Trainable;
            var lastChange = new float[model.Length];
            TensorPrimitives.Subtract(model, episode.EarlierModel?.Parameters ?? model, lastChange);
            var isFresh =
                FreshWork.Test([.. updates.Select(one => trainable.Select(one.Delta!))], trainable.Select(lastChange));
            episode.Participation.NotFresh.UnionWith(updates.Where((_, i) => !isFresh[i]).Select(one => one.Device));
        }

        return FreshWork.CountOperations(updates.Length, episode.Task.Learning.ParameterCount);
    }
}
