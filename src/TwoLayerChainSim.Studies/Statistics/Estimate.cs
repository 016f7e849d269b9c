using System.Collections.Concurrent;
using MathNet.Numerics.Distributions;
using MathNet.Numerics.RootFinding;

namespace TwoLayerChainSim.Studies.Statistics;

/// <summary>
/// A mean with its uncertainty, from n independent replications. An undefined value is null, never NaN.
/// </summary>
/// <param name="Count">The number of values, n.</param>
/// <param name="Mean">Mean; null when n = 0.</param>
/// <param name="StandardDeviation">Sample standard deviation with n-1; null when n &lt; 2.</param>
/// <param name="Low">Lower end of the confidence interval of the mean; null when n &lt; 2.</param>
/// <param name="High">Upper end of the confidence interval of the mean; null when n &lt; 2.</param>
internal readonly record struct Estimate(int Count, double? Mean, double? StandardDeviation, double? Low, double? High)
{
    /// <summary>Level of every confidence interval that is written: 95 %.</summary>
    public const double Level = 0.95;

    /// <summary>The cache of t quantiles. A table has thousands of intervals with the same replication count.</summary>
    private static readonly ConcurrentDictionary<(int Freedom, double Probability), double> Quantiles = new();

    /// <summary>Half the width of the confidence interval; null when n &lt; 2.</summary>
    public double? HalfWidth => (High - Low) / 2;

    /// <summary>
    /// Computes the mean, standard deviation and Student t interval: mean ± t(n-1, (1+level)/2) sd/√n.
    /// </summary>
    /// <remarks>Assumes independent values whose mean is near normal. Values are summed in the order given.</remarks>
    /// <param name="values">One finite value per replication; never several values of one run.</param>
    /// <param name="level">Confidence level in (0, 1).</param>
    public static Estimate OfMean(IReadOnlyList<double> values, double level = Level)
    {
        Require.That(level is > 0 and < 1, $"confidence level {level} is not in (0, 1)");
        var count = values.Count;
        if (count == 0)
        {
            return new Estimate(Count: 0, Mean: null, StandardDeviation: null, Low: null, High: null);
        }

        var sum = 0.0;
        foreach (var value in values)
        {
            Require.That(double.IsFinite(value), $"{value} is not a finite observation");
            sum += value;
        }

        var mean = sum / count;
        if (count == 1)
        {
            return new Estimate(Count: 1, mean, StandardDeviation: null, Low: null, High: null);
        }

        // Corrected two-pass algorithm (Chan, Golub and LeVeque 1983): the residual sum compensates the rounding of the
        // mean.
        double squares = 0, residual = 0;
        foreach (var value in values)
        {
            squares += (value - mean) * (value - mean);
            residual += value - mean;
        }

        mean += residual / count;
        var deviation = Math.Sqrt(Math.Max(0, squares - (residual * residual / count)) / (count - 1));
        var halfWidth = StudentQuantile(count - 1, (1 + level) / 2) * deviation / Math.Sqrt(count);
        return new Estimate(count, mean, deviation, mean - halfWidth, mean + halfWidth);
    }

    /// <summary>
    /// Clips the interval to the metric's range: a share is at most 1, and only money and payoffs can be negative.
    /// </summary>
    internal Estimate ClipToRange(Metric metric)
    {
        var canBeNegative = metric.Unit == "token" || metric.Name.StartsWith("payoff", StringComparison.Ordinal);

        // If the mean itself is negative, the lower end is kept, so that the interval still contains the mean.
        return this with
        {
            Low = Low < 0 && Mean >= 0 && !canBeNegative ? 0 : Low,
            High = High > 1 && metric.IsShare ? 1 : High,
        };
    }

    /// <summary>Returns a quantile of Student's t distribution.</summary>
    /// <param name="freedom">Degrees of freedom, at least 1.</param>
    /// <param name="probability">Probability in (0, 1).</param>
    public static double StudentQuantile(int freedom, double probability) =>
        Quantiles.GetOrAdd((freedom, probability), key => Quantile(key.Freedom, key.Probability));

    /// <summary>Computes a t quantile, even far out in the tail.</summary>
    /// <remarks>
    /// Math.NET's inverse distribution function finds only quantiles between -800 and 800. Larger ones occur with two
    /// or three replications when a Bonferroni correction raises the confidence level.
    /// </remarks>
    private static double Quantile(int freedom, double probability)
    {
        const double libraryLimit = 800;
        var tail = Math.Min(probability, 1 - probability);

        var isWithinLibraryLimit = StudentT.CDF(location: 0, scale: 1, freedom, -libraryLimit) < tail;
        if (isWithinLibraryLimit)
        {
            return StudentT.InvCDF(location: 0, scale: 1, freedom, probability);
        }

        // Solve CDF(-x) = tail for x. The tail follows a power law, so the equation is nearly linear on a log-log
        // scale. The upper bound, about 3e38, is far beyond any quantile needed and keeps x squared from overflowing.
        var logQuantile = Brent.FindRoot(
            logDistance => Math.Log(StudentT.CDF(location: 0, scale: 1, freedom, -Math.Exp(logDistance)) / tail),
            lowerBound: Math.Log(libraryLimit) - 1,
            upperBound: Math.Log(double.MaxValue) / 8,
            accuracy: 1e-14,
            maxIterations: 1000);
        return Math.CopySign(Math.Exp(logQuantile), probability - 0.5);
    }
}
