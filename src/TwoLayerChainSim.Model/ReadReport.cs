namespace TwoLayerChainSim.Model;

/// <summary>A column of a table, or an attribute of a network, that a reader did not use.</summary>
/// <param name="Kind">"column", "node attribute" or "link attribute".</param>
/// <param name="HasNumbers">True if its values look like measurements, and not like text or flags.</param>
internal sealed record IgnoredField(string Kind, string Name, bool HasNumbers)
{
    public const string Column = "column";
    public const string NodeAttribute = "node attribute";
    public const string LinkAttribute = "link attribute";
}

/// <summary>A column of a table, or an attribute of a network, with what a reader took it for.</summary>
internal sealed record UsedField(string Name, string Use);

/// <summary>What a reader has to tell the user about a file that it accepted.</summary>
/// <param name="Location">The file and, for a table, the line of its headings.</param>
internal sealed record ReadReport(string Location)
{
    public ImmutableArray<UsedField> Used { get; init; } = [];

    public ImmutableArray<IgnoredField> Ignored { get; init; } = [];

    /// <summary>The headings or positions to which the key <c>columns</c> gave another name.</summary>
    public ImmutableArray<string> Renamed { get; init; } = [];

    /// <summary>Warnings about the content. Each begins with its file and line.</summary>
    public ImmutableArray<string> Warnings { get; init; } = [];

    /// <summary>Statements on the rows that were summed or averaged. Each begins with its file and line.</summary>
    public ImmutableArray<string> Notes { get; init; } = [];

    /// <summary>Adds a warning, unless it is null.</summary>
    public ReadReport AddWarning(string? warning) =>
        warning is null ? this : this with { Warnings = Warnings.Add(warning) };
}
