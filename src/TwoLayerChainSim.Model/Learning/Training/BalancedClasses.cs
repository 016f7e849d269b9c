using TwoLayerChainSim.Model.Learning.Data;

namespace TwoLayerChainSim.Model.Learning.Training;

/// <summary>The class correction: a change of training in favour of the rare classes of a table.</summary>
/// <param name="Strength">From 0 for none to 1 for a model that treats all classes as equally common.</param>
internal readonly record struct ClassBalance(double Strength)
{
    public bool IsActive => Strength > 0;
}

/// <summary>The classes of one shard, which are learned as if they were equally common in the whole data set.</summary>
/// <remarks>
/// Rare classes are drawn more often. A shift of the output biases during training covers the remaining imbalance
/// (logit adjustment, Menon et al. 2021). Large weights in the loss would make updates too noisy for the update check.
/// </remarks>
internal sealed class BalancedClasses
{
    private readonly TrainingShard _shard;
    private readonly double _strength;
    private readonly double[] _weights;

    /// <summary>The positions in the shard of each class that it has.</summary>
    private readonly int[][] _positions;

    private BalancedClasses(TrainingShard shard, double strength)
    {
        (_shard, _strength) = (shard, strength);
        _positions = [.. Enumerable.Range(0, shard.Count).GroupBy(i => shard.Labels[i], (_, same) => same.ToArray())];
        _weights = Weigh(shard, _strength, shard.Peers?.Separation ?? 0);
    }

    /// <summary>Returns null if the shard gets no class correction.</summary>
    public static BalancedClasses? Create(TrainingShard shard, ClassBalance balance)
    {
        var strength = shard.Peers?.Strength ?? balance.Strength;
        return strength > 0 ? new BalancedClasses(shard, strength) : null;
    }

    /// <summary>Returns how often each class is drawn, relative to the others.</summary>
    /// <param name="separation">See <see cref="ClassSurpluses.Separation"/>.</param>
    public static double[] Weigh(TrainingShard shard, double strength, double separation)
    {
        var counts = DataProfile.CountClasses(shard.Labels, shard.Data.ClassCount);
        var totals = shard.Data.CountsByClass;
        double largest = counts.Max(), largestTotal = totals.Max();
        var weights = new double[counts.Length];
        foreach (var (label, count) in counts.Index().Where(one => one.Item > 0))
        {
            // Where the classes lie on separate devices, a device's few other rows may be mislabelled. They are then
            // repeated only as often as their class is rare in the whole data set.
            var share = count / largest;
            var cautiousShare = Math.Min(1, share * largestTotal / Math.Max(1, totals[label]));
            weights[label] = largest * Math.Pow(share, 1 - strength) * Math.Pow(cautiousShare, separation * strength);
        }

        return weights;
    }

    /// <summary>Returns a model that expects a data set's class shares, so training does not learn them.</summary>
    /// <remarks>
    /// DP-SGD balances in this way. Drawing a rare sample more often, or reading a device's own classes, would void its
    /// guarantee.
    /// </remarks>
    public static float[] ExpectShares(
        ReadOnlySpan<float> parameters, Range outputBiases, LabelledImages data, double strength)
    {
        var shifted = parameters.ToArray();
        foreach (var (label, count) in data.CountsByClass.Index())
        {
            shifted.AsSpan(outputBiases)[label] += (float)(strength * Math.Log((1.0 + count) / data.Count));
        }

        return shifted;
    }

    /// <summary>Fills an epoch with positions in the shard, drawn with replacement.</summary>
    /// <remarks>The classes take turns by smooth weighted round robin, so their numbers are not random.</remarks>
    public void Draw(Span<int> epoch, RandomStream stream)
    {
        var weights = Array.ConvertAll(_positions, positions => _weights[GetLabel(positions)]);
        var total = weights.Sum();
        var credits = new double[weights.Length];
        for (var i = 0; i < epoch.Length; i++)
        {
            var next = 0;
            for (var turn = 0; turn < credits.Length; turn++)
            {
                credits[turn] += weights[turn];
                next = credits[turn] > credits[next] ? turn : next;
            }

            credits[next] -= total;
            epoch[i] = _positions[next][stream.NextInt(_positions[next].Length)];
        }
    }

    /// <summary>Returns a model that expects the drawn imbalance, except where other devices offset it.</summary>
    /// <remarks>
    /// A device then hardly unlearns a class that it lacks. But if each device has one class, nothing would be left to
    /// learn from an imbalance that is fully expected.
    /// </remarks>
    public float[] ExpectImbalance(ReadOnlySpan<float> parameters, Range outputBiases)
    {
        var shifted = parameters.ToArray();
        var commonest = Array.IndexOf(_weights, _weights.Max());
        var limit = Math.Log(_shard.Count);
        foreach (var (label, weight) in _weights.Index())
        {
            var surplus = _weights[commonest] - weight;
            var offset = surplus * (_shard.Peers?.GetOppositeShare(commonest, label) ?? 0);
            var logOdds = Math.Log((weight + offset) / (_weights[commonest] - offset));
            shifted.AsSpan(outputBiases)[label] += (float)(_strength * Math.Clamp(logOdds, -limit, limit));
        }

        return shifted;
    }

    private byte GetLabel(int[] positions) => _shard.Labels[positions[0]];
}
