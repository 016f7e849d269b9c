using System.Collections.Frozen;
using TwoLayerChainSim.Engine.Settings;
using TwoLayerChainSim.Scenarios.Migrating;
using TwoLayerChainSim.Scenarios.Options;
using TwoLayerChainSim.Scenarios.Settings;

namespace TwoLayerChainSim.Scenarios.Keys;

/// <summary>The type of a key's value. <see cref="ScenarioKey.Allowed"/> describes each type.</summary>
internal enum KeyKind
{
    Quantity,
    Number,
    Whole,
    WholeOrWord,
    NumberOrWord,
    Boolean,
    Choice,
    ChoiceList,
    TextList,
    WholeList,
    NumberList,
    NodeList,
    Name,
    Text,
    File,
    Folder,
    FaultList,
    Command,
    Variants,
}

/// <summary>
/// The definition of a scenario key. Reading, validation, <c>--set</c>, <c>list</c> and the key reference all use it.
/// </summary>
internal sealed record ScenarioKey
{
    /// <summary>Dotted kebab-case name, such as <c>network.mec-nodes</c>.</summary>
    public required string Path { get; init; }

    public required KeyKind Kind { get; init; }

    /// <summary>The ordinary value, as it would be written in a scenario file.</summary>
    public required string Default { get; init; }

    /// <summary>True if the key is one of the <see cref="AutoKeys"/>.</summary>
    public bool IsAuto { get; init; }

    /// <summary>The default for documents, with the ordinary value that auto falls back to.</summary>
    public string DefaultText
    {
        get
        {
            var showsOrdinary = !IsShorthand && Default.Length > 0;
            return IsAuto ? AutoKeys.Word + (showsOrdinary ? $" ({Default})" : "") : Default;
        }
    }

    public bool IsShorthand => Shorthands.Keys.Contains(Path);

    public required string Description { get; init; }

    /// <summary>
    /// The paper and section that the default comes from, or <c>[P]</c> and the reason for this project's choice.
    /// </summary>
    public required string Source { get; init; }

    /// <summary>The physical dimension, with its units, of a <see cref="KeyKind.Quantity"/> key.</summary>
    public Dimension? Dimension { get; init; }

    /// <summary>Smallest allowed value as text; for a list, of each item. Empty when the kind has no range.</summary>
    public string Minimum { get; init; } = "";

    /// <summary>Largest allowed value as text; for a list, of each item. Empty when the kind has no range.</summary>
    public string Maximum { get; init; } = "";

    public ImmutableArray<KeyChoice> Choices { get; init; } = [];

    /// <summary>
    /// The word that a key with <see cref="IsOptionalNumber"/> takes in place of a number. It sets the key's property
    /// to null.
    /// </summary>
    public string Unset { get; init; } = "all";

    /// <summary>
    /// A function that returns this key's own reason for rejecting a word or text, for the error message. It returns
    /// null if it has no such reason.
    /// </summary>
    public Func<string, string?> Objection { get; init; } = _ => null;

    /// <inheritdoc cref="SettingAttribute.AllowsAnyOrder"/>
    public bool AllowsAnyOrder { get; init; }

    /// <summary>The condition under which the key has an effect.</summary>
    public KeyCondition When { get; init; } = KeyCondition.Always;

    /// <inheritdoc cref="SettingAttribute.AlsoNeeds"/>
    public string AlsoNeeds { get; init; } = "";

    /// <summary>The part before the first dot; empty for a key of the top level.</summary>
    public string Section =>
        Path.Contains('.', StringComparison.Ordinal) ? Path[..Path.IndexOf('.', StringComparison.Ordinal)] : "";

    /// <summary>The name without the section.</summary>
    public string Leaf => Section.Length == 0 ? Path : Path[(Section.Length + 1)..];

    /// <summary>True if the key names columns of a table, so that its texts may begin with any character.</summary>
    public bool IsHeading { get; init; }

    /// <summary>A description of the valid values, for messages and documents.</summary>
    public string Allowed => Kind switch
    {
        KeyKind.Quantity => $"{Minimum} to {Maximum} (unit: {Dimension!.UnitList})",
        KeyKind.Number => $"a number from {Minimum} to {Maximum}",
        KeyKind.Whole => $"a whole number from {Minimum} to {Maximum}",
        KeyKind.NumberOrWord => $"{Unset}, or a number from {Minimum} to {Maximum}",
        KeyKind.WholeOrWord => $"{Unset}, or a whole number from {Minimum} to {Maximum}",
        KeyKind.Boolean => "true or false",
        KeyKind.Choice => ChoiceNames,
        KeyKind.ChoiceList => $"a list [a, b] of: {ChoiceNames}",
        KeyKind.TextList => "a list [a, b] of texts, or []",
        KeyKind.WholeList => $"a list [a, b] of whole numbers from {Minimum} to {Maximum}",
        KeyKind.NumberList => $"a list [a, b] of numbers from {Minimum} to {Maximum}",
        KeyKind.NodeList => $"a list [a, b] of names of sites, or of whole numbers from {Minimum} to {Maximum}",
        KeyKind.Name when !Choices.IsEmpty => $"{ChoiceNames}, or a name",
        KeyKind.Name => "1 to 64 of A-Z a-z 0-9 _ . -, the first a letter or digit",
        KeyKind.Text when IsHeading => "none, or a column's heading or position",

        // A spreadsheet would read a text that starts with one of these four characters as a formula.
        KeyKind.Text => "one line of at most 200 characters that does not start with = + - @",
        KeyKind.File => $"none, or an existing file{(AcceptsFolder ? " or folder" : "")}",
        KeyKind.Command => "a list [program, argument, ...], or []",
        KeyKind.Variants => "names with the keys that each changes, such as {No D2D: {d2d.enabled: false}}, or {}",
        KeyKind.FaultList => "a list of faults such as {kind: crash, count: 1}, or []",
        _ => "none, or an existing folder or file",
    };

