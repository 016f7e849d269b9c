using TwoLayerChainSim.Scenarios.Words;

namespace TwoLayerChainSim.Scenarios.Resolving;

/// <summary>The closeness of spellings. <see cref="WordLookup"/> also knows what words mean.</summary>
internal static class Suggestion
{
    /// <summary>
    /// Returns the closest of <paramref name="known"/>; null if more than about a third of the word differs.
    /// </summary>
    /// <param name="known">Words that exist, in order of preference.</param>
    public static string? FindClosest(string word, IEnumerable<string> known)
    {
        // The distance takes quadratic time, so very long texts get no hint.
        if (word.Length is 0 or > 100)
        {
            return null;
        }

        var best = known
            .Select(candidate =>
                (Candidate: candidate, Distance: Distance(word.ToLowerInvariant(), candidate.ToLowerInvariant())))
            .DefaultIfEmpty((Candidate: "", Distance: int.MaxValue))
            .MinBy(pair => pair.Distance);
        return best.Distance <= Math.Max(1, word.Length / 3) ? best.Candidate : null;
    }

    /// <summary>
    /// Returns the optimal string alignment distance: the number of insertions, deletions, substitutions and swaps of
    /// adjacent characters.
    /// </summary>
    public static int Distance(string a, string b)
    {
        // cost[i, j] is the distance between the first i characters of a and the first j characters of b.
        var cost = new int[a.Length + 1, b.Length + 1];
        for (var i = 0; i <= a.Length; i++)
        {
            for (var j = 0; j <= b.Length; j++)
            {
                cost[i, j] = (i, j) switch
                {
                    (0, _) => j,
                    (_, 0) => i,
                    _ => Math.Min(
                        Math.Min(cost[i - 1, j], cost[i, j - 1]) + 1,
                        cost[i - 1, j - 1] + (a[i - 1] == b[j - 1] ? 0 : 1)),
                };

                // If the last two characters are swapped, one edit is enough for both.
                if (i > 1 && j > 1 && a[i - 1] == b[j - 2] && a[i - 2] == b[j - 1])
                {
                    cost[i, j] = Math.Min(cost[i, j], cost[i - 2, j - 2] + 1);
                }
            }
        }

        return cost[a.Length, b.Length];
    }
}
