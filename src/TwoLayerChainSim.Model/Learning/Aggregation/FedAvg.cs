namespace TwoLayerChainSim.Model.Learning.Aggregation;

/// <summary>
/// Federated averaging (McMahan et al. 2017, Algorithm 1): the mean of the updates weighted by their samples.
/// </summary>
public sealed class FedAvg : IAggregationRule
{
    private const double WeightSumTolerance = 1e-12;

    /// <inheritdoc/>
    public ImmutableArray<ModelUpdate> Combine(ImmutableArray<ModelUpdate> updates, Span<float> aggregate)
    {
        WeightedSum.Compute(updates, NormaliseWeights(updates), aggregate);
        return updates;
    }

    /// <summary>Returns each update's weight divided by the total weight.</summary>
    /// <param name="updates">At least one, each with a positive weight.</param>
    internal static double[] NormaliseWeights(ImmutableArray<ModelUpdate> updates)
    {
        var total = 0.0;
        foreach (var update in updates)
        {
            total += update.Weight;
        }

        var shares = new double[updates.Length];
        var sum = 0.0;
        for (var i = 0; i < shares.Length; i++)
        {
            shares[i] = updates[i].Weight / total;
            sum += shares[i];
        }

        Require.That(Math.Abs(sum - 1) <= WeightSumTolerance, $"the weights of an aggregation sum to {sum}, not 1");
        return shares;
    }
}
