using TwoLayerChainSim.Model.Learning;

namespace TwoLayerChainSim.Scenarios.Files.Training;

/// <summary>The limits of a table's size. Each method returns the problem, or null if there is none.</summary>
internal static class TableLimits
{
    public const int MaximumRows = 2_000_000;
    public const int MaximumColumns = 2_000;

    /// <summary>The most rows times inputs, which take 4 bytes each.</summary>
    private const long MaximumValues = 100_000_000;

    public static string? CheckColumns(int columns) => columns switch
    {
        < 2 => "found no table; its rows need at least 2 cells, separated by commas, semicolons, tabs, bars or spaces",
        > MaximumColumns => $"found {columns} columns; keep at most {MaximumColumns}",
        _ => null,
    };

    public static string? CheckRows(long rows) =>
        rows > MaximumRows ? $"found more than {MaximumRows} rows; keep a sample of them" : null;

    /// <summary>Checks the size of a table before its cells are read, when each column counts as one input.</summary>
    public static string? CheckCells(long rows, IEnumerable<string> headings, TableOptions options)
    {
        string[] roles = [options.Label, options.DeviceColumn, options.SiteColumn];
        var others = roles.Count(role => role != TableOptions.NoColumn) + options.Ignore.Length;
        var columns = headings.Count(heading => heading.Length > 0) - others;
        return CheckRows(rows) ?? CheckInputs(rows, columns);
    }

    public static string? CheckInputs(long rows, int inputs) => rows * inputs > MaximumValues
        ? $"{rows} rows of {inputs} inputs exceed {MaximumValues} values; keep fewer rows, or drop columns with "
            + "--ignore"
        : null;
}
