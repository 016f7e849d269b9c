using System.Globalization;
using MathNet.Numerics.Statistics;
using static System.FormattableString;

namespace TwoLayerChainSim.Tests.Releases;

/// <summary>The mean of a metric over the points of a study for one design, with its standard error.</summary>
internal sealed record DesignMean(string Design, double Mean, double Error)
{
    private const double AllowedErrors = 3;

    /// <summary>The relative change that always passes, because a single run gives no estimate of its noise.</summary>
    private const double AllowedShare = 0.01;

    /// <param name="points">The value of each run, grouped by the point of the study.</param>
    public static DesignMean Estimate(string design, double[][] points)
    {
        // Each point counts once, because a search may give it more runs or fewer.
        var mean = points.Average(point => point.Average());

        // Only replications differ by chance. The spread between the points of a sweep would hide real changes.
        var varianceOfSum = points.Where(point => point.Length > 1).Sum(point => point.Variance() / point.Length);
        return new(design, mean, Math.Sqrt(varianceOfSum) / points.Length);
    }

    public static DesignMean Parse(string text)
    {
        var parts = text.Split('=', '±');
        double[] numbers = [.. parts.Skip(1).Select(part => double.Parse(part, CultureInfo.InvariantCulture))];
        return new(parts[0], numbers[0], numbers.ElementAtOrDefault(1));
    }

    public bool IsWithinNoise(double other) =>
        Math.Abs(other - Mean) <= Math.Max(AllowedErrors * Error, AllowedShare * Math.Abs(Mean));

    public override string ToString()
    {
        var mean = Invariant($"{Design}={Mean:G4}");
        var isErrorNeeded = AllowedErrors * Error > AllowedShare * Math.Abs(Mean);
        return isErrorNeeded ? Invariant($"{mean}±{Error:G2}") : mean;
    }
}
