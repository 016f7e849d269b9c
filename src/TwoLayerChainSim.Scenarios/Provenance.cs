using TwoLayerChainSim.Scenarios.Options;

namespace TwoLayerChainSim.Scenarios;

/// <summary>Who decided the value of a key. Unlike a <see cref="ValueLayer"/>, it is the same in a rerun.</summary>
internal enum Setter
{
    /// <summary>A scenario file, an option, an axis or a variant gave the value, or it follows from one.</summary>
    User,

    /// <summary>The key has its default, or the value of the environment.</summary>
    Default,

    /// <summary>The user left the value open, or an option's list may replace it. A rerun reads it.</summary>
    Assumption,

    /// <summary>A command computed the value from other keys. A rerun computes it again.</summary>
    Derivation,
}

/// <summary>The step that wrote a value in this call.</summary>
internal enum ValueLayer
{
    Default,

    /// <summary>The scenario of a question without a file.</summary>
    Template,
    File,
    Stored,
    Option,

    /// <summary>An axis or a variant.</summary>
    Point,

    /// <summary>A change that a command makes to the resolved question.</summary>
    Command,
}

/// <summary>Who set a value. Its <see cref="ValueOrigin"/> serves only messages and the lookup of files.</summary>
/// <param name="Flag">The option that gave or implied the value; null for none.</param>
/// <param name="Replaced">The value that returns when this one is withdrawn; null if it cannot be withdrawn.</param>
internal sealed record Provenance(
    ValueLayer Layer, Setter SetBy = Setter.User, Flag? Flag = null, ResolvedValue? Replaced = null)
{
    public static Provenance Default { get; } = new(ValueLayer.Default, Setter.Default);
}
