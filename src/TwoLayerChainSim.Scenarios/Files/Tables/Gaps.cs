namespace TwoLayerChainSim.Scenarios.Files.Tables;

/// <summary>The words that people, spreadsheets, R, pandas and databases write for a missing value.</summary>
internal static class Gaps
{
    private static readonly HashSet<string> Words = new(
        ["", "?", "NA", "N/A", "n.a.", "#N/A", "<NA>", "NaN", "null", @"\N"], StringComparer.OrdinalIgnoreCase);

    /// <summary>Returns true for a cell that is a gap in any column.</summary>
    public static bool IsGap(string cell) => Words.Contains(cell);

    /// <summary>Returns true for a gap among measurements. Among words, "None" and "-" are categories.</summary>
    public static bool IsMissing(string cell) =>
        IsGap(cell) || cell == "-" || cell.Equals("None", StringComparison.OrdinalIgnoreCase);

    /// <summary>Returns true for a cell that can name a site or a device.</summary>
    /// <remarks>NA is the code of several places.</remarks>
    public static bool IsName(string cell) => cell == "NA" || !(IsMissing(cell) || SpreadsheetText.IsError(cell));
}
