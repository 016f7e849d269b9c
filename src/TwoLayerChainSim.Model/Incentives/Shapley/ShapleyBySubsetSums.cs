namespace TwoLayerChainSim.Model.Incentives.Shapley;

/// <summary>
/// Exact Shapley values of a <see cref="ContributionGame"/> in which every client's work is a whole number.
/// </summary>
/// <remarks>
/// A set's value depends only on its size and its total work, so it suffices to count the subsets of the other clients
/// by size and sum. Clients with equal work have equal Shapley values, so the subsets are counted once per distinct
/// amount of work. This takes O(K N² S) steps for N clients, K distinct amounts and total work S.
/// </remarks>
internal static class ShapleyBySubsetSums
{
    /// <summary>
    /// Maximum number of players (clients). With many more, the numbers of subsets would overflow a double.
    /// </summary>
    public const int MostPlayers = 1000;

    /// <summary>
    /// Maximum number of elementary steps for which this method is chosen; they take a fraction of a second.
    /// </summary>
    private const double MaxSteps = 3e8;

    /// <summary>Returns whether all amounts of work are whole numbers and the counting is fast enough.</summary>
    public static bool Suits(ContributionGame game)
    {
        double players = game.Works.Count;
        return players <= MostPlayers
            && game.Works.All(work => work == Math.Floor(work) && work < int.MaxValue)
            && game.Works.Distinct().Count() * players * players * (game.Works.Sum() + 1) <= MaxSteps;
    }

    /// <summary>Computes the Shapley value of each client.</summary>
    /// <param name="game">A game for which <see cref="Suits"/> is true.</param>
    public static double[] Of(ContributionGame game)
    {
        var byWork = game.Works.Distinct().ToDictionary(work => work, work => ComputeClientValue(game, (int)work));
        return [.. game.Works.Select(work => byWork[work])];
    }

    /// <summary>
    /// Returns a client's Shapley value: its mean marginal contribution to the sets of each size, averaged over the
    /// sizes.
    /// </summary>
    private static double ComputeClientValue(ContributionGame game, int ownWork)
    {
        var others = game.Works.Select(work => (int)work).ToList();
        others.Remove(ownWork);
        var counts = CountSubsets(others);
        var value = 0.0;
        var subsetsOfSize = 1.0; // The binomial coefficient (others.Count choose size).
        for (var size = 0; size <= others.Count; size++)
        {
            double meanMarginal = 0;
            for (var sum = 0; sum < counts[size].Length; sum++)
            {
                if (counts[size][sum] > 0)
                {
                    // The share of the subsets that have this sum, times the value that the client adds to each.
                    meanMarginal += counts[size][sum] / subsetsOfSize
                        * (game.Value(size + 1, (double)sum + ownWork) - game.Value(size, sum));
                }
            }

            value += meanMarginal / game.Works.Count;
            subsetsOfSize = subsetsOfSize * (others.Count - size) / (size + 1);
        }

        return value;
    }

    // counts[s][x] is the number of subsets with s members and total work x.
    private static double[][] CountSubsets(List<int> works)
    {
        var total = works.Sum();
        double[][] counts = [.. Enumerable.Range(0, works.Count + 1).Select(_ => new double[total + 1])];
        counts[0][0] = 1;
        var maxSum = 0;
        // Add one client at a time. Sizes are visited downwards, so that no subset gets the same client twice.
        foreach (var (clientsBefore, work) in works.Index())
        {
            for (var size = clientsBefore; size >= 0; size--)
            {
                for (var sum = 0; sum <= maxSum; sum++)
                {
                    counts[size + 1][sum + work] += counts[size][sum];
                }
            }

            maxSum += work;
        }

        return counts;
    }
}
