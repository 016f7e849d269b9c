using TwoLayerChainSim.Studies.Statistics;

namespace TwoLayerChainSim.Answers.Formatting;

/// <summary>
/// The formatting of estimates (means with confidence intervals) for display. The half width of the interval is rounded
/// to one or two significant digits, and the mean is rounded to the same decimal place.
/// </summary>
internal static class EstimateText
{
    /// <summary>
    /// Formats an estimate as <c>0.925 ± 0.004</c>, as a mean with asymmetric bounds, or as one run's value.
    /// </summary>
    public static string Format(Estimate estimate)
    {
        if (estimate.Mean is not { } mean)
        {
            return "no value";
        }

        if (estimate.HalfWidth is not { } half)
        {
            return $"{Significant(mean, digits: 4)} (one run)";
        }

        if (estimate is { StandardDeviation: null, Low: { } low, High: { } high })
        {
            // An interval without a standard deviation, such as the exact interval of a proportion, is not symmetric.
            return $"{FormatBound(mean)} [{FormatBound(low)}, {FormatBound(high)}]";

            // An interval that ends at 1 or below is taken as a proportion, which gets a fixed number of decimals.
            string FormatBound(double value) =>
                high <= 1 ? FormatFixed(value, decimals: 3) : Significant(value, digits: 3);
        }

        var decimals = IsRoundingNoise(half, mean) ? CountDecimals(mean, digits: 4) : CountUncertaintyDecimals(half);

        // A bound of exactly 0 or 1 means that the interval was clipped to the metric's range and is not symmetric.
        var isClipped = (estimate.Low == 0 || estimate.High == 1) && !IsRoundingNoise(half, mean);
        return isClipped
            ? $"{FormatFixed(mean, decimals)} [{FormatFixed(estimate.Low!.Value, decimals)}, "
                + $"{FormatFixed(estimate.High!.Value, decimals)}]"
            : $"{FormatFixed(mean, decimals)} ± {FormatFixed(half, decimals)}";
    }

    /// <summary>
    /// Formats an estimate like <see cref="Format"/>, but without the remark "(one run)": a table has its own column
    /// for the number of replications.
    /// </summary>
    public static string FormatForTable(Estimate estimate) =>
        estimate is { Mean: { } mean, HalfWidth: null } ? Significant(mean, digits: 4) : Format(estimate);

    /// <summary>Formats only the mean, with three significant digits or the fewer that its interval supports.</summary>
    public static string FormatMean(Estimate estimate)
    {
        var mean = estimate.Mean!.Value;
        var supported = estimate.HalfWidth is { } half && !IsRoundingNoise(half, mean)
            ? CountUncertaintyDecimals(half)
            : int.MaxValue;
        return FormatFixed(mean, Math.Min(supported, CountDecimals(mean, digits: 3)));
    }

    /// <summary>Formats a paired difference, such as <c>+0.12 (95 % CI +0.10 to +0.14)</c>.</summary>
    /// <param name="comparisons">
    /// The number of comparisons whose intervals hold together (simultaneously) with 95 % confidence.
    /// </param>
    public static string FormatDifference(Estimate difference, int comparisons = 1)
    {
        if (difference is not { Mean: { } mean, Low: { } low, High: { } high })
        {
            // A difference has no interval if there is at most one pair of runs. It also has none if a few pairs all
            // have the same difference, because an interval of zero width would overstate the certainty.
            if (difference.Mean is not { } value)
            {
                return "no pair";
            }

            var reason = difference.Count == 1 ? "one pair" : "the same in each pair";
            return $"{FormatSigned(value, CountDecimals(value, digits: 3))} ({reason})";
        }

        var half = (high - low) / 2;
        var decimals = IsRoundingNoise(half, mean) ? CountDecimals(mean, digits: 3) : CountUncertaintyDecimals(half);
        var family = comparisons == 1 ? string.Empty : $", simultaneous over {comparisons} comparisons";
        return $"{FormatSigned(mean, decimals)} (95 % CI {FormatSigned(low, decimals)} to "
            + $"{FormatSigned(high, decimals)}{family})";
    }

    /// <summary>Formats a quantity. Unless it is a plain number, zeros replace all but three of its digits.</summary>
    public static string WithUnit(double value, string unit, int digits = 3)
    {
        var step = Math.Pow(10, Math.Floor(Math.Log10(Math.Abs(value))) + 1 - Math.Max(3, digits));
        var rounded = step > 1 && double.IsFinite(step) ? step * Math.Round(value / step) : value;
        return unit == "1" ? Significant(value, digits)
            : unit == "s" && value >= 2 * 3600 ? $"{Significant(value / 3600, digits: 2)} h"
            : $"{Significant(rounded, digits)} {unit}";
    }

    public static string Percent(double share) => FormattableString.Invariant($"{100 * share:0} %");

    public static string Seconds(double seconds) => WithUnit(seconds, "s");

    /// <summary>Formats a number with at least the given significant digits, never in exponent form.</summary>
    public static string Significant(double value, int digits) => FormatFixed(value, CountDecimals(value, digits));

    /// <summary>Returns true if a half width is negligible, such as the clock's rounding of a timeout.</summary>
    private static bool IsRoundingNoise(double half, double mean) => half <= Math.Max(1e-12, 1e-6 * Math.Abs(mean));

    /// <summary>
    /// Returns the number of decimals for a half width, by the Particle Data Group's rounding rule: keep two
    /// significant digits if the first two are 10 to 35, and otherwise one.
    /// </summary>
    private static int CountUncertaintyDecimals(double half)
    {
        var leadingDigits = half / Math.Pow(10, Math.Floor(Math.Log10(half)) - 1);
        return CountDecimals(half, leadingDigits < 35.5 ? 2 : 1);
    }

    /// <summary>
    /// Returns the number of decimals (0 to 12) that shows a value with the given significant digits.
    /// </summary>
    private static int CountDecimals(double value, int digits) => value == 0
        ? 0
        : Math.Clamp(digits - 1 - (int)Math.Floor(Math.Log10(Math.Abs(value))), 0, 12);

    // Adding 0.0 turns a negative zero into zero. The minus sign is the typographic one.
    private static string FormatFixed(double value, int decimals) =>
        (Math.Round(value, decimals) + 0.0).ToString("F" + decimals, CultureInfo.InvariantCulture).Replace('-', '−');

    private static string FormatSigned(double value, int decimals) =>
        (value > 0 ? "+" : string.Empty) + FormatFixed(value, decimals);
}
