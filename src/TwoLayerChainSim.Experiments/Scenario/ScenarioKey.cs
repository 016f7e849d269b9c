using System.Collections.Frozen;
using TwoLayerChainSim.Experiments.Scenario.Keys;

namespace TwoLayerChainSim.Experiments.Scenario;

/// <summary>What kind of value a key takes.</summary>
internal enum KeyKind
{
    Quantity,
    Number,
    Whole,
    WholeOrWord,
    Boolean,
    Choice,
    ChoiceList,
    TextList,
    WholeList,
    NumberList,
    Name,
    Text,
    File,
    Folder,
    FaultList,
    Command,
    Variants,
}

/// <summary>One line of the table of scenario keys; reader, validator, <c>--set</c>, <c>list</c> and documents are fed by it.</summary>
internal sealed record ScenarioKey
{
    /// <summary>Dotted kebab-case name, such as <c>network.mec-nodes</c>.</summary>
    public required string Path { get; init; }

    public required KeyKind Kind { get; init; }

    /// <summary>Default, as it would be written in a scenario file.</summary>
    public required string Default { get; init; }

    /// <summary>
    /// The value of a key that came after the first release with which runs are as if it did not exist; null for older keys.
    /// </summary>
    public string? Before { get; init; }

    /// <summary>The first <see cref="ModelRevision"/> that had a key with <see cref="Before"/>.</summary>
    public int SinceRevision { get; init; }

    public required string Description { get; init; }

    /// <summary>Paper and place, or <c>[P]</c> and the reason of this project.</summary>
    public required string Source { get; init; }

    public Dimension? Dimension { get; init; }

    /// <summary>Smallest allowed value as text; for a list, of each item. Empty when the kind has no range.</summary>
    public string Minimum { get; init; } = "";

    /// <summary>Largest allowed value as text; for a list, of each item. Empty when the kind has no range.</summary>
    public string Maximum { get; init; } = "";

    public ImmutableArray<KeyChoice> Choices { get; init; } = [];

    /// <summary>The word that a whole number may be instead, where it may be missing.</summary>
    public string Unset { get; init; } = "all";

    /// <summary>Why a known word makes no sense here; null for others.</summary>
    public Func<string, string?> Objection { get; init; } = _ => null;

    /// <summary>When it changes anything.</summary>
    public KeyCondition When { get; init; } = KeyCondition.Always;

    /// <summary>The part before the first dot; empty for a key of the top level.</summary>
    public string Section => Path.Contains('.', StringComparison.Ordinal) ? Path[..Path.IndexOf('.', StringComparison.Ordinal)] : "";

    public string Leaf => Section.Length == 0 ? Path : Path[(Section.Length + 1)..];

    /// <summary>What may be written, for messages and documents.</summary>
    public string Allowed => Kind switch
    {
        KeyKind.Quantity => $"{Minimum} to {Maximum} (unit: {Dimension!.UnitList})",
        KeyKind.Number => $"a number from {Minimum} to {Maximum}",
        KeyKind.Whole => $"a whole number from {Minimum} to {Maximum}",
        KeyKind.WholeOrWord => $"{Unset}, or a whole number from {Minimum} to {Maximum}",
        KeyKind.Boolean => "true or false",
        KeyKind.Choice => ChoiceNames,
        KeyKind.ChoiceList => $"a list [a, b] without repetition of: {ChoiceNames}",
        KeyKind.TextList => "a list [a, b] of distinct texts, or []",
        KeyKind.WholeList => $"a list [a, b] of increasing whole numbers from {Minimum} to {Maximum}",
        KeyKind.NumberList => $"a list [a, b] of increasing numbers from {Minimum} to {Maximum}",
        KeyKind.Name when !Choices.IsEmpty => $"{ChoiceNames}, or a name",
        KeyKind.Name => "1 to 64 of A-Z a-z 0-9 _ . -, the first a letter or digit",
        KeyKind.Text => "one line of at most 200 characters that does not start with = + - @",
        KeyKind.File => "none, or an existing file",
        KeyKind.Command => "a list [program, argument, ...], or []",
        KeyKind.Variants => "names with the keys that each changes, such as {No D2D: {d2d.enabled: false}}, or {}",
        KeyKind.FaultList => "a list of faults such as {kind: crash, count: 1}, or []",
        _ => "none, or an existing folder",
    };

    /// <summary>Whether a value is a list in brackets.</summary>
    public bool IsList => Kind is KeyKind.ChoiceList or KeyKind.TextList or KeyKind.WholeList or KeyKind.NumberList or KeyKind.FaultList
        or KeyKind.Command;

    /// <summary>Whether a word is one of those to choose from.</summary>
    public bool IsChoice(string word) => Choices.Any(choice => choice.Name == word);

    private string ChoiceNames => string.Join(", ", Choices.Select(choice => choice.Name));
}

/// <summary>The ordered table of every scenario key.</summary>
internal static class ScenarioKeys
{
    /// <summary>All keys in the order in which they are documented, shown and written.</summary>
    public static ImmutableArray<ScenarioKey> All { get; } = [.. ScenarioSettings.All.Select(setting => setting.Key)];

    /// <summary>All keys, and the fields of the items of the list <c>faults</c> as if these were a section.</summary>
    public static ImmutableArray<ScenarioKey> WithFaultFields { get; } = [.. All, .. FaultKeys.All];

    /// <summary>The same as a table.</summary>
    internal static KeyTable Table { get; } = new(All);

    /// <summary>Position of a key in <see cref="All"/>; -1 when there is no such key.</summary>
    public static int IndexOf(string path) => Table.IndexOf(path);

    /// <summary>A key, or what it is called now.</summary>
    public static string NameOf(string path) => RenamedWords.NameOf(path, IsKey);

    /// <summary>The value of a key as it is written, with the names that its words have now.</summary>
    public static string WordOf(string path, string value)
    {
        if (IndexOf(path) is not (>= 0 and var index) || All[index] is not { Kind: KeyKind.Choice or KeyKind.ChoiceList } key)
        {
            return value;
        }

        return key.IsList
            ? $"[{string.Join(", ", value.Trim('[', ']').Split(", ").Select(word => RenamedWords.NameOf(word, key.IsChoice)))}]"
            : RenamedWords.NameOf(value, key.IsChoice);
    }

    internal static bool IsKey(string path) => IndexOf(path) >= 0;

    /// <summary>A key that exists.</summary>
    public static ScenarioKey Of(string path)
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

    /// <summary>Position of a key; -1 when there is no such key.</summary>
    public int IndexOf(string path) => _index.GetValueOrDefault(path, -1);
}
