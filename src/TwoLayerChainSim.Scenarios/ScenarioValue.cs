using TwoLayerChainSim.Scenarios.Deriving;
using TwoLayerChainSim.Scenarios.Keys;
using TwoLayerChainSim.Scenarios.Resolving;
using TwoLayerChainSim.Scenarios.Settings;

namespace TwoLayerChainSim.Scenarios;

/// <summary>A validated value of a scenario key.</summary>
/// <param name="Yaml">The value as it is written into a scenario file; reading it gives the same value.</param>
/// <param name="Text">The word, name, path or text without quotes. For a number, its digits without the unit.</param>
/// <param name="Number">
/// A number in its base unit (seconds, hertz, metres, bits, bit/s, dB, dBm). It is 1 or 0 for a boolean, and 0 for
/// all other values.
/// </param>
/// <param name="Items">The items of a list as text, with faults written in SI units; empty for other values.</param>
internal sealed record ScenarioValue(string Yaml, string Text, double Number, ImmutableArray<string> Items)
{
    /// <summary>The value that leaves a key to <see cref="AutoValues"/>, as if it were omitted.</summary>
    public static ScenarioValue Auto { get; } = new(AutoKeys.Word, AutoKeys.Word, Number: 0, Items: []);

    /// <summary>The faults, if the value is a list of faults; otherwise empty.</summary>
    public ImmutableArray<ScenarioFault> Faults { get; init; } = [];

    /// <summary>The variants, if the value is a mapping of variants; otherwise empty.</summary>
    public ImmutableArray<Variant> Variants { get; init; } = [];

    /// <summary>
    /// The folder to which paths are relative, if the value is the command line of a user's program; otherwise empty.
    /// </summary>
    public string Folder { get; init; } = "";

    /// <summary>
    /// The machine-independent name of the file to which the value refers; empty for other values. A path relative to
    /// the scenario is kept whole. Of any other path, only the file name is kept.
    /// </summary>
    public string FileName { get; init; } = "";

    /// <summary>The items of the key <c>columns</c>, with which the file is read; empty for other values.</summary>
    public ImmutableArray<string> Columns { get; init; } = [];

    /// <summary>The value as results record it, without the path of the home folder.</summary>
    public string RecordedYaml => LocalPaths.Record(Yaml);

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
        KeyKind.FaultList => string.Join("; ", Items), // These items are already in SI units.
        _ => RecordedYaml,
    };
}
