using TwoLayerChainSim.Scenarios;
using TwoLayerChainSim.Studies.Grids;

namespace TwoLayerChainSim.Answers.Formatting;

/// <summary>The words that tell a user how to change a key, so that the change reaches the designs concerned.</summary>
internal static class KeyAdvice
{
    /// <summary>Returns the option, or names the variants that would keep their own value despite it.</summary>
    public static string Format(string key, object value, params IEnumerable<ResolvedScenario> points)
    {
        var pair = FormattableString.Invariant($"{key}={value}");
        string?[] keepers = [.. points.Select(point => point.FindVariantOf(key)).Distinct()];
        string[] names = [.. keepers.OfType<string>()];
        if (names.Length == 0)
        {
            return $"--set {pair}";
        }

        var place = $"in the {(names.Length == 1 ? "variant" : "variants")} {Phrases.JoinFirst(names)}";
        return keepers.Contains(null) ? $"--set {pair} (also {place})" : $"{pair} {place}";
    }
}
