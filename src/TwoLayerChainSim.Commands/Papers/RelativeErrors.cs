using MathNet.Numerics.Statistics;

namespace TwoLayerChainSim.Commands.Papers;

/// <summary>The errors of simulated values, in percent of their reference values.</summary>
internal sealed class RelativeErrors(IEnumerable<(double Reference, double Simulated)> pairs)
{
    /// <summary>The errors; a positive one means that the simulated value is higher.</summary>
    public ImmutableArray<double> Signed { get; } =
        [.. pairs.Select(pair => 100 * ((pair.Simulated / pair.Reference) - 1))];

    /// <summary>The median of the absolute errors.</summary>
    public double Median => Signed.Select(Math.Abs).Median();

    /// <summary>The median of the signed errors.</summary>
    public double Bias => Signed.Median();

    /// <summary>The largest absolute error.</summary>
    public double Worst => Signed.Max(Math.Abs);

    public int CountWithin(double percent) => Signed.Count(error => Math.Abs(error) <= percent);

    /// <summary>Describes the median, the extremes and the number of errors within a tolerance.</summary>
    /// <param name="showsSigns">True for the lowest and the highest error, instead of the worst.</param>
    public string Describe(double tolerancePercent, bool showsSigns)
    {
        var extremes = showsSigns ? $"from {Signed.Min():+0;−0} to {Signed.Max():+0;−0}" : $"worst {Worst:0}";
        return $"median {Median:0} %, {extremes} %; "
            + $"{CountWithin(tolerancePercent)} of {Signed.Length} within {tolerancePercent} %";
    }
}
