using TwoLayerChainSim.Engine.Randomness;
using TwoLayerChainSim.Scenarios.Keys;

namespace TwoLayerChainSim.Studies.Measurements;

/// <summary>A key that a study varies and its value in one run, such as <c>episodes = 10</c>.</summary>
/// <param name="Key">The name of the key; it must satisfy <see cref="NameRule.IsName"/>.</param>
/// <param name="Value">The value without its unit; it must satisfy <see cref="NameRule.IsValue"/>.</param>
internal readonly record struct SweptValue(string Key, string Value)
{
    public override string ToString() => $"{Key} = {Value}";

    /// <summary>Returns a swept value with a renamed key or choice replaced by its current name.</summary>
    public static SweptValue WithCurrentNames(SweptValue old)
    {
        var key = ScenarioKeys.GetCurrentName(old.Key);

        var isUnknownKey = key == old.Key && !ScenarioKeys.IsKey(key);
        return isUnknownKey ? old : new SweptValue(key, ScenarioKeys.GetCurrentValue(key, old.Value));
    }
}

/// <summary>The identity of a run: one scheme at one point of the sweep in one replication.</summary>
internal sealed record RunKey
{
    /// <summary>The number of hexadecimal digits of the hash with which a <see cref="RunId"/> ends.</summary>
    private const int HashDigits = 16;

    private readonly ulong _hash;

    /// <param name="scheme">Name of the scheme as it appears in files, e.g. <c>two-layer-capped</c>.</param>
    /// <param name="swept">
    /// Swept keys with their values, in the order of the scenario; none when nothing is swept.
    /// </param>
    /// <param name="replication">Index of the replication, from 0.</param>
    public RunKey(string scenario, string scheme, IReadOnlyList<SweptValue> swept, int replication, ulong seed)
    {
        NameRule.RequireName(scenario, "scenario");
        NameRule.RequireName(scheme, "scheme");
        Require.That(replication >= 0, $"replication {replication} is negative");
        foreach (var (key, value) in swept)
        {
            NameRule.RequireName(key, "swept key");
            Require.That(NameRule.IsValue(value), $"value '{value}' of swept key {key} is neither a name nor a number");
        }

        Scenario = scenario;
        Scheme = scheme;
        Swept = [.. swept];
        Replication = replication;
        Seed = seed;

        // The id starts as a 64-bit hash of the arguments, in 16 hexadecimal digits. The init accessor of Configuration
        // later puts a prefix before it.
        var hash = StableHash.Combine(StableHash.Of(scenario), StableHash.Of(scheme));
        foreach (var (key, value) in swept)
        {
            hash = StableHash.Combine(StableHash.Combine(hash, StableHash.Of(key)), StableHash.Of(value));
        }

        _hash = StableHash.Combine(StableHash.Combine(hash, (ulong)replication), seed);
        RunId = _hash.ToString("x16", CultureInfo.InvariantCulture);
    }

    /// <summary>
    /// The <see cref="Configuration"/> followed by a hexadecimal hash of the other members. A run has the same id on
    /// every machine, and runs of different configurations never share one.
    /// </summary>
    public string RunId { get; private init; }

    /// <summary>
    /// The first digits of the hash of the scenario's settings; empty by default. Setting it replaces the prefix of
    /// <see cref="RunId"/>.
    /// </summary>
    public string Configuration
    {
        get;
        init
        {
            field = value;
            RunId = value + RunId[^HashDigits..];
        }
    }
    = string.Empty;

    public string Scenario { get; }

    public string Scheme { get; }

    public IReadOnlyList<SweptValue> Swept { get; }

    public int Replication { get; }

    public ulong Seed { get; }

    /// <summary>A text that is equal for all replications of one scheme at one point.</summary>
    public string Point => $"{Scheme}: {string.Join(", ", Swept)}";

    /// <summary>Returns the key of another replication of this run.</summary>
    public RunKey WithReplication(int replication) =>
        new(Scenario, Scheme, Swept, replication, Seed) { Configuration = Configuration };

    /// <summary>Returns the value of a swept key, or an empty text if this run does not sweep it.</summary>
    public string GetSweptValue(string key) => Swept.FirstOrDefault(swept => swept.Key == key).Value ?? string.Empty;

    /// <summary>Returns the configuration prefix of a run id; empty if there is none.</summary>
    public static string GetConfiguration(string runId) => runId[..Math.Max(0, runId.Length - HashDigits)];

    /// <summary>
    /// Compares all members except the <see cref="Configuration"/>, which is the same for all runs of a study but
    /// changes between releases.
    /// </summary>
    public bool Equals(RunKey? other) => other is not null && _hash == other._hash;

    public override int GetHashCode() => _hash.GetHashCode();
}
