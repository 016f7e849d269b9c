using TwoLayerChainSim.Engine.Numerics;

namespace TwoLayerChainSim.Model.Learning.Aggregation;

/// <summary>
/// The aggregation rule FLTrust (Cao et al. 2021). It compares each update with a <em>reference</em>, an update that
/// the aggregator trains on its own clean samples. An update's trust is its cosine to the reference, or 0 if that is
/// negative. The aggregate is the trust-weighted mean of the updates, each rescaled to the norm of the reference.
/// Sample counts are ignored.
/// </summary>
/// <param name="getReference">Returns the reference; null until <see cref="WithReference"/> supplies it.</param>
internal sealed class FlTrust(Func<float[]>? getReference = null) : IAggregationRule
{
    /// <summary>The name of the rule in scenarios.</summary>
    public const string Name = "fltrust";

    /// <inheritdoc/>
    public IAggregationRule WithReference(Func<float[]> trainReference) => new FlTrust(trainReference);

    /// <inheritdoc/>
    public ImmutableArray<ModelUpdate> Combine(ImmutableArray<ModelUpdate> updates, Span<float> aggregate)
    {
        Require.That(getReference is not null, $"{Name} needs a reference update; call {nameof(WithReference)} first");
        var reference = getReference();

        // Replace each update's weight by its trust.
        ImmutableArray<ModelUpdate> trusted =
        [
            .. updates.Select(update => update with { Weight = ComputeTrust(update.Delta.Span, reference) })
                .Where(update => update.Weight > 0),
        ];
        if (trusted.IsEmpty)
        {
            aggregate.Clear();
            return trusted;
        }

        var referenceNorm = ComputeNorm(reference);
        var shares = FedAvg.NormaliseWeights(trusted);
        double[] factors =
            [.. trusted.Select((update, i) => shares[i] * referenceNorm / ComputeNorm(update.Delta.Span))];
        WeightedSum.Compute(trusted, factors, aggregate);
        return trusted;
    }

    /// <summary>Returns the cosine of two vectors if it is positive, and 0 otherwise or if it is undefined.</summary>
    internal static double ComputeTrust(ReadOnlySpan<float> update, ReadOnlySpan<float> reference)
    {
        var cosine = PortableMath.Dot(update, reference) / (ComputeNorm(update) * ComputeNorm(reference));
        return cosine > 0 ? cosine : 0; // The comparison is false for NaN.
    }

    private static double ComputeNorm(ReadOnlySpan<float> vector) => Math.Sqrt(PortableMath.Dot(vector, vector));
}
