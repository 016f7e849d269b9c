using System.Numerics.Tensors;
using TwoLayerChainSim.Model.Ledger;
using TwoLayerChainSim.Model.Schemes.Learning;

namespace TwoLayerChainSim.Model.Schemes.Chains;

/// <summary>A model that a shard has decided, as the other shards of its task receive it.</summary>
/// <param name="Samples">The training samples behind the model, which are its weight among the shards.</param>
/// <param name="AttachedBits">The size of the block's header and certificate, and of any opinions on devices.</param>
/// <param name="Proposed">The honest aggregate, in place of which attackers may have decided another model.</param>
internal sealed record ShardModel(
    GlobalModel Model, long Samples, long AttachedBits, AggregatedModel Proposed = default)
{
    /// <summary>Returns the mean of at least one model by samples, or the plain mean if none has any.</summary>
    public static GlobalModel Average(IReadOnlyList<ShardModel> models, ILearningTask learning)
    {
        var total = models.Sum(shard => shard.Samples);
        ShardModel[] counted = [.. models.Where(shard => shard.Samples > 0 || total == 0)];
        var first = counted[0].Model;
        if (counted.All(shard => shard.Model.Digest == first.Digest))
        {
            return first;
        }

        if (first.Parameters is null || total == 0)
        {
            return learning.Average([.. counted.Select(shard => shard.Model)]);
        }

        if (counted[0].Proposed.Start is { } start && counted.All(shard => shard.IsMeanAddedTo(start)))
        {
            return Summands.Join([.. counted.Select(shard => shard.Proposed.Summands!)]).AddMeanTo(start);
        }

        var mean = new float[first.Parameters.Length];
        foreach (var shard in counted)
        {
            TensorPrimitives.MultiplyAdd(shard.Model.Parameters, (float)shard.Samples / total, mean, mean);
        }

        return GlobalModel.Of(first.Version, mean);
    }

    private bool IsMeanAddedTo(GlobalModel start) => Proposed.Summands?.Samples == Samples
        && Proposed.Start!.Digest == start.Digest && Proposed.Model.Digest == Model.Digest;
}
