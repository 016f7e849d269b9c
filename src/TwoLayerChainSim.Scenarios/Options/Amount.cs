using TwoLayerChainSim.Engine.Numerics;

namespace TwoLayerChainSim.Scenarios.Options;

/// <summary>A number of devices or sites, or their share.</summary>
internal readonly record struct Amount(Flag Flag, string Text, decimal Value, bool IsShare)
{
    /// <summary>Parses <c>20%</c>, <c>0.2</c> or a count.</summary>
    public static Amount Parse(Flag flag, string text)
    {
        var digits = text.TrimEnd('%').TrimEnd();
        var isShare = text.EndsWith('%') || text.Contains('.', StringComparison.Ordinal);
        var isNumber =
            decimal.TryParse(digits, NumberStyles.AllowDecimalPoint, CultureInfo.InvariantCulture, out var value);
        value /= text.EndsWith('%') ? 100 : 1;
        return isNumber && (value <= 1 || !isShare)
            ? new(flag, text, value, isShare)
            : throw Question.Reject(flag, text, "a share such as 20% or 0.2, or a whole number");
    }

    public double ToShare(int total) => IsShare ? (double)Value
        : Value <= total ? (double)(Value / total)
        : throw Question.Reject(
            Flag, Text,
            $"a share such as 20% or 0.2, or up to {total} {(Flag == Flag.Attackers ? "devices" : "sites")}");

    /// <summary>Rounds a share down to a whole number, but not to none.</summary>
    public int ToCount(int total) => Value == 0 ? 0 : Math.Max(1, Rounding.Down(ToShare(total) * total));
}
