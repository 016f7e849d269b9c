using System.Text.RegularExpressions;
using TwoLayerChainSim.Model.Schemes;
using TwoLayerChainSim.Scenarios.Options;

namespace TwoLayerChainSim.Scenarios;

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

    /// <summary>The flags that the variant sets, by name. Their keys depend on the point of the study.</summary>
    public ImmutableArray<ScenarioOverride> Flags { get; init; } = [];

    /// <summary>The name as a YAML text.</summary>
    public string QuotedName { get; init; } = Name;

    /// <summary>The name of the variant that an ablation changed into this one; otherwise null.</summary>
    public string? Parent { get; init; }

    /// <summary>True for a design of the user's: one that is not named after a scheme or a built-in variant.</summary>
    public bool IsOwn => Parent is null && FindDesign(Family) is null;

    /// <summary>The name without the suffix of <see cref="NameWithShards"/>.</summary>
    /// <remarks>config.yaml stores only the name, and its rerun must give the same answer.</remarks>
    public string Family => ShardSuffix().Replace(Name, string.Empty);

    /// <summary>The changes as a YAML mapping.</summary>
    public string Settings => FormatSettings(change => change.Value.Yaml);

    /// <summary>Each changed key, and the main key of each flag, with the place that sets it.</summary>
    public IEnumerable<(string Key, ValueOrigin Origin)> Keys => Changes
        .Select(change => (change.Key.Path, change.Origin))
        .Concat(Flags.SelectMany(flag => Flag.GetKeys(flag.Key), (flag, key) => (key, new ValueOrigin(flag.Option))));

    /// <summary>Returns variants as the value of their key, which has no text, number or items.</summary>
    public static ScenarioValue ToValue(IEnumerable<Variant> variants)
    {
        var yaml = string.Join(", ", variants.Select(variant => $"{variant.QuotedName}: {variant.Settings}"));
        return new($"{{{yaml}}}", Text: "", Number: 0, Items: []) { Variants = [.. variants] };
    }

    /// <summary>Returns the id of the scheme or built-in variant with a name or a label; otherwise null.</summary>
    public static string? FindDesign(string name) =>
        SchemeCatalog.Entries.FirstOrDefault(entry => entry.Name == name || entry.Style.Label == name)?.Name
        ?? DesignNames.FindId(name);

    public bool Sets(string key) => Keys.Any(one => one.Key == key);

    public string NameWithShards(int count) => count == 1 ? $"{Name} (1 shard)" : $"{Name} ({count} shards)";

    public string FormatSettings(Func<ResolvedValue, string> formatValue)
    {
        var changes = Changes.Select(change => $"{change.Key.Path}: {formatValue(change)}");
        var flags = Flags.Select(flag => $"{flag.Key}: {ScenarioWriter.Quote(flag.Value)}");
        return $"{{{string.Join(", ", changes.Concat(flags))}}}";
    }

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

    [GeneratedRegex(@" \([0-9]+ shards?\)$")]
    private static partial Regex ShardSuffix();

    [GeneratedRegex("[^a-z0-9]+")]
    private static partial Regex NonAlphanumeric();

    [GeneratedRegex("^([0-9e-]*|na|nan|null|none|true|false|inf|infinity)$")]
    private static partial Regex NonTextValue();
}
