using TwoLayerChainSim.Model.Schemes.Vanilla;
using TwoLayerChainSim.Scenarios.Keys;
using TwoLayerChainSim.Scenarios.Settings;

namespace TwoLayerChainSim.Studies.Results;

/// <summary>A robust blockchain, a central server, and the settings in which they differ.</summary>
/// <param name="HasOtherCheck">True if the two apply different update checks.</param>
/// <param name="OtherKeys">The further keys whose values differ, or that act in only one of the two.</param>
internal sealed record ServerPairing(string Chain, string Server, bool HasOtherCheck, string[] OtherKeys)
{
    private static readonly string[] ProtectiveSections = ["aggregation", "compression", "privacy"];

    /// <summary>The keys that may differ. Schemes choose their update check by different keys.</summary>
    /// <remarks>A blockchain has no server to place.</remarks>
    private static readonly string[] ExemptKeys =
        [DesignNames.Key, ScenarioSettings.ReplicationsKey, "aggregation.check", "backbone.server-site"];

    public bool IsEqual => !HasOtherCheck && OtherKeys.Length == 0;

    /// <summary>Pairs each robust blockchain with each central server.</summary>
    public static IEnumerable<ServerPairing> List(PointResult point) =>
        from chain in point.Designs
        where BuiltInVariants.RobustChains.Contains(DesignNames.Identify(chain.Scenario))
        from server in point.Designs
        where server.Scenario.Settings.Scheme == VanillaFl.Plain.Name
        select new ServerPairing(
            point.GetId(chain), point.GetId(server), chain.Scenario.Settings.Check != server.Scenario.Settings.Check,
            [.. ListOtherKeys(chain.Scenario, server.Scenario)]);

    /// <summary>Returns the closest pairing of the first blockchain without an equal server; null for none.</summary>
    public static ServerPairing? FindUnequal(PointResult point) => List(point)
        .GroupBy(pair => pair.Chain)
        .FirstOrDefault(pairs => !pairs.Any(pair => pair.IsEqual))
        ?.MinBy(pair => pair.OtherKeys.Length);

    private static IEnumerable<string> ListOtherKeys(ResolvedScenario chain, ResolvedScenario server) =>
        from key in ScenarioKeys.All
        where MustAgree(key, chain, server)
        where GetEffectiveValue(chain, key.Path) != GetEffectiveValue(server, key.Path)
        select key.Path;

    private static bool MustAgree(ScenarioKey key, ResolvedScenario chain, ResolvedScenario server)
    {
        if (ExemptKeys.Contains(key.Path))
        {
            return false;
        }

        // A blockchain has its own form of a protection whose key it does not read, such as edge averaging.
        if (ProtectiveSections.Contains(key.Section))
        {
            return SchemeCatalog.Find(chain.Settings.Scheme).Reads(key.Path);
        }

        // A key that acts only in the blockchain, such as its protocol, is part of its price.
        return server.Uses(key.Path);
    }

    private static string GetEffectiveValue(ResolvedScenario scenario, string key) =>
        (scenario.Uses(key) ? scenario : ResolvedScenario.Default)[key].Value.Yaml;
}
