using TwoLayerChainSim.Model.Schemes.FlChain;

namespace TwoLayerChainSim.Experiments.Scenario;

/// <summary>The variants of the built-in scenarios, which any scenario can name.</summary>
internal static class BuiltInVariants
{
    public const string HardenedText = "Hardened: each update is checked, and a median replaces the mean.";
    public const string TunedText = "Tuned designs send updates in 8 bits, and take the median of the sites.";
    public const string RobustText = "Robust designs check updates, use 8 bits and take medians.";

    public const string TwoLayerRobustId = "two-layer-robust";
    public const string TwoLayerTunedId = "two-layer-tuned";
    public const string CentralRobustId = "central-robust";

    private const string FlChainRobustId = "flchain-robust";
    private const string HardenedId = "two-layer-hardened";
    private const string FormerId = $"{HardenedId}-v1";

    private static readonly Lazy<ImmutableArray<Variant>> Variants = new(() =>
    [
        .. Read("attack-suite"),
        Read("attack-suite-v1").Single() with { Id = FormerId, Name = "Two-layer hardened v1" },
        .. Read("bad-sites").Where(variant => variant.Sets("aggregation.rule")),
        .. Parse("""
            compare.variants:
              FLchain hardened: {scheme: flchain, aggregation: {check: reference, rule: median}}
              Two-layer robust:
                scheme: two-layer
                two-layer.lmuc-committee: 3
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
            """),
    ]);

    public static ImmutableArray<Variant> All => Variants.Value;

    public static ImmutableArray<string> Hardened { get; } = [HardenedId, "flchain-hardened"];

    public static ImmutableArray<string> RobustChains { get; } = [TwoLayerRobustId, FlChainRobustId];

    /// <summary>The id of the robust design in the family of each tuned one.</summary>
    public static IReadOnlyDictionary<string, string> RobustFormOfTuned { get; } = new Dictionary<string, string>
    {
        [TwoLayerTunedId] = TwoLayerRobustId,
        ["flchain-tuned"] = FlChainRobustId,
    };

    public static bool IsRobust(string id) => id == CentralRobustId || RobustChains.Contains(id);

    /// <summary>Returns the plain design from which the variants of a scheme derive.</summary>
    public static string GetPlainForm(string scheme) =>
        scheme == FlChainScheme.EdgeAveraging.Name ? FlChainScheme.Entry.Name : scheme;

    /// <summary>Says which design a hardened variant is, because the name has meant two; empty for others.</summary>
    public static string Describe(Variant variant)
    {
        // The settings decide, because a stored scenario may have the former design under today's name.
        var builtIn = variant.Id is HardenedId or FormerId
            ? All.FirstOrDefault(other => other.Settings == variant.Settings)
            : null;
        return builtIn?.Id switch
        {
            HardenedId => $"{variant.Name} takes a median at each site and one over the sites; "
                + $"the design of release 0.3.0 is {FormerId}.",
            FormerId => $"{variant.Name} uses a trimmed mean, stricter reputation and probation.",
            _ => string.Empty,
        };
    }

    private static ImmutableArray<Variant> Read(string name) =>
        Parse(new ShippedScenario($"topologies/{name}.yaml").Text, name);

    private static ImmutableArray<Variant> Parse(string text, string name = "built-in") =>
        ScenarioReader.ReadText(text, name).Scenario!.Settings.Compare.Variants;
}
