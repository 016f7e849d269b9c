using MathNet.Numerics;
using TwoLayerChainSim.Model.Consensus;

namespace TwoLayerChainSim.Model.Schemes.World.Shards;

/// <summary>The risk that random attackers get a third of the stake of some chain.</summary>
/// <remarks>It counts the harmless choices of attackers by their total stake, in whole units of stake.</remarks>
internal static class StakeRisk
{
    private const int MinUnits = 1 << 9;
    private const int MaxUnits = 1 << 16;

    /// <summary>The steps that limit the units, and which take a few hundredths of a second.</summary>
    private const long Steps = 30_000_000;

    /// <param name="chains">Chains without a common node.</param>
    /// <returns>Null if the choices of attackers are too many to count.</returns>
    public static Risk? Compute(int nodes, int byzantine, SpareStake[] chains)
    {
        var choices = SpecialFunctions.Binomial(nodes, byzantine);
        if (!double.IsFinite(choices * choices))
        {
            return null;
        }

        var units = (int)Math.Clamp(Steps / nodes / Math.Max(1, byzantine), MinUnits, MaxUnits);
        var (most, least) = (ComputeRounded(Math.Ceiling), ComputeRounded(Math.Floor));
        return new Risk(most, IsUpperBound: most != least);

        double ComputeRounded(Func<double, double> round)
        {
            var others = nodes - chains.Sum(chain => chain.Shares.Length);
            var outside = Enumerable.Range(0, byzantine + 1).Select(count => SpecialFunctions.Binomial(others, count));
            var harmless = chains.Select(chain => CountHarmless(chain, byzantine, units, round))
                .Aggregate(new Polynomial(outside), (product, counts) => product * counts);
            return Math.Clamp(1 - (harmless.Coefficients.ElementAtOrDefault(byzantine) / choices), 0, 1);
        }
    }

    /// <summary>Returns the numbers of harmless choices as coefficients, by the number of attackers.</summary>
    private static Polynomial CountHarmless(SpareStake chain, int byzantine, int units, Func<double, double> round)
    {
        var most = Math.Min(byzantine, chain.Shares.Length);
        double[][] ways = [.. Enumerable.Range(0, most + 1).Select(_ => new double[units])];
        ways[0][0] = 1;
        foreach (var share in chain.Shares)
        {
            var size = (int)Math.Min(units, round(units * share / chain.Spare));
            for (var count = most; count > 0; count--)
            {
                for (var total = size; total < units; total++)
                {
                    ways[count][total] += ways[count - 1][total - size];
                }
            }
        }

        return new Polynomial(ways.Select(Enumerable.Sum));
    }
}
