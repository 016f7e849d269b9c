namespace TwoLayerChainSim.Model.Learning;

/// <summary>The classes of one device, which it learns as if they were equally common.</summary>
/// <remarks>
/// Weights from the whole data set would fail where few devices hold the rare class: the others would teach that it
/// never occurs. Large weights would also make the updates too noisy for the update check.
/// </remarks>
internal sealed class BalancedClasses(TrainingShard shard)
{
    private readonly Dictionary<int, int[]> _positionsByLabel = Enumerable.Range(0, shard.Count)
        .GroupBy(position => (int)shard.Labels[position])
        .ToDictionary(positions => positions.Key, positions => positions.ToArray());

    /// <summary>Fills an epoch with positions in the shard, equally many of each class, with replacement.</summary>
    public void Draw(Span<int> epoch, RandomStream stream)
    {
        int[][] classes = [.. _positionsByLabel.Values];
        for (var i = 0; i < epoch.Length; i++)
        {
            var positions = classes[i % classes.Length];
            epoch[i] = positions[stream.NextInt(positions.Length)];
        }
    }

    /// <summary>Returns a model that expects a data set's class shares, so training does not learn them.</summary>
    /// <remarks>
    /// DP-SGD balances in this way. Drawing a rare sample more often, or reading a device's own classes, would void its
    /// guarantee.
    /// </remarks>
    public static float[] ExpectShares(ReadOnlySpan<float> parameters, Range outputBiases, LabelledImages data)
    {
        var shifted = parameters.ToArray();
        for (var label = 0; label < data.ClassCount; label++)
        {
            shifted.AsSpan(outputBiases)[label] += (float)Math.Log((1.0 + data.Labels.Count((byte)label)) / data.Count);
        }

        return shifted;
    }

    /// <summary>Returns a model that expects no absent class, so that training hardly unlearns one.</summary>
    public float[] SuppressAbsent(ReadOnlySpan<float> parameters, Range outputBiases)
    {
        var shifted = parameters.ToArray();
        foreach (var label in Enumerable.Range(0, shard.Data.ClassCount).Except(_positionsByLabel.Keys))
        {
            shifted.AsSpan(outputBiases)[label] -= (float)Math.Log(shard.Count);
        }

        return shifted;
    }
}
