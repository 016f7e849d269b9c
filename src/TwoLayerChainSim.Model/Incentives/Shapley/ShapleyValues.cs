namespace TwoLayerChainSim.Model.Incentives.Shapley;

/// <summary>The method that computed a set of Shapley values.</summary>
internal enum ShapleyMethod
{
    /// <summary>A formula, see <see cref="ShapleyClosedForm"/>.</summary>
    ClosedForm,

    /// <summary>An enumeration of all sets of clients, see <see cref="ShapleyEnumeration"/>.</summary>
    Enumeration,

    /// <summary>
    /// Counting the sets of clients by their size and total work, see <see cref="ShapleyBySubsetSums"/>.
    /// </summary>
    SubsetSums,

    /// <summary>An estimate from random orders in which the clients join, see <see cref="ShapleySampling"/>.</summary>
    Sampling,
}

/// <summary>The Shapley values of clients and their resulting shares of the training budget.</summary>
/// <param name="Values">The value of each client; negative if it tends to move sets away from the target.</param>
/// <param name="StandardErrors">Standard errors of the values; 0 when they are exact.</param>
internal sealed record ShapleyValues(
    IReadOnlyList<double> Values, IReadOnlyList<double> StandardErrors, ShapleyMethod Method)
{
    /// <summary>
    /// Computes the values with the first applicable method: closed form, enumeration, subset sums, sampling.
    /// </summary>
    /// <param name="orders">The number of random orders of the clients that sampling draws, at least 2.</param>
    public static ShapleyValues Of(ContributionGame game, int orders, RandomStream stream)
    {
        if (ShapleyClosedForm.Of(game) is { } formula)
        {
            return FromExactValues(game, formula, ShapleyMethod.ClosedForm);
        }

        var clientCount = game.Works.Count;
        if (clientCount <= ShapleyEnumeration.MostPlayers)
        {
            return FromExactValues(game, ShapleyEnumeration.Of(clientCount, game.Value), ShapleyMethod.Enumeration);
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
    /// This deviates from Eq. (6) of Wang et al. 2022 (arXiv:2202.10938), which divides the raw value by the value of
    /// all clients together. That gives negative payments and shares that need not sum to 1.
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
        // The rounding error scales with the largest number in the computation. A closed form only adds up amounts of
        // work, unless the game values a set by its squared distance from the target. All other cases handle values of
        // sets, which are at most game.Ceiling.
        var addsOnlyWork = method == ShapleyMethod.ClosedForm && game.Reading != ContributionReading.Squared;
        var rounding = 1e-12 * (addsOnlyWork ? game.Works.Max() : game.Ceiling);
        double[] cleaned = [.. values.Select(value => Math.Abs(value) > rounding ? value : 0)];
        return new ShapleyValues(cleaned, StandardErrors: new double[values.Length], method);
    }
}
