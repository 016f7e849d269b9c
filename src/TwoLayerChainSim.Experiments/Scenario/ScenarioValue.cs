using TwoLayerChainSim.Experiments.Scenario.Environments;

namespace TwoLayerChainSim.Experiments.Scenario;

/// <summary>A checked value of a key.</summary>
/// <param name="Yaml">The value as it is written into a scenario file; reading it gives the same value.</param>
/// <param name="Text">Word, name, path or text; the number as written for numbers.</param>
/// <param name="Number">
/// Value of numbers in SI units (seconds, hertz, metres, bits, bit/s, dB, dBm), 1 or 0 of a boolean, else 0.
/// </param>
/// <param name="Items">Items of a list, else empty.</param>
internal sealed record ScenarioValue(string Yaml, string Text, double Number, ImmutableArray<string> Items)
{
    /// <summary>The faults of a list of faults, else empty.</summary>
    public ImmutableArray<ScenarioFault> Faults { get; init; } = [];

    /// <summary>The variants of a key that names some, else empty.</summary>
    public ImmutableArray<Variant> Variants { get; init; } = [];

    /// <summary>The folder to which paths in a command are relative, else empty.</summary>
    public string Folder { get; init; } = "";

    /// <summary>
    /// The portable name of a file: relative to the scenario if written so, otherwise without folders. Empty for other
    /// values.
    /// </summary>
    public string FileName { get; init; } = "";

    /// <summary>
    /// Converts a choice to the enumeration member of the same name (<c>hot-spot</c> to <c>HotSpot</c>).
    /// </summary>
    public TEnum Member<TEnum>()
        where TEnum : struct, Enum =>
            Enum.Parse<TEnum>(Text.Replace("-", "", StringComparison.Ordinal), ignoreCase: true);

    /// <summary>
    /// Returns the value in SI units, so that equal values have equal text however they were written.
    /// </summary>
    public string SiText(ScenarioKey key) => key.Kind switch
    {
        KeyKind.Quantity => $"{NumberText.FormatShortest(Number)} {key.Dimension!.SiUnit}",
        KeyKind.FaultList => string.Join("; ", Items),
        _ => Yaml,
    };
}

/// <summary>A key with its value and where that came from.</summary>
/// <param name="Origin">Default, place in a file, or option.</param>
internal sealed record ResolvedValue(ScenarioKey Key, ScenarioValue Value, ValueOrigin Origin)
{
    /// <summary>The environment's entry that supplied the value; null if the value has another source.</summary>
    public EnvironmentValue? Environment { get; init; }
}
