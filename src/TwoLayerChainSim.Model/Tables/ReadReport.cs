namespace TwoLayerChainSim.Model.Tables;

/// <summary>A column of a table, or an attribute of a network, that a reader did not use.</summary>
/// <param name="Kind">"column", "node attribute" or "link attribute".</param>
/// <param name="HasNumbers">True if its values look like measurements, and not like text or flags.</param>
internal sealed record IgnoredField(string Kind, string Name, bool HasNumbers)
{
    public const string Column = "column";
    public const string NodeAttribute = "node attribute";
    public const string LinkAttribute = "link attribute";

    /// <summary>The number of values from which the content of a field is inferred.</summary>
    private const int SampleSize = 100;

    /// <summary>Lists the unused columns that have a heading.</summary>
    public static IEnumerable<IgnoredField> ListColumns(
        IReadOnlyList<string> headings, Func<int, bool> isUsed, IEnumerable<string[]> rows)
    {
        string[][] sample = [.. rows.Take(SampleSize)];
        return
            from heading in headings.Index()
            where heading.Item.Length > 0 && !isUsed(heading.Index)
            let values = sample.Select(cells => cells.ElementAtOrDefault(heading.Index) ?? "")
            select new IgnoredField(Column, heading.Item, values.Any(IsMeasurement));
    }

    /// <summary>Returns true for a number, with or without a unit, other than the flags 0 and 1.</summary>
    public static bool IsMeasurement(string value) =>
        CellNumbers.ReadBelowThousand(CellNumbers.SplitUnit(value).Number) is not (null or 0 or 1);
}

/// <summary>A column of a table, or an attribute of a network, with what a reader took it for.</summary>
internal sealed record UsedField(string Name, string Use);

/// <summary>What a reader has to tell the user about a file that it accepted.</summary>
/// <param name="Location">The file and, for a table, the line of its headings.</param>
internal sealed record ReadReport(string Location)
{
    public ImmutableArray<UsedField> Used { get; init; } = [];

    public ImmutableArray<IgnoredField> Ignored { get; init; } = [];

    /// <summary>The headings or positions to which <see cref="ColumnNames"/> gave another name.</summary>
    public ImmutableArray<string> Renamed { get; init; } = [];

    /// <summary>Warnings about the content. Each begins with its file and line.</summary>
    public ImmutableArray<string> Warnings { get; init; } = [];

    /// <summary>Statements on the rows that were summed or averaged. Each begins with its file and line.</summary>
    public ImmutableArray<string> Notes { get; init; } = [];

    /// <summary>Adds a warning, unless it is null.</summary>
    public ReadReport AddWarning(string? warning) =>
        warning is null ? this : this with { Warnings = Warnings.Add(warning) };
}

/// <summary>A count of the rows that a reader skips, or reads with a doubt, for one reason.</summary>
/// <param name="problem">The warning about the first row.</param>
/// <param name="advice">The way out, which begins with its punctuation.</param>
internal sealed class RowTally(string problem, string advice = "")
{
    public const string NoPosition = "skipped this row, whose position is empty or 0,0";

    private string? _firstLocation;
    private int _count;

    /// <summary>One warning for all rows; null if there are none.</summary>
    public string? Warning => _count switch
    {
        0 => null,
        1 => $"{_firstLocation}: {problem}{advice}",
        _ => $"{_firstLocation}: {problem}, and {_count - 1} more like it{advice}",
    };

    public void Add(string fileAndLine)
    {
        _firstLocation ??= fileAndLine;
        _count++;
    }
}
