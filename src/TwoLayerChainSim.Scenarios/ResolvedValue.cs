using TwoLayerChainSim.Scenarios.Environments;
using TwoLayerChainSim.Scenarios.Keys;

namespace TwoLayerChainSim.Scenarios;

/// <summary>The use of a value that a command lays over a key. No file records it, so a rerun lays it again.</summary>
internal enum Overlay
{
    None,

    /// <summary>It follows from other values, and counts as set.</summary>
    Implied,

    /// <summary>The scenario left the choice to the command, as for the length of a run.</summary>
    Chosen,

    /// <summary>It holds until each point of the study has been examined.</summary>
    Provisional,
}

/// <summary>A key with the value that runs use.</summary>
/// <param name="Origin">A location in a file, an option, or the default. It serves only messages.</param>
internal sealed record ResolvedValue(ScenarioKey Key, ScenarioValue Value, ValueOrigin Origin)
{
    /// <summary>The environment's entry that supplied the value; null if the value has another source.</summary>
    public EnvironmentValue? Environment { get; init; }

    /// <summary>The value that the scenario states, which a file records; null if it is omitted or auto.</summary>
    public ScenarioValue? Stated { get; init; }

    /// <summary>True if the key does not have its default, or its value follows from one that does not.</summary>
    /// <remarks>The default of a key in <see cref="AutoKeys"/> is auto.</remarks>
    public bool IsSet { get; init; }

    public Overlay Overlay { get; init; }

    /// <summary>True if the value may still be derived or chosen.</summary>
    public bool IsOpen => !IsSet && Overlay == Overlay.None;

    /// <summary>Creates the value of a key that a variant or a command states.</summary>
    public static ResolvedValue State(ScenarioKey key, ScenarioValue value, ValueOrigin origin) =>
        new(key, value, origin) { Stated = value, IsSet = true };
}
