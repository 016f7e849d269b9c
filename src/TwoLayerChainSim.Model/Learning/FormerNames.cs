namespace TwoLayerChainSim.Model.Learning;

/// <summary>The former name of <see cref="IDataPartitioner"/>.</summary>
[Obsolete("Use IDataPartitioner.")]
public interface IPartitionLaw : IDataPartitioner
{
    new ImmutableArray<ImmutableArray<int>> Assign(
        ReadOnlySpan<int> pool, int total, int devices, LabelledImages data, RandomStream stream);

    ImmutableArray<ImmutableArray<int>> IDataPartitioner.Assign(
        ReadOnlySpan<int> pool, int total, int devices, LabelledImages data, RandomStream stream) =>
        Assign(pool, total, devices, data, stream);
}

[Obsolete("Use IDataPartitioner.")]
internal sealed class FormerPartitioner(IDataPartitioner partitioner) : IPartitionLaw
{
    public ImmutableArray<ImmutableArray<int>> Assign(
        ReadOnlySpan<int> pool, int total, int devices, LabelledImages data, RandomStream stream) =>
        partitioner.Assign(pool, total, devices, data, stream);
}

#pragma warning disable CS0618 // Programs of the first release hold these by the former interface.
public sealed partial record DirichletPartition : IPartitionLaw;

public sealed partial record IidPartition : IPartitionLaw;

public sealed partial record LabelShardPartition : IPartitionLaw;

public sealed partial record QuantitySkewPartition : IPartitionLaw;