    /// <summary>The valid values for an error, which cannot name all designs or attacks.</summary>
    public string BrieflyAllowed
    {
        get
        {
            if (DesignNames.AreChoicesOf(this))
            {
                var form = IsList ? "a list [a, b] of " : "";
                return $"{form}two-layer, flchain, blockfl, central, or others from 'list designs'";
            }

            return Path == Flag.Attack.Name ? "sign-flip, free-rider, backdoor, or others from 'list attack'" : Allowed;
        }
    }

    private bool AcceptsFolder => Path == Flag.Traces.Key;

    /// <summary>Returns true if a path leads to something that this key of a file can read.</summary>
    public bool Finds(string path) => File.Exists(path) || (AcceptsFolder && Directory.Exists(path));

    /// <summary>True if the numbers lie between 0 and 1, and so may be written as percentages.</summary>
    public bool IsShare => Kind is KeyKind.Number or KeyKind.NumberOrWord or KeyKind.NumberList
        && Maximum == "1" && !Minimum.StartsWith('-');

    /// <summary>True if the key takes a number or the word <see cref="Unset"/>.</summary>
    public bool IsOptionalNumber => Kind is KeyKind.WholeOrWord or KeyKind.NumberOrWord;

    /// <summary>Whether a value is a list in brackets.</summary>
    public bool IsList =>
        Kind is KeyKind.ChoiceList or KeyKind.TextList or KeyKind.WholeList or KeyKind.NumberList or KeyKind.FaultList
            or KeyKind.NodeList or KeyKind.Command;

    /// <summary>Returns whether a word is one of the key's choices.</summary>
    public bool IsChoice(string word) => Choices.Any(choice => choice.Name == word);

    /// <summary>Returns the key's own spelling of a word in any case, and any other text as it is.</summary>
    /// <remarks>A key that also takes names is left alone, because a site may be called "Random".</remarks>
    public string Respell(string text) => Kind switch
    {
        KeyKind.Choice or KeyKind.ChoiceList => Spelling.MatchCase(text, Choices.Select(choice => choice.Name)),
        _ when IsOptionalNumber => Spelling.MatchCase(text, [Unset]),
        _ => text,
    };

    private string ChoiceNames => string.Join(", ", Choices.Select(choice => choice.Name));
}

/// <summary>The ordered table of every scenario key.</summary>
internal static class ScenarioKeys
{
    /// <summary>All keys in the order in which they are documented, shown and written.</summary>
    public static ImmutableArray<ScenarioKey> All { get; } = [.. ScenarioSettings.All.Select(setting => setting.Key)];

    /// <summary>
    /// All keys, followed by the fields of a fault, which are named like the keys of a section: <c>faults.kind</c>.
    /// </summary>
    public static ImmutableArray<ScenarioKey> WithFaultFields { get; } = [.. All, .. FaultKeys.All];

    /// <summary>The keys of <see cref="All"/> with an index by name.</summary>
    internal static KeyTable Table { get; } = new(All);

    /// <summary>Returns the position of a key in <see cref="All"/>; -1 if there is no such key.</summary>
    public static int IndexOf(string path) => Table.IndexOf(path);

    /// <summary>Returns the current name of a key that may have been renamed.</summary>
    public static string GetCurrentName(string path) => RenamedWords.GetCurrentName(path, isKnown: IsKey);

    /// <summary>Returns the text of a key's value with renamed choices replaced by their current names.</summary>
    public static string GetCurrentValue(string path, string value)
    {
        var index = IndexOf(path);
        var key = index < 0 ? null : All[index];
        if (key is null || key.Kind is not (KeyKind.Choice or KeyKind.ChoiceList))
        {
            return value;
        }

        // A run of a study that sweeps over a list, such as stress.misbehaviours, has one word of it as its value.
        if (!key.IsList || !value.StartsWith('['))
        {
            return RenamedWords.GetCurrentName(value, key.IsChoice);
        }

        var words = value.Trim('[', ']').Split(", ").Select(word => RenamedWords.GetCurrentName(word, key.IsChoice));
        return $"[{string.Join(", ", words)}]";
    }

    internal static bool IsKey(string path) => IndexOf(path) >= 0;

    /// <summary>Returns the key with this path, which must exist.</summary>
    public static ScenarioKey Get(string path)
    {
        var index = IndexOf(path);
        Require.That(index >= 0, $"there is no scenario key {path}");
        return All[index];
    }
}

/// <summary>An ordered table of keys.</summary>
internal sealed class KeyTable(ImmutableArray<ScenarioKey> keys)
{
    private readonly FrozenDictionary<string, int> _index =
        keys.Select((key, index) => (key.Path, index)).ToFrozenDictionary(pair => pair.Path, pair => pair.index);

    public ImmutableArray<ScenarioKey> Keys => keys;

    /// <summary>The sections in order, without the top level.</summary>
    public ImmutableArray<string> Sections { get; } =
        [.. keys.Select(key => key.Section).Where(section => section.Length > 0).Distinct()];

    /// <summary>Returns the position of a key; -1 if there is no such key.</summary>
    public int IndexOf(string path) => _index.GetValueOrDefault(path, -1);
}
