namespace TwoLayerChainSim.Model.Incentives.Shapley;

/// <summary>
/// Closed-form Shapley values of a <see cref="ContributionGame"/>, in which a set of clients is valued by the distance
/// of its work from a target.
/// </summary>
/// <remarks>
/// A formula exists for three cases: the distance of the mean when all clients are on one side of the target, O(N); the
/// squared distance of the mean, O(N²); and the distance of the sum when the sum stays below the target, O(N). The
/// helpers return N times a client's value, for N clients.
/// </remarks>
public static class ShapleyClosedForm
{
    /// <summary>Computes the Shapley value of each client, or returns null if the game has no closed form.</summary>
    public static double[]? Of(ContributionGame game)
    {
        var total = game.Works.Sum();
        return game.Reading switch
        {
            ContributionReading.Squared =>
                MapClients(game, work => ValueForSquared(game, work, MeanOfOthers(game, work, total))),
            ContributionReading.Sum when total <= game.Works.Count * game.Target => MapClients(game, work => work),
            ContributionReading.Mean when game.Works.Max() <= game.Target =>
                MapClients(game, work => ValueBelowTarget(game, work, MeanOfOthers(game, work, total))),
            ContributionReading.Mean when game.Works.Min() >= game.Target =>
                MapClients(game, work => ValueAboveTarget(game, work, MeanOfOthers(game, work, total))),
            _ => null,
        };
    }

    private static double[] MapClients(ContributionGame game, Func<double, double> scaledValue) =>
        [.. game.Works.Select(work => scaledValue(work) / game.Works.Count)];

    // The mean work of the other clients. A single client's value does not depend on it, so 0 will do.
    private static double MeanOfOthers(ContributionGame game, double work, double total) =>
        game.Works.Count == 1 ? 0 : (total - work) / (game.Works.Count - 1);

    // Joining the empty set gains the client's work. Joining s ≥ 1 others raises their mean by (work - mean) / (s+1),
    // where the expected mean is that of all other clients. Summing 1/(s+1) over the sizes gives the harmonic number.
    private static double ValueBelowTarget(ContributionGame game, double work, double othersMean)
    {
        var harmonic = Harmonic(game.Works.Count);
        return (harmonic * work) - ((harmonic - 1) * othersMean);
    }

    // Above the target, joining the empty set gains 2 target - work, and raising a mean is a loss.
    private static double ValueAboveTarget(ContributionGame game, double work, double othersMean) =>
        (2 * game.Target) - work - ((Harmonic(game.Works.Count) - 1) * (work - othersMean));

    private static double ValueForSquared(ContributionGame game, double work, double othersMean)
    {
        var n = game.Works.Count - 1; // Number of other clients.
        var target = game.Target;
        var variance = n == 0 ? 0 : Math.Max(0, (SumOfSquares(game, othersMean) - Square(work - othersMean)) / n);

        // Sum the expected marginal contributions to sets of 0 to n other clients. Each is the expected squared
        // distance before joining minus that after, by E[(mean - target)²] = variance of the mean + squared bias.
        var sum = Square(target) - Square(work - target);
        for (var size = 1; size <= n; size++)
        {
            // Variance of the mean of a sample of s out of n without replacement.
            var varianceOfMean = n == 1 ? 0 : variance / size * (n - size) / (n - 1);
            sum += varianceOfMean + Square(othersMean - target)
                - (Square(size / (size + 1.0)) * varianceOfMean)
                - Square((((size * othersMean) + work) / (size + 1)) - target);
        }

        return sum;
    }

    private static double SumOfSquares(ContributionGame game, double centre) =>
        game.Works.Sum(work => Square(work - centre));

    private static double Harmonic(int n) => Enumerable.Range(1, n).Sum(i => 1.0 / i);

    private static double Square(double value) => value * value;
}
