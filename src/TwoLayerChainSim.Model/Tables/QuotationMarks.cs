namespace TwoLayerChainSim.Model.Tables;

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

            if (mayHideRows && JoinsRows(rawCells, separator))
            {
                return true;
            }
        }

        return false;
    }

    /// <summary>Returns true if a cell ends with a mark, and all marks within it are doubled.</summary>
    private static bool IsClosed(ReadOnlySpan<char> cell) =>
        cell is ['"', .. var inner, '"'] && inner.Count('"') == 2 * inner.Count("\"\"");

    /// <summary>Returns true if the first and the last line of a record are similar, complete rows.</summary>
    /// <remarks>A sign for inches or for "ditto" in a later row closes a mark by accident.</remarks>
    private static bool JoinsRows(string[] rawCells, char separator)
    {
        var options = StringSplitOptions.TrimEntries;
        if (separator == RowReader.Space)
        {
            options |= StringSplitOptions.RemoveEmptyEntries;
        }

        var record = string.Join(separator, rawCells);
        var first = record[..record.AsSpan().IndexOfAny('\r', '\n')].Split(separator, options);
        var last = record[(record.AsSpan().LastIndexOfAny('\r', '\n') + 1)..].Split(separator, options);
        var width = RowReader.CountCells(rawCells, separator);
        return first.Length == last.Length && last.Length >= width && first.Zip(last, AreSimilar).Contains(true);

        static bool AreSimilar(string above, string below) =>
            (CellNumbers.IsNumber(above) && CellNumbers.IsNumber(below)) || (above == "\"" && below == "\"");
    }
}
