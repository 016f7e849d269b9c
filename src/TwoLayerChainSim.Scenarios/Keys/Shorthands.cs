using TwoLayerChainSim.Scenarios.Settings;

namespace TwoLayerChainSim.Scenarios.Keys;

/// <summary>The keys that mean what an option says. Runs read the keys that follow from them.</summary>
/// <remarks>Of the total of devices, they also read what its division leaves over.</remarks>
internal static class Shorthands
{
    public const string Devices = "total-devices";
    public const string Attackers = "attackers";
    public const string Attack = "attack";
    public const string Compromised = "compromised";
    public const string Crashed = "crashed";

    public static ImmutableArray<string> Keys { get; } = [Devices, Attackers, Attack, Compromised, Crashed];

    /// <summary>The pairs of keys that say the same in two ways. Setting one removes an earlier other.</summary>
    private static readonly (string Shorthand, string Key)[] Twins =
        [(Devices, "network.devices-per-mec"), (Attackers, "attacks.malicious-fraction")];

    /// <summary>The shorthands for several keys. One such key, if set later, changes only its own part.</summary>
    private static readonly (string Shorthand, string Key)[] Parts =
        [(Compromised, "attacks.malicious-mec-nodes"), (Attack, AttackSuite.LabelKey), (Attack, AttackSuite.UpdateKey)];

    private static readonly ILookup<string, string> Replaced = Twins.Concat(Parts)
        .Concat(Twins.Select(pair => (Shorthand: pair.Key, Key: pair.Shorthand)))
        .ToLookup(pair => pair.Shorthand, pair => pair.Key);

    /// <summary>Lists the keys whose earlier values a key replaces.</summary>
    public static IEnumerable<string> ListReplaced(string key) => Replaced[key];
}
