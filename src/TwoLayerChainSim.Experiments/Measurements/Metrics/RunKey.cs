using TwoLayerChainSim.Experiments.Scenario;

namespace TwoLayerChainSim.Experiments.Measurements;

/// <summary>One swept key of a run and its value, e.g. <c>devices-per-mec</c> = <c>10</c>.</summary>
/// <param name="Key">Name of the scenario key; see <see cref="NameRule"/>.</param>
/// <param name="Value">Its value without unit (the unit is the key's own); see <see cref="NameRule"/>.</param>
internal readonly record struct SweptValue(string Key, string Value)
{
    public override string ToString() => $"{Key} = {Value}";

    /// <summary>The same with the names that the key and its word have now.</summary>
    public static SweptValue ByNewNames(SweptValue old)
    {
        var key = ScenarioKeys.NameOf(old.Key);
        return key == old.Key && !ScenarioKeys.IsKey(key) ? old : new(key, ScenarioKeys.WordOf(key, old.Value));
    }
}

/// <summary>Which run a number belongs to: one scheme at one point of the sweep in one replication.</summary>
internal sealed record RunKey
{
    /// <summary>Digits of a <see cref="RunId"/> behind those of the configuration.</summary>
    private const int DigitsOfRun = 16;

    /// <param name="scheme">Name of the scheme as it appears in files, e.g. <c>two-layer-capped</c>.</param>
    /// <param name="swept">Swept keys with their values, in the order of the scenario; none when nothing is swept.</param>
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

        (Scenario, Scheme, Swept, Replication, Seed) = (scenario, scheme, [.. swept], replication, seed);
        var hash = swept.Aggregate(
            StableHash.Combine(StableHash.Of(scenario), StableHash.Of(scheme)),
            (sum, one) => StableHash.Combine(StableHash.Combine(sum, StableHash.Of(one.Key)), StableHash.Of(one.Value)));
        RunId = StableHash.Combine(StableHash.Combine(hash, (ulong)replication), seed)
            .ToString("x16", CultureInfo.InvariantCulture);
    }

    /// <summary>
    /// Hexadecimal digits that depend on the other members only, <see cref="Configuration"/> first: the same run has the same id
    /// everywhere, and runs of different configurations never share one.
    /// </summary>
    public string RunId { get; private init; }

    /// <summary>What stands for the resolved configuration: the first digits of its hash. Default: empty.</summary>
    public string Configuration
    {
        get;
        init => (field, RunId) = (value, value + RunId[^DigitsOfRun..]);
    }
    = string.Empty;

    public string Scenario { get; }

    public string Scheme { get; }

    public IReadOnlyList<SweptValue> Swept { get; }

    public int Replication { get; }

    public ulong Seed { get; }

    /// <summary>The same in another replication.</summary>
    public RunKey At(int replication) => new(Scenario, Scheme, Swept, replication, Seed) { Configuration = Configuration };

    /// <summary>Value of a swept key, or an empty text when this run does not sweep it.</summary>
    public string ValueOf(string key) => Swept.FirstOrDefault(swept => swept.Key == key).Value ?? string.Empty;

    /// <summary>The configuration that an id begins with; empty when the text is too short for an id.</summary>
    public static string ConfigurationOf(string runId) => runId[..Math.Max(0, runId.Length - DigitsOfRun)];

    /// <summary>Equal when every member is equal; the id stands for them.</summary>
    public bool Equals(RunKey? other) => other is not null && RunId == other.RunId;

    public override int GetHashCode() => RunId.GetHashCode(StringComparison.Ordinal);
}
