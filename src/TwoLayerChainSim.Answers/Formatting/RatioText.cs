namespace TwoLayerChainSim.Answers.Formatting;

/// <summary>One number that compares two values, for a headline above their table.</summary>
internal static class RatioText
{
    /// <summary>The ratio from which a factor reads better than a percentage.</summary>
    public const double MinFactor = 1.5;

    /// <summary>Returns "1.8 times" or "12 times".</summary>
    public static string FormatFactor(double ratio) => $"{EstimateText.Significant(ratio, digits: 2)} times";

    /// <summary>Returns a share in whole percent, such as "12 %" or "under 1 %".</summary>
    public static string FormatShare(double share) => share < 0.005 ? "under 1 %" : EstimateText.Percent(share);

    /// <summary>Returns a difference of two shares, such as "12 points".</summary>
    public static string FormatPoints(double difference) =>
        difference < 0.005 ? "under 1 point" : Phrases.AddNoun($"{100 * difference:0}", "point");

    /// <summary>Returns "12 % more" or "3.1 times as much", with the given words.</summary>
    /// <param name="words">The words after a factor, after a rise and after a fall.</param>
    public static string Compare(double ratio, (string AsMuch, string More, string Less) words)
    {
        if (ratio >= MinFactor)
        {
            return $"{FormatFactor(ratio)} {words.AsMuch}";
        }

        return $"{FormatShare(Math.Abs(ratio - 1))} {(ratio >= 1 ? words.More : words.Less)}";
    }
}
