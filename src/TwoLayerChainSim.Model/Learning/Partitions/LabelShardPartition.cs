using TwoLayerChainSim.Engine.Settings;
using TwoLayerChainSim.Model.Learning.Partitions;

#pragma warning disable CS1591 // The Choice and Setting attributes document the members.

namespace TwoLayerChainSim.Model.Learning;

/// <summary>
/// The "pathological non-IID" partition of McMahan et al. 2017, Sec. 3: the samples are sorted by label and cut into
/// equal shards, and each device gets a few random shards.
/// </summary>
public sealed record LabelShardPartition : IDataPartitioner
{
    [Setting("Shards per device in the label-shards partition", "McMahan 2017", 1, 100,
        When = "learning.partition=label-shards")]
    public int ShardsPerDevice { get; init; } = 2;

    /// <inheritdoc/>
    public ImmutableArray<ImmutableArray<int>> Assign(
        ReadOnlySpan<int> pool, int total, int devices, LabelledImages data, RandomStream stream)
    {
        var shardCount = checked(devices * ShardsPerDevice);
        if (total < shardCount)
        {
            throw new NotEnoughSamplesException(
                $"{devices} devices with {ShardsPerDevice} label shards each need {shardCount} samples, there "
                    + $"are {total}");
        }

        var sorted = pool[..total].ToArray().OrderBy(index => data.Labels[index]).ToArray(); // a stable sort

        // Cut the sorted samples into consecutive shards whose sizes differ by at most one, then deal them at random.
        var shards = Shares.Cut(sorted, Shares.EvenSizes(total, shardCount));
        var order = Enumerable.Range(0, shardCount).ToArray();
        stream.Shuffle<int>(order);
        return
        [
            .. order.Chunk(ShardsPerDevice).Select(shardsOfDevice =>
                shardsOfDevice.SelectMany(shard => shards[shard]).ToImmutableArray()),
        ];
    }
}
