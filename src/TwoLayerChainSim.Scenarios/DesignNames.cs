using TwoLayerChainSim.Model.Schemes.BlockFl;
using TwoLayerChainSim.Model.Schemes.TwoLayer;
using TwoLayerChainSim.Model.Schemes.Vanilla;
using TwoLayerChainSim.Scenarios.Keys;
using TwoLayerChainSim.Scenarios.Options;

namespace TwoLayerChainSim.Scenarios;

/// <summary>The names that stand wherever a scheme's name can: short names and the built-in variants.</summary>
internal static class DesignNames
{
    public const string Key = "scheme";

    /// <summary>The prefix of a design's id in the rows of the search for its limits.</summary>
    public const string LimitPrefix = "limit-";

    private static readonly Dictionary<string, string> ShortNames = new()
    {
        ["blockfl"] = BlockFlPow.Entry.Name,
        ["central"] = VanillaFl.Plain.Name,
    };

    /// <summary>The keys that tell the built-in variants from their schemes.</summary>
    private static readonly string[] NamingKeys =
        ["aggregation.rule", "aggregation.check", TwoLayerOptions.CrossChainKey];

    /// <summary>Returns whether the choices of a key are the schemes.</summary>
    public static bool AreChoicesOf(ScenarioKey key) => key.IsChoice(BlockFlPow.Entry.Name);

    public static IEnumerable<string> ListOthers() => ShortNames.Keys.Concat(BuiltInVariants.All.Select(one => one.Id));

    /// <summary>Returns the id of a scheme or a built-in variant; null for an unknown name.</summary>
    public static string? FindId(string name) => FindScheme(name) ?? FindVariant(name)?.Id;

    /// <remarks>Schemes are excluded first, because the built-in variants are read from files that name them.</remarks>
    public static Variant? FindVariant(string name) => FindScheme(name) is null
        ? BuiltInVariants.All.FirstOrDefault(variant => variant.Id == Variant.CreateId(name, earlier: []))
        : null;

    public static string RemoveLimitPrefix(string id) =>
        id.StartsWith(LimitPrefix, StringComparison.Ordinal) ? id[LimitPrefix.Length..] : id;

    /// <summary>Returns the scheme of a built-in variant, and any other id as it is.</summary>
    public static string GetScheme(string id) =>
        FindVariant(id)?.Changes.First(change => change.Key.Path == Key).Value.Text ?? id;

    /// <summary>Returns the id of the built-in variant that a scenario amounts to, or else its scheme.</summary>
    public static string Identify(ResolvedScenario scenario)
    {
        string[] changed = [.. NamingKeys.Where(key => !scenario.HasDefault(key))];
        if (changed.Length == 0)
        {
            return scenario.Settings.Scheme;
        }

        // With other voters, the robust two-layer design would otherwise match the hardened one.
        return BuiltInVariants.All.Where(variant => changed.Any(variant.Sets))
            .Where(variant => variant.Changes.All(change =>
                scenario[change.Key.Path].Value.Yaml == change.Value.Yaml
                || (change.Key.Path == Flag.Voters.Key && variant.Id == BuiltInVariants.TwoLayerRobustId)))
            .MaxBy(variant => variant.Changes.Length)?.Id
            ?? scenario.Settings.Scheme;
    }

    private static string? FindScheme(string name) =>
        new[] { name, name.ToLowerInvariant() }.FirstOrDefault(ScenarioKeys.Get(Key).IsChoice)
        ?? ShortNames.GetValueOrDefault(name.ToLowerInvariant());
}
