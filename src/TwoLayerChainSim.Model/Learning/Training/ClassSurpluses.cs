using TwoLayerChainSim.Engine.Randomness;
using TwoLayerChainSim.Model.Learning.Data;

namespace TwoLayerChainSim.Model.Learning.Training;

/// <summary>The imbalances between each two classes on the devices that train one model.</summary>
/// <remarks>
/// The method is this project's own. If device k draws n(k, a) samples of class a per epoch, the surplus of a over b is
/// S(a, b) = Σ_k max(0, n(k, a) − n(k, b)). The opposite share is S(b, a) / Σ_k (n(k, a) + n(k, b)). The class
/// correction of <see cref="BalancedClasses"/> treats that share of a device's imbalance as offset by other devices.
/// </remarks>
internal sealed class ClassSurpluses
{
    /// <summary>The <see cref="Separation"/> from which a robust rule gets no class correction.</summary>
    private const double MaxRobustSeparation = 0.25;

    /// <summary>The draws of a first class beyond those of a second, summed over the devices that have more.</summary>
    private readonly double[,] _surpluses;

    /// <summary>The draws of each class on all devices.</summary>
    private readonly double[] _draws;

    /// <param name="shards">At least one shard, with its true labels.</param>
    /// <param name="areAveraged">True if the model is the mean of the devices' updates, not a robust estimate.</param>
    public ClassSurpluses(IReadOnlyList<TrainingShard> shards, double strength, bool areAveraged)
    {
        var classCount = shards[0].Data.ClassCount;
        _surpluses = new double[classCount, classCount];
        _draws = new double[classCount];
        Separation = MeasureSeparation(shards);
        Strength = areAveraged ? strength : strength * Math.Max(0, 1 - (Separation / MaxRobustSeparation));
        foreach (var shard in shards.Where(shard => shard.Count > 0))
        {
            var weights = BalancedClasses.Weigh(shard, Strength, Separation);
            var drawsPerWeight = shard.Count / weights.Sum();
            foreach (var (first, weight) in weights.Index().Where(one => one.Item > 0))
            {
                _draws[first] += drawsPerWeight * weight;
                for (var second = 0; second < classCount; second++)
                {
                    _surpluses[first, second] += drawsPerWeight * Math.Max(0, weight - weights[second]);
                }
            }
        }

        Hash = _draws.Concat([Separation, Strength]).Concat(_surpluses.Cast<double>())
            .Select(BitConverter.DoubleToUInt64Bits).Aggregate(0UL, StableHash.Combine);
    }

    public ulong Hash { get; }

    /// <summary>The share of the rarer classes' rows that outnumber the commonest class on their devices.</summary>
    public double Separation { get; }

    /// <summary>The strength of the class correction that these devices get.</summary>
    /// <remarks>
    /// The corrections of devices with different classes offset each other only in a mean. A median keeps the updates
    /// of the majority, which a correction would only make smaller and noisier.
    /// </remarks>
    public double Strength { get; }

    /// <summary>Returns the share of the draws of two classes that is a surplus of the second.</summary>
    public double GetOppositeShare(int first, int second)
    {
        var total = _draws[first] + _draws[second];
        return total == 0 ? 0 : _surpluses[second, first] / total;
    }

    private static double MeasureSeparation(IReadOnlyList<TrainingShard> shards)
    {
        var totals = shards[0].Data.CountsByClass;
        var commonest = Array.IndexOf(totals, totals.Max());
        double surplus = 0, rarer = 0;
        foreach (var shard in shards)
        {
            var counts = DataProfile.CountClasses(shard.Labels, totals.Length);
            surplus += counts.Sum(count => Math.Max(0, count - counts[commonest]));
            rarer += shard.Count - counts[commonest];
        }

        return rarer == 0 ? 0 : surplus / rarer;
    }
}
