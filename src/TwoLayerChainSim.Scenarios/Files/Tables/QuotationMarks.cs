namespace TwoLayerChainSim.Scenarios.Files.Tables;

/// <summary>The detection of a quotation mark that makes one cell of the cells and rows after it.</summary>
/// <remarks>The parser's strict mode would also refuse harmless cells, such as <c>Tab 10"</c>.</remarks>
internal static class QuotationMarks
{
    /// <param name="rawCells">The cells of a record as they are written, with their marks.</param>
    /// <param name="previousWidth">The number of cells in the row above.</param>
    public static bool HideCells(string[] rawCells, char separator, int previousWidth)
    {
        foreach (var rawCell in rawCells)
        {
            var cell = rawCell.AsSpan().Trim();
            if (!cell.StartsWith('"'))
            {
                continue;
            }

            var lineEnd = cell.IndexOfAny('\r', '\n');
            var mayHideRows = lineEnd >= 0 && (rawCells.Length == 1 || cell[lineEnd..].Contains(separator));
            var mayHideCells = rawCells.Length < previousWidth && cell.Contains(separator);
            if ((mayHideRows || mayHideCells) && !IsClosed(cell))
            {
                return true;
            }
        }

        return false;
    }

    /// <summary>Returns true if the first and a later line of a valid record are similar, complete rows.</summary>
    /// <remarks>A sign for inches or for "ditto" in a later row closes a mark by accident.</remarks>
    public static bool MayJoinRows(string[] rawCells, char separator)
    {
        if (!Array.Exists(rawCells, cell => cell.AsSpan().ContainsAny('\r', '\n')))
        {
            return false;
        }

        var options = StringSplitOptions.TrimEntries;
        if (separator == RowReader.Space)
        {
            options |= StringSplitOptions.RemoveEmptyEntries;
        }

        var lines = string.Join(separator, rawCells).Split('\r', '\n').Select(line => line.Split(separator, options));
        var first = lines.First();
        var isComplete = first.Length >= RowReader.CountCells(rawCells, separator);
        return isComplete
            && lines.Skip(1).Any(later => later.Length == first.Length && first.Zip(later, AreSimilar).Contains(true));

        static bool AreSimilar(string above, string below) =>
            (HasNumber(above) && HasNumber(below)) || (above == "\"" && below == "\"");

        static bool HasNumber(string cell) => CellNumbers.IsNumber(CellNumbers.SplitUnit(cell).Number);
    }

    /// <summary>Creates the count of the rows for which <see cref="MayJoinRows"/> is true.</summary>
    public static RowTally CreateTally() => new(
        "read a quoted cell whose further lines resemble rows",
        "; if they are rows, remove the quotation mark that begins the cell");

    /// <summary>Returns true if a cell ends with a mark, and all marks within it are doubled.</summary>
    private static bool IsClosed(ReadOnlySpan<char> cell) =>
        cell is ['"', .. var inner, '"'] && inner.Count('"') == 2 * inner.Count("\"\"");
}
