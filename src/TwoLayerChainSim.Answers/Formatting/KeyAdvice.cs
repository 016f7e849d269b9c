using TwoLayerChainSim.Scenarios;
using TwoLayerChainSim.Scenarios.Options;
using TwoLayerChainSim.Studies.Grids;
using static System.FormattableString;

namespace TwoLayerChainSim.Answers.Formatting;

/// <summary>The words that tell a user how to change a key, so that the change reaches the designs concerned.</summary>
internal static class KeyAdvice
{
    /// <summary>Returns the option, or names the variants that would keep their own value despite it.</summary>
    public static string Format(string key, object value, params IEnumerable<ResolvedScenario> points) =>
        Choose(key, Invariant($"--set {key}={value}"), Invariant($"{key}={value}"), points);

    /// <summary>Does the same for a key that has an option of its own.</summary>
    public static string Format(Flag flag, object value, params IEnumerable<ResolvedScenario> points) =>
        Choose(flag.Key, Invariant($"{flag.Option} {value}"), Invariant($"{flag.Name}={value}"), points);

    /// <summary>Does the same without a value.</summary>
    public static string Name(Flag flag, params IEnumerable<ResolvedScenario> points) =>
        Choose(flag.Key, flag.Option, flag.Name, points);

    private static string Choose(string key, string option, string entry, IEnumerable<ResolvedScenario> points)
    {
        string?[] keepers = [.. points.Select(point => point.FindVariantOf(key)).Distinct()];
        string[] names = [.. keepers.OfType<string>()];
        if (names.Length == 0)
        {
            return option;
        }

        var place = $"in the {(names.Length == 1 ? "variant" : "variants")} {Phrases.JoinFirst(names)}";
        return keepers.Contains(null) ? $"{option} (also {place})" : $"{entry} {place}";
    }
}
