namespace TwoLayerChainSim.Model.Learning.Partitions;

/// <summary>
/// The partition in which each device holds the samples of one owner, such as a writer in LEAF's FEMNIST (Caldas et al.
/// 2018). The data determine the number of samples on each device.
/// </summary>
/// <param name="owners">The number of each training sample's owner; empty if the data name no owners.</param>
internal sealed class NaturalPartition(ImmutableArray<int> owners) : IDataPartitioner
{
    /// <summary>
    /// Draws an owner for each device, and reorders the samples: first one sample of each drawn owner, then their other
    /// samples, and last the samples of all other owners.
    /// </summary>
    /// <remarks>
    /// The caller takes the validation sets from the end of the returned array. They therefore contain samples of drawn
    /// owners only if the other owners have too few, and each device keeps at least one sample.
    /// </remarks>
    /// <param name="samples">The indices of all training samples, in random order.</param>
    /// <exception cref="NotEnoughSamplesException">There are fewer owners than devices.</exception>
    public int[] DrawOwnersAndReorder(int[] samples, int devices, RandomStream stream)
    {
        if (owners.IsEmpty)
        {
            throw new NotEnoughSamplesException(
                "learning.partition is natural, but the data name no owners; use learning.data: program with "
                + "serve(..., owners=...), or another partition");
        }

        int[] candidates = [.. owners.Distinct().Order()];
        if (candidates.Length < devices)
        {
            throw new NotEnoughSamplesException(
                $"the data have {candidates.Length} owners for {devices} devices; "
                + "lower network.devices-per-mec or network.mec-nodes");
        }

        stream.Shuffle<int>(candidates);
        var drawn = candidates.Take(devices).ToHashSet();
        int[] ofDrawnOwners = [.. samples.Where(sample => drawn.Contains(owners[sample]))];
        int[] onePerOwner = [.. ofDrawnOwners.DistinctBy(sample => owners[sample])];
        return [.. onePerOwner, .. ofDrawnOwners.Except(onePerOwner), .. samples.Except(ofDrawnOwners)];
    }

    /// <summary>Gives each device all samples of one drawn owner, in ascending order of the owners.</summary>
    /// <remarks>
    /// The pool holds the indices of the samples outside the validation sets, in the order that
    /// <see cref="DrawOwnersAndReorder"/> gave them. The requested number of samples, <c>total</c>, is ignored.
    /// </remarks>
    public ImmutableArray<ImmutableArray<int>> Assign(
        ReadOnlySpan<int> pool, int total, int devices, LabelledImages data, RandomStream stream)
    {
        var samplesByOwner = pool.ToArray().ToLookup(sample => owners[sample]);

        // The pool begins with one sample of each drawn owner.
        var drawnOwners = pool[..devices].ToArray().Select(sample => owners[sample]).Order();
        return [.. drawnOwners.Select(owner => samplesByOwner[owner].ToImmutableArray())];
    }
}
