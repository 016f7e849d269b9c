namespace TwoLayerChainSim.Model.Incentives.Shapley;

/// <summary>
/// Monte Carlo estimates of the Shapley values of a <see cref="ContributionGame"/>: each client's mean marginal
/// contribution over random joining orders.
/// </summary>
/// <remarks>
/// The estimates are unbiased. Their sum equals the sum of the true Shapley values. Every order is evaluated up to its
/// last client. Stopping early would bias the estimates, because a further client can also lower the value.
/// </remarks>
internal static class ShapleySampling
{
    /// <summary>Estimates each client's Shapley value and its standard error.</summary>
    /// <param name="orders">Number of random orders, at least 2.</param>
    /// <param name="stream">Random stream for the orders.</param>
    public static (double[] Values, double[] StandardErrors) Of(ContributionGame game, int orders, RandomStream stream)
    {
        Require.That(orders >= 2, $"a standard error needs at least 2 orders, not {orders}");

        var players = game.Works.Count;
        var order = Enumerable.Range(0, players).ToArray();
        var means = new double[players];
        var squares = new double[players];
        for (var count = 1; count <= orders; count++)
        {
            stream.Shuffle(order.AsSpan());
            var work = 0.0;
            var before = game.Value(size: 0, work: 0);
            for (var size = 0; size < players; size++)
            {
                var player = order[size];
                work += game.Works[player];
                var after = game.Value(size + 1, work);
                var marginal = after - before;

                // Welford's update of the mean and the sum of squared deviations.
                var deviation = marginal - means[player];
                means[player] += deviation / count;
                squares[player] += deviation * (marginal - means[player]);
                before = after;
            }
        }

        return (means, [.. squares.Select(square => Math.Sqrt(square / (orders - 1) / orders))]);
    }
}
