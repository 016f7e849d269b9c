using TwoLayerChainSim.Model.Schemes.FlChain;

namespace TwoLayerChainSim.Scenarios;

/// <summary>The variants of the built-in scenarios, which any scenario can name.</summary>
internal static class BuiltInVariants
{
    public const string HardenedText = "Hardened: each update is checked, and a median replaces the mean.";
    public const string TunedText = "Tuned designs send updates in 8 bits, and take the median of the sites.";
    public const string RobustText = "Robust designs check updates, use 8 bits and take medians.";

    public const string TwoLayerRobustId = "two-layer-robust";
    public const string TwoLayerTunedId = "two-layer-tuned";
    public const string CentralRobustId = "central-robust";
    public const string TwoLayerAveragedId = "two-layer-averaged";
    public const string FlChainCheckedId = "flchain-checked";

    private const string FlChainRobustId = "flchain-robust";
    private const string HardenedId = "two-layer-hardened";

    private static readonly Lazy<ImmutableArray<Variant>> Variants = new(() =>
    [
        .. Read("attack-suite"),
        .. Read("bad-sites").Where(variant => variant.Sets("aggregation.rule")),
        .. Parse("""
            compare.variants:
              FLchain hardened: {scheme: flchain, aggregation: {check: reference, rule: median}}
              Two-layer robust:
                scheme: two-layer
                two-layer: {cross-chain: aggregate, lmuc-committee: 3}
                compression.bits: 8
                aggregation: {cell-rule: median, rule: median}
              FLchain robust:
                scheme: flchain-edge
                compression.bits: 8
                aggregation: {check: reference, cell-rule: median, rule: median}
              Central robust:
                scheme: vanilla-plain
                compression.bits: 8
                aggregation: {at-edge: true, check: reference, cell-rule: median, rule: median}
              Two-layer averaged: {scheme: two-layer, two-layer.cross-chain: aggregate}
              FLchain checked: {scheme: flchain, aggregation.check: reference}
            """),
    ]);

    public static ImmutableArray<Variant> All => Variants.Value;

    public static ImmutableArray<string> Hardened { get; } = [HardenedId, "flchain-hardened"];

    public static ImmutableArray<string> RobustChains { get; } = [TwoLayerRobustId, FlChainRobustId];

    public static bool IsTuned(string id) => id is TwoLayerTunedId or "flchain-tuned";

    public static bool IsRobust(string id) => id == CentralRobustId || RobustChains.Contains(id);

    /// <summary>Returns the plain design from which the variants of a scheme derive.</summary>
    public static string GetPlainForm(string scheme) =>
        scheme == FlChainScheme.EdgeAveraging.Name ? FlChainScheme.Entry.Name : scheme;

    /// <summary>Says what the built-in hardened two-layer does; empty for other variants.</summary>
    public static string Describe(Variant variant) =>
        variant.Id == HardenedId && All.Any(builtIn => builtIn.Id == HardenedId && builtIn.Settings == variant.Settings)
            ? $"{variant.Name} takes a median at each site and one over the sites."
            : string.Empty;

    private static ImmutableArray<Variant> Read(string name) =>
        Parse(new ShippedScenario($"topologies/{name}.yaml").Text, name);

    private static ImmutableArray<Variant> Parse(string text, string name = "built-in") =>
        ScenarioReader.ReadText(text, name).Scenario!.Settings.Compare.Variants;
}
