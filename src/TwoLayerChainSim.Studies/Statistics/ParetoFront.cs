namespace TwoLayerChainSim.Studies.Statistics;

/// <summary>The options that no other one beats in one objective while being as good in the rest.</summary>
internal static class ParetoFront
{
    /// <param name="listCosts">Returns an option's value of each objective, of which less is better.</param>
    public static IEnumerable<T> Select<T>(IEnumerable<T> options, Func<T, IEnumerable<double>> listCosts) =>
        options.Where(option => !options.Any(other => Dominates([.. listCosts(other).Zip(listCosts(option))])));

    private static bool Dominates((double Own, double Other)[] costs) =>
        costs.All(cost => cost.Own <= cost.Other) && costs.Any(cost => cost.Own < cost.Other);
}
