using System.Text.RegularExpressions;

namespace TwoLayerChainSim.Experiments.Scenario;

/// <summary>A named set of changes to a scenario: one curve of a comparison.</summary>
/// <param name="Id">What stands for it in tables and file names.</param>
/// <param name="Name">What people read.</param>
/// <param name="Changes">The keys that it sets.</param>
internal sealed partial record Variant(string Id, string Name, ImmutableArray<ResolvedValue> Changes)
{
    /// <summary>The key that lists the compared variants.</summary>
    public const string Key = "compare.variants";

    /// <summary>As many as there are pairs of a colour and a marker.</summary>
    public const int MaxCount = 25;

    public const int MaxNameLength = 48;

    /// <summary>Its changes as YAML.</summary>
    public string Settings => $"{{{string.Join(", ", Changes.Select(change => $"{change.Key.Path}: {change.Value.Yaml}"))}}}";

    public bool Sets(string key) => Changes.Any(change => change.Key.Path == key);

    /// <summary>The name in lower case with hyphens; unique, and never what pandas or R would read as a number or as missing.</summary>
    public static string IdOf(string name, IReadOnlyCollection<Variant> earlier)
    {
        var stem = Others().Replace(name.ToLowerInvariant(), "-").Trim('-');
        stem = NoText().IsMatch(stem) ? $"variant-{stem}".TrimEnd('-') : stem;
        return Enumerable.Range(2, MaxCount).Select(number => $"{stem}-{number}").Prepend(stem)
            .First(id => earlier.All(other => other.Id != id));
    }

    [GeneratedRegex("[^a-z0-9]+")]
    private static partial Regex Others();

    [GeneratedRegex("^([0-9e-]*|na|nan|null|none|true|false|inf|infinity)$")]
    private static partial Regex NoText();
}
