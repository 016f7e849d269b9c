using TwoLayerChainSim.Scenarios.Environments;
using TwoLayerChainSim.Scenarios.Keys;
using TwoLayerChainSim.Scenarios.Options;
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

/// <summary>A key with its value and the origin of that value.</summary>
/// <param name="Origin">A location in a file, a command-line option, or the default.</param>
internal sealed record ResolvedValue(ScenarioKey Key, ScenarioValue Value, ValueOrigin Origin)
{
    /// <summary>The environment's entry that supplied the value; null if the value has another source.</summary>
    public EnvironmentValue? Environment { get; init; }

    public Provenance Source { get; init; } = Provenance.Default;

    public Setter SetBy { get => Source.SetBy; init => Source = Source with { SetBy = value }; }

    public ValueLayer Layer { get => Source.Layer; init => Source = Source with { Layer = value }; }

    /// <summary>True if the value stays when other keys change. A config.yaml also writes its defaults.</summary>
    public bool IsWritten => Layer != ValueLayer.Default;

    public bool IsFromFile => IsWritten && !IsOverride;

    /// <summary>True if an option, a point or a command set the value.</summary>
    public bool IsOverride => Layer >= ValueLayer.Option;

    /// <summary>True if the user chose the value, and not the template.</summary>
    public bool IsGiven => SetBy == Setter.User && Layer != ValueLayer.Template;

    /// <summary>True if the user chose the value for this call, and not in a stored study.</summary>
    public bool IsNewlyChosen => SetBy == Setter.User && Layer != ValueLayer.Stored;

    /// <summary>The option whose next use withdraws the value; null for none.</summary>
    public Flag? ImpliedBy => Source.Replaced is null ? null : Source.Flag;
}
