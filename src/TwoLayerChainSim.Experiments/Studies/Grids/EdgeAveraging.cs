using TwoLayerChainSim.Experiments.Scenario;
using TwoLayerChainSim.Model.Schemes;
using TwoLayerChainSim.Model.Schemes.TwoLayer;

namespace TwoLayerChainSim.Experiments.Studies;

/// <summary>The averaging of updates at each site, which two-layer has by default but not in its paper.</summary>
internal static class EdgeAveraging
{
    /// <summary>Returns whether two-layer sends means where the paper sends updates, and nobody chose that.</summary>
    public static bool IsOurDefault(ResolvedScenario design)
    {
        const string Key = TwoLayerOptions.CrossChainKey;
        var (world, options) = (design.Settings.World, design.Settings.Schemes.TwoLayer);
        var scheme = SchemeCatalog.Find(design.Settings.Scheme);
        return scheme.Keys is { IsDefault: false } && scheme.Reads(Key) && !design.IsChosen(Key)
            && options.SendsMeans(world) && !(options with { CrossChain = CrossChain.Published }).SendsMeans(world);
    }
}
