using System.Text.RegularExpressions;

namespace TwoLayerChainSim.Experiments.Scenario;

/// <summary>A named set of changes to a scenario: one curve of a comparison.</summary>
/// <param name="Id">The identifier in tables and file names.</param>
/// <param name="Name">The label in figures and reports.</param>
/// <param name="Changes">The keys that the variant sets.</param>
internal sealed partial record Variant(string Id, string Name, ImmutableArray<ResolvedValue> Changes)
{
    /// <summary>The key that lists the compared variants.</summary>
    public const string Key = "compare.variants";

    /// <summary>
    /// The maximum number of variants. Figures have only this many combinations of colour and marker to tell curves
    /// apart.
    /// </summary>
    public const int MaxCount = 25;

    public const int MaxNameLength = 48;

    /// <summary>The changes as a YAML mapping.</summary>
    public string Settings =>
        $"{{{string.Join(", ", Changes.Select(change => $"{change.Key.Path}: {change.Value.Yaml}"))}}}";

    public bool Sets(string key) => Changes.Any(change => change.Key.Path == key);

    /// <summary>
    /// Returns a unique id for a name, in lower case with hyphens. An id that pandas or R would read as a number,
    /// boolean or missing value gets the prefix <c>variant-</c>.
    /// </summary>
    public static string CreateId(string name, IReadOnlyCollection<Variant> earlier)
    {
        var stem = NonAlphanumeric().Replace(name.ToLowerInvariant(), "-").Trim('-');

        // An empty stem also reads as a missing value. It becomes "variant", without the hyphen.
        stem = NonTextValue().IsMatch(stem) ? $"variant-{stem}".TrimEnd('-') : stem;

        var id = stem;
        for (var number = 2; earlier.Any(other => other.Id == id); number++)
        {
            id = $"{stem}-{number}";
        }

        return id;
    }

    [GeneratedRegex("[^a-z0-9]+")]
    private static partial Regex NonAlphanumeric();

    [GeneratedRegex("^([0-9e-]*|na|nan|null|none|true|false|inf|infinity)$")]
    private static partial Regex NonTextValue();
}
