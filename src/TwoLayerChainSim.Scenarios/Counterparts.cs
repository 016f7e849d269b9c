using TwoLayerChainSim.Model.Schemes;
using TwoLayerChainSim.Model.Schemes.TwoLayer;
using TwoLayerChainSim.Scenarios.Keys;
using TwoLayerChainSim.Scenarios.Options;
using TwoLayerChainSim.Scenarios.Settings;

namespace TwoLayerChainSim.Scenarios;

/// <summary>The keys that make the same choice in different schemes.</summary>
internal static class Counterparts
{
    private const string AtEdgeKey = "aggregation.at-edge";
    private const string ChannelKey = "flchain.consensus";
    private const string LayoutKey = "gmuc.chains";
    private const string SiteMeans = "aggregate";

    private static readonly string[] Checks = ["aggregation.check", "two-layer.quality-check"];
    private static readonly string[] Averaging = [AtEdgeKey, TwoLayerOptions.CrossChainKey];

    /// <summary>The groups in which a value carries over from one key to another.</summary>
    private static readonly string[][] Equivalent = [Flag.Consensus.Keys, Checks, Averaging];

    private static readonly string[][] Similar =
    [
        [.. Flag.Consensus.Keys, "blockfl.consensus", "two-layer.lmuc-consensus"],
        Checks,
        Averaging,
        ["blockfl.mining-rate", "blade-fl.block-time", "smart-contract.block-period", "consensus.block-period"],
        ["two-layer.lmuc-committee", "compare.capped-committee"],
        ["collection.sample", "two-layer.selected-devices", "blade-fl.clients"],
        ["consensus.view-timeout", "two-layer.lmuc-view-timeout"],
    ];

    /// <summary>Returns a scheme's key for a similar choice; null if it has none.</summary>
    public static string? FindSimilar(string key, SchemeEntry scheme) => Find(Similar, key, scheme);

    /// <summary>Writes the keys of a variant as those by which another scheme makes the same choices.</summary>
    /// <param name="settings">The settings of the variant.</param>
    public static Variant Translate(Variant variant, ScenarioSettings settings, SchemeEntry other)
    {
        var own = SchemeCatalog.Find(settings.Scheme);
        return variant with { Changes = [.. variant.Changes.Select(TranslateOne)] };

        ResolvedValue TranslateOne(ResolvedValue change)
        {
            var path = own.Reads(change.Key.Path) ? Find(Equivalent, change.Key.Path, other) : null;
            if (path is null || other.Reads(change.Key.Path) || variant.Sets(path))
            {
                return change;
            }

            var value = path switch
            {
                AtEdgeKey => Parse(path, change.Value.Text == SiteMeans ? "true" : "false"),
                TwoLayerOptions.CrossChainKey => Parse(path, change.Value.Text == "true" ? SiteMeans : "published"),
                _ => change.Value,
            };
            return ResolvedValue.State(ScenarioKeys.Get(path), value, change.Origin);
        }
    }

    /// <summary>Confines the channels of FLchain to the isolated shards that it has got from a variant.</summary>
    /// <param name="settings">The settings of that variant.</param>
    /// <remarks>A channel would otherwise span all sites, which the variant's chains do not.</remarks>
    public static Variant ConfineChannels(Variant rival, ScenarioSettings settings, SchemeEntry scheme)
    {
        var shards = rival.Changes.FirstOrDefault(change => change.Key.Path == Flag.Shards.Key);
        var isConfined = settings.World
            is { Load.Tasks: 0, Gmuc.Strategy: ShardStrategy.Isolation, Shards: > 1, HasUndividedChain: false };
        if (shards is null || !isConfined || !scheme.Reads(ChannelKey))
        {
            return rival;
        }

        var areas = ResolvedValue.State(ScenarioKeys.Get(LayoutKey), Parse(LayoutKey, "area"), shards.Origin);
        return rival with { Changes = [.. rival.Changes.Where(change => change.Key.Path != LayoutKey), areas] };
    }

    private static ScenarioValue Parse(string key, string text) =>
        ResolvedScenario.Default.With(new ScenarioOverride(key, text)).Scenario![key].Value;

    private static string? Find(string[][] groups, string key, SchemeEntry scheme) =>
        groups.FirstOrDefault(keys => keys.Contains(key))?.FirstOrDefault(scheme.Reads);
}
