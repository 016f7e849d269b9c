namespace TwoLayerChainSim.Model.Incentives.Shapley;

/// <summary>
/// Closed-form Shapley values of a <see cref="ContributionGame"/>, in which a set of clients is valued by the distance
/// of its work from a target.
/// </summary>
/// <remarks>
/// A set's value is a constant minus its distance from the target, and the empty set has the work 0. A client's Shapley
/// value is its expected marginal contribution to a random set of other clients, averaged over the N possible sizes of
/// that set. N is the number of clients. The game's <c>Reading</c> says which distance counts. A formula exists for:
/// <list type="bullet">
/// <item>Squared, the squared distance of the set's mean work: always.</item>
/// <item>Sum, the distance of (the set's total work) / N: if the clients' mean work is at most the target.</item>
/// <item>Mean, the distance of the set's mean work: if all clients are on one side of the target.</item>
/// </list>
/// </remarks>
internal static class ShapleyClosedForm
{
    /// <summary>Computes the Shapley value of each client, or returns null if the game has no closed form.</summary>
    public static double[]? Of(ContributionGame game)
    {
        var total = game.Works.Sum();
        return game.Reading switch
        {
            ContributionReading.Squared =>
                AverageOverSizes(game, work => SumForSquared(game, work, MeanOfOthers(game, work, total))),
            ContributionReading.Sum when total <= game.Works.Count * game.Target =>
                // Joining any set gains work / N, so the sum over the N sizes is the client's work.
                AverageOverSizes(game, work => work),
            ContributionReading.Mean when game.Works.Max() <= game.Target =>
                AverageOverSizes(game, work => SumBelowTarget(game, work, MeanOfOthers(game, work, total))),
            ContributionReading.Mean when game.Works.Min() >= game.Target =>
                AverageOverSizes(game, work => SumAboveTarget(game, work, MeanOfOthers(game, work, total))),
            _ => null,
        };
    }

    /// <summary>Returns each client's Shapley value.</summary>
    /// <param name="sumOverSizes">
    /// Given a client's work, returns the sum of its expected marginal contributions over all set sizes.
    /// </param>
    private static double[] AverageOverSizes(ContributionGame game, Func<double, double> sumOverSizes) =>
        [.. game.Works.Select(work => sumOverSizes(work) / game.Works.Count)];

    // The mean work of the other clients. A single client's value does not depend on it, so 0 will do.
    private static double MeanOfOthers(ContributionGame game, double work, double total) =>
        game.Works.Count == 1 ? 0 : (total - work) / (game.Works.Count - 1);

    // Joining the empty set gains the client's work. Joining s ≥ 1 others raises their mean by (work - mean) / (s+1),
    // where the expected mean is that of all other clients. Summing 1/(s+1) over the sizes gives the harmonic number.
    private static double SumBelowTarget(ContributionGame game, double work, double othersMean)
    {
        var harmonic = Harmonic(game.Works.Count);
        return (harmonic * work) - ((harmonic - 1) * othersMean);
    }

    // Joining the empty set changes the distance from target to (work - target), which gains 2 × target - work. Above
    // the target, raising the mean of a non-empty set is a loss, so the harmonic term is subtracted.
    private static double SumAboveTarget(ContributionGame game, double work, double othersMean) =>
        (2 * game.Target) - work - ((Harmonic(game.Works.Count) - 1) * (work - othersMean));

    private static double SumForSquared(ContributionGame game, double work, double othersMean)
    {
        var n = game.Works.Count - 1; // Number of other clients.
        var target = game.Target;

        // The variance of the other clients' work: the squared deviations of all clients, without this client's.
        var variance = n == 0 ? 0 : Math.Max(0, (SumOfSquares(game, othersMean) - Square(work - othersMean)) / n);

        // Sum the expected marginal contributions to sets of 0 to n other clients. Each is the expected squared
        // distance before joining minus that after, by E[(mean - target)²] = variance of the mean + squared bias.
        // The sum starts with the contribution to the empty set, whose work is 0.
        var sum = Square(target) - Square(work - target);
        for (var size = 1; size <= n; size++)
        {
            // Variance of the mean of "size" clients drawn from the n others without replacement.
            var varianceBefore = n == 1 ? 0 : variance / size * (n - size) / (n - 1);
            var varianceAfter = Square(size / (size + 1.0)) * varianceBefore;
            var meanAfter = ((size * othersMean) + work) / (size + 1);
            sum += varianceBefore + Square(othersMean - target) - varianceAfter - Square(meanAfter - target);
        }

        return sum;
    }

    private static double SumOfSquares(ContributionGame game, double centre) =>
        game.Works.Sum(work => Square(work - centre));

    private static double Harmonic(int n) => Enumerable.Range(1, n).Sum(i => 1.0 / i);

    private static double Square(double value) => value * value;
}
