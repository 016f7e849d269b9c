namespace TwoLayerChainSim.Model.Learning.Partitions;

/// <summary>The division of a training set among devices and validation sets. No sample is used twice.</summary>
/// <param name="Devices">Sample indices of each device, at least one per device.</param>
/// <param name="ValidationSets">Sample indices of each held-out validation set.</param>
internal sealed record DataPartition(
    ImmutableArray<ImmutableArray<int>> Devices, ImmutableArray<ImmutableArray<int>> ValidationSets)
{
    /// <summary>Divides a training set at random.</summary>
    /// <param name="law">The partitioner, which assigns samples to devices, for example IID or by Dirichlet.</param>
    /// <exception cref="NotEnoughSamplesException">The training set is too small.</exception>
    public static DataPartition Create(
        LabelledImages data, PartitionOptions options, IDataPartitioner law, RandomStream stream)
    {
        var natural = law as NaturalPartition;
        if (natural is not null)
        {
            options = options with { SamplesPerDevice = null }; // The data determine each device's share.
        }

        var holdsOut = natural is null || options.UsesValidationSets;
        var reserved = holdsOut ? (long)options.ValidationSets * options.ValidationSize : 0;

        // Without a given size, the devices share all remaining samples and need at least one each.
        var wanted = (long)options.Devices * (options.SamplesPerDevice ?? 1);
        if (reserved + wanted > data.Count)
        {
            throw new NotEnoughSamplesException(
                $"{options.Devices} devices with {options.SamplesPerDevice ?? 1} samples each and "
                    + $"{options.ValidationSets} validation "
                + $"sets of {options.ValidationSize} need {reserved + wanted} samples, the training set has "
                + $"{data.Count}");
        }

        var indices = new int[data.Count];
        for (var i = 0; i < indices.Length; i++)
        {
            indices[i] = i;
        }

        stream.Shuffle<int>(indices);
        if (natural is not null)
        {
            // Draw one data owner for each device. Move those owners' samples to the front, away from the validation
            // sets.
            indices = natural.DrawOwnersAndReorder(indices, options.Devices, stream);
        }

        // Take the validation sets from the end of the shuffled indices. The devices' pool then begins with the same
        // samples however many validation sets there are.
        var poolSize = indices.Length - (int)reserved;
        var validation = Enumerable.Range(0, options.ValidationSets)
            .Select(set => holdsOut
                ? indices.AsSpan(poolSize + set * options.ValidationSize, options.ValidationSize).ToImmutableArray()
                : [.. indices.TakeLast(options.ValidationSize)]); // An attacker may still train a reference on them.
        var samplesToAssign = options.SamplesPerDevice is null ? poolSize : (int)wanted;
        var devices = law.Assign(indices.AsSpan(0, poolSize), samplesToAssign, options.Devices, data, stream);

        Require.That(devices.Length == options.Devices, $"{devices.Length} shares for {options.Devices} devices");
        return new DataPartition(devices, [.. validation]);
    }
}
