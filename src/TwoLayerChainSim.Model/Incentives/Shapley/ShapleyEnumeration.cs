using System.Numerics;

namespace TwoLayerChainSim.Model.Incentives.Shapley;

/// <summary>
/// Shapley values of any game with N players, computed from the definition by enumerating all sets in O(2^N N) (Eq. (4)
/// of arXiv:2202.10938).
/// </summary>
internal static class ShapleyEnumeration
{
    /// <summary>Maximum number of players for enumeration.</summary>
    public const int MostPlayers = 20;

    /// <summary>Computes the Shapley value of each player.</summary>
    /// <param name="players">Number of players, 1 to <see cref="MostPlayers"/>.</param>
    /// <param name="value">Returns the value of a set of players, given as a bit mask.</param>
    public static double[] Of(int players, Func<uint, double> value)
    {
        Require.That(players is >= 1 and <= MostPlayers, $"{players} players cannot be enumerated");
        double[] values = [.. Enumerable.Range(0, 1 << players).Select(set => value((uint)set))];
        var weights = SizeWeights(players);
        return [.. Enumerable.Range(0, players).Select(player => ComputePlayerValue(player, values, weights))];
    }

    private static double ComputePlayerValue(int player, double[] values, double[] weights)
    {
        var bit = 1 << player;
        var sum = 0.0;
        for (var set = 0; set < values.Length; set++)
        {
            if ((set & bit) == 0)
            {
                sum += weights[BitOperations.PopCount((uint)set)] * (values[set | bit] - values[set]);
            }
        }

        return sum;
    }

    // The weight of a set of s other players is s! (N-s-1)! / N! = 1 / (N C(N-1, s)).
    private static double[] SizeWeights(int players)
    {
        var weights = new double[players];
        var combinations = 1.0;
        for (var size = 0; size < players; size++)
        {
            weights[size] = 1 / (players * combinations);
            combinations = combinations * (players - 1 - size) / (size + 1);
        }

        return weights;
    }
}
