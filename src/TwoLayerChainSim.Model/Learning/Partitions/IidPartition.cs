namespace TwoLayerChainSim.Model.Learning.Partitions;

/// <summary>
/// The identically distributed (IID) partition: each device gets a random subset of the training set. Sizes differ by
/// at most one.
/// </summary>
internal sealed record IidPartition : IDataPartitioner
{
    /// <inheritdoc/>
    /// <remarks>
    /// <paramref name="pool"/> holds sample indices in random order, so consecutive pieces of it are random subsets.
    /// </remarks>
    public ImmutableArray<ImmutableArray<int>> Assign(
        ReadOnlySpan<int> pool, int total, int devices, LabelledImages data, RandomStream stream) =>
        Shares.Cut(pool, Shares.EvenSizes(total, devices));
}
