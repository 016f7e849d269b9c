namespace TwoLayerChainSim.Model;

/// <summary>Searches for the first index that passes a test, assuming that all later indexes pass it too.</summary>
internal static class BoundarySearch
{
    /// <summary>Bisects between an index that fails and a later one that passes. Neither end is tested.</summary>
    public static int Bisect(int failing, int passing, Func<int, bool> passes)
    {
        while (passing - failing > 1)
        {
            var middle = (failing + passing) / 2;
            if (passes(middle))
            {
                passing = middle;
            }
            else
            {
                failing = middle;
            }
        }

        return passing;
    }

    /// <summary>
    /// Tests <paramref name="start"/> and then indexes at doubling distances until one passes, and bisects the last
    /// gap. This needs fewer tests than bisection alone if the result is close to the start.
    /// </summary>
    /// <returns>The first index that passes, or <paramref name="count"/> if the last index fails.</returns>
    public static int Gallop(int start, int count, Func<int, bool> passes)
    {
        var failing = start - 1;
        for (var distance = 1; failing < count - 1; distance *= 2)
        {
            var index = Math.Min(start + distance - 1, count - 1);
            if (passes(index))
            {
                return Bisect(failing, passing: index, passes);
            }

            failing = index;
        }

        return count;
    }

    /// <summary>Gallops down from an index that passes, and returns the first one that does.</summary>
    public static int GallopBack(int passing, Func<int, bool> passes) =>
        passing + 1 - Gallop(start: 1, count: passing + 1, distance => !passes(passing - distance));
}
