namespace TwoLayerChainSim.Model.Incentives.Shapley;

/// <summary>The method that computed a set of Shapley values.</summary>
public enum ShapleyMethod
{
    /// <summary>A formula, see <see cref="ShapleyClosedForm"/>.</summary>
    ClosedForm,

    /// <summary>All sets, see <see cref="ShapleyEnumeration"/>.</summary>
    Enumeration,

    /// <summary>Counts of sets by size and sum, see <see cref="ShapleyBySubsetSums"/>.</summary>
    SubsetSums,

    /// <summary>Random orders, see <see cref="ShapleySampling"/>.</summary>
    Sampling,
}

/// <summary>The Shapley values of clients and their resulting shares of the training budget.</summary>
/// <remarks>
/// A <see cref="ContributionGame"/> values a set of clients by how close its training work comes to a target. A
/// client's Shapley value is its mean marginal contribution to that value.
/// </remarks>
/// <param name="Values">The value of each client; negative if it tends to move sets away from the target.</param>
/// <param name="StandardErrors">Standard errors of the values; 0 when they are exact.</param>
public sealed record ShapleyValues(
    IReadOnlyList<double> Values, IReadOnlyList<double> StandardErrors, ShapleyMethod Method)
{
    /// <summary>
    /// Computes the values with the first applicable method: closed form, enumeration, subset sums, sampling.
    /// </summary>
    /// <param name="orders">Number of random orders if it comes to sampling, at least 2.</param>
    public static ShapleyValues Of(ContributionGame game, int orders, RandomStream stream)
    {
        if (ShapleyClosedForm.Of(game) is { } formula)
        {
            return FromExactValues(game, formula, ShapleyMethod.ClosedForm);
        }

        if (game.Works.Count <= ShapleyEnumeration.MostPlayers)
        {
            return FromExactValues(
                game, ShapleyEnumeration.Of(game.Works.Count, game.Value), ShapleyMethod.Enumeration);
        }

        if (ShapleyBySubsetSums.Suits(game))
        {
            return FromExactValues(game, ShapleyBySubsetSums.Of(game), ShapleyMethod.SubsetSums);
        }

        var (values, errors) = ShapleySampling.Of(game, orders, stream);
        return new ShapleyValues(values, errors, ShapleyMethod.Sampling);
    }

    /// <summary>
    /// Each client's share of the training budget, proportional to its value with negative values counted as 0; equal
    /// shares if no value is positive.
    /// </summary>
    /// <remarks>
    /// Deviation: Eq. (6) of Wang et al. 2022 (arXiv:2202.10938) divides the raw value by the value of all clients
    /// together, which gives negative payments and shares that need not sum to 1.
    /// </remarks>
    public IReadOnlyList<double> Shares
    {
        get
        {
            var total = Values.Sum(value => Math.Max(value, 0));
            return [.. Values.Select(value => total > 0 ? Math.Max(value, 0) / total : 1.0 / Values.Count)];
        }
    }

    /// <summary>
    /// Wraps exact values and sets those within rounding error of 0 to 0. Otherwise one tiny positive value among zeros
    /// would receive the whole budget.
    /// </summary>
    private static ShapleyValues FromExactValues(ContributionGame game, double[] values, ShapleyMethod method)
    {
        // The rounding error scales with the largest number in the computation. The closed forms without squares only
        // add up amounts of work. All other methods handle values of sets, which are at most game.Ceiling.
        var addsOnlyWork = method == ShapleyMethod.ClosedForm && game.Reading != ContributionReading.Squared;
        var rounding = 1e-12 * (addsOnlyWork ? game.Works.Max() : game.Ceiling);
        double[] cleaned = [.. values.Select(value => Math.Abs(value) > rounding ? value : 0)];
        return new ShapleyValues(cleaned, StandardErrors: new double[values.Length], method);
    }
}
