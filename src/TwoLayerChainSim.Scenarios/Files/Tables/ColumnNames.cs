namespace TwoLayerChainSim.Scenarios.Files.Tables;

/// <summary>The headings that the option <c>--columns</c> gives to columns, each as <c>old=new</c>.</summary>
/// <remarks>In a table without headings, the old name is the position from 1.</remarks>
internal sealed class ColumnNames(IEnumerable<string> items)
{
    public const string Option = "--columns";

    private readonly (string Old, string New)[] _pairs = [.. items.Select(Split).OfType<(string, string)>()];

    public static ColumnNames None { get; } = new([]);

    /// <summary>The last position that is named; 0 for none.</summary>
    public int LastPosition =>
        _pairs.Select(pair => int.TryParse(pair.Old, out var position) ? position : 0).DefaultIfEmpty().Max();

    /// <summary>Returns the two names of an item; null if it does not have both.</summary>
    public static (string Old, string New)? Split(string item) =>
        item.Split('=', count: 2, StringSplitOptions.TrimEntries) is [[_, ..] old, [_, ..] name] ? (old, name) : null;

    /// <summary>Returns the option as a user would type it.</summary>
    /// <remarks>A heading comes from a file, so it keeps no character that a shell would interpret.</remarks>
    public static string Format(IEnumerable<(string Old, string New)> pairs)
    {
        static string Clean(string old) => string.Concat(
            UserText.Quote(old).Select(character => "\"$`!\\,=".Contains(character) ? '?' : character));
        return $"{Option} \"{string.Join(',', pairs.Select(pair => $"{Clean(pair.Old)}={pair.New}"))}\"";
    }

    /// <summary>Returns the new heading of a column; null if it keeps its own.</summary>
    public string? Find(string heading) =>
        _pairs.FirstOrDefault(pair => UnicodeForms.MatchInAnyCase(pair.Old, heading)).New;
}
