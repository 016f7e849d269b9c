namespace TwoLayerChainSim.Model.Learning;

/// <summary>The former name of <see cref="IDataPartitioner"/>.</summary>
[Obsolete("Use IDataPartitioner.")]
public interface IPartitionLaw : IDataPartitioner
{
    // Implementations compiled against the former interface define this method; the one below forwards to it.
    new ImmutableArray<ImmutableArray<int>> Assign(
        ReadOnlySpan<int> pool, int total, int devices, LabelledImages data, RandomStream stream);

    ImmutableArray<ImmutableArray<int>> IDataPartitioner.Assign(
        ReadOnlySpan<int> pool, int total, int devices, LabelledImages data, RandomStream stream) =>
        Assign(pool, total, devices, data, stream);
}

/// <summary>An adapter that presents any partitioner as the former interface.</summary>
[Obsolete("Use IDataPartitioner.")]
internal sealed class FormerPartitioner(IDataPartitioner partitioner) : IPartitionLaw
{
    public ImmutableArray<ImmutableArray<int>> Assign(
        ReadOnlySpan<int> pool, int total, int devices, LabelledImages data, RandomStream stream) =>
        partitioner.Assign(pool, total, devices, data, stream);
}

// Users' programs written for the first release assign the built-in partitions to variables of type IPartitionLaw, so
// the partitions still implement it.
#pragma warning disable CS0618 // Use of an obsolete type.
public sealed partial record DirichletPartition : IPartitionLaw;

public sealed partial record IidPartition : IPartitionLaw;

public sealed partial record LabelShardPartition : IPartitionLaw;

public sealed partial record QuantitySkewPartition : IPartitionLaw;
