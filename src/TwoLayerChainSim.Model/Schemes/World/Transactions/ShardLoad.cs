namespace TwoLayerChainSim.Model.Schemes.World.Transactions;

/// <summary>The transactions that begin in one shard, and the shards to which they are relayed.</summary>
/// <remarks>A shard sends as many relays as it receives. With them, its entries have the share of its weight.</remarks>
internal sealed class ShardLoad
{
    /// <summary>Enough to meet the weights within 0.1 % where that is slowest: if one shard has every relay.</summary>
    private const int BalancingSteps = 1000;

    private readonly double _crossShare;

    /// <summary>The relative frequency with which each other shard is the target, in order.</summary>
    private readonly double[] _targetOdds;
    private readonly double _totalOdds;

    public ShardLoad(TransactionOptions options, int shard, int shards)
    {
        var crossShare = options.GetCrossShare(shards);
        (Rate, _crossShare) = (options.GetRatePerChain(shards), crossShare);
        double[] odds = [.. Enumerable.Repeat(1.0, shards)];
        if (options.IsUneven(shards))
        {
            double[] weights = [.. Enumerable.Range(0, shards).Select(other => options.GetWeight(other, shards))];

            // Only transactions that spread evenly are relayed beside hot ones.
            var relayWeights = options.HotShare > 0 ? odds : crossShare > 0 ? LimitToHalf(weights) : weights;
            var relays = crossShare * relayWeights[shard];
            var arrivals = Math.Max(relays, ((1 + crossShare) * weights[shard]) - relays);
            (Rate, _crossShare) = (Rate * arrivals, relays > 0 ? relays / arrivals : 0);
            odds = crossShare > 0 ? Balance(relayWeights) : odds;
        }

        _targetOdds = [.. odds.Where((_, other) => other != shard)];
        _totalOdds = _targetOdds.Sum();
    }

    /// <summary>The new transactions per second, without those that other shards relay.</summary>
    public double Rate { get; }

    /// <summary>Draws an index among the other shards; null for a transaction that stays in its shard.</summary>
    public int? DrawTarget(RandomStream draws)
    {
        if (draws.NextDouble() >= _crossShare)
        {
            return null;
        }

        var rest = draws.NextDouble() * _totalOdds;
        var target = 0;
        while (target < _targetOdds.Length - 1 && rest >= _targetOdds[target])
        {
            rest -= _targetOdds[target++];
        }

        return target;
    }

    /// <summary>Returns each shard's weight among the ends of relays. No shard can be both ends of one.</summary>
    private static double[] LimitToHalf(double[] weights)
    {
        var (half, peak) = (weights.Length / 2.0, weights.Max());
        if (peak <= half)
        {
            return weights;
        }

        return Array.ConvertAll(weights, weight => weight == peak ? half : weight * half / (weights.Length - peak));
    }

    /// <summary>Finds odds q such that relays in proportion to q(i) q(j) give each shard its weight.</summary>
    /// <remarks>The weights themselves would give a busy shard too few, because it does not relay to itself.</remarks>
    private static double[] Balance(double[] weights)
    {
        double[] odds = [.. weights];
        for (var step = 0; step < BalancingSteps; step++)
        {
            var total = odds.Sum();
            for (var shard = 0; shard < odds.Length; shard++)
            {
                odds[shard] = Math.Sqrt(odds[shard] * weights[shard] / (total - odds[shard]));
            }
        }

        return odds;
    }
}
