namespace TwoLayerChainSim.Model.Incentives;

/// <summary>Bisection search for the point where a condition stops holding, to full double precision.</summary>
internal static class Bisection
{
    /// <summary>Finds the two adjacent doubles between which the condition changes from true to false.</summary>
    /// <param name="low">A number at which the condition holds.</param>
    /// <param name="high">
    /// A number above <paramref name="low"/>. It is doubled until the condition fails there, so it must be positive.
    /// </param>
    /// <param name="holds">The condition: true up to some number and false beyond it.</param>
    /// <returns>The last number at which the condition holds and the first at which it fails.</returns>
    public static (double Last, double First) Of(double low, double high, Func<double, bool> holds)
    {
        while (holds(high))
        {
            low = high;
            high *= 2;
        }

        // Halve the interval until no double lies between its ends.
        for (var middle = 0.5 * (low + high); middle > low && middle < high; middle = 0.5 * (low + high))
        {
            if (holds(middle))
            {
                low = middle;
            }
            else
            {
                high = middle;
            }
        }

        return (low, high);
    }
}
