namespace TwoLayerChainSim.Scenarios.Files.Tables;

/// <summary>The lines of a table whose values may be lost or misplaced, during one pass over it.</summary>
/// <param name="locate">Returns the start of a message about a line.</param>
internal sealed class DoubtfulLines(char separator, int width, Func<int, string> locate)
{
    private readonly RowTally _comments = new(
        "skipped this row as a comment", "; if # is part of a name, put quotation marks around the name");

    private readonly RowTally _titles = new("skipped this row above the headings", "; put values below the headings");

    private readonly RowTally _shortRows = new(
        "assumed that the last cells are missing in this short row", "; write NA for a gap");

    private readonly RowTally _quotedRows = QuotationMarks.CreateTally();

    public IEnumerable<string> Warnings =>
        new[] { _titles.Warning, _comments.Warning, _shortRows.Warning, _quotedRows.Warning }.OfType<string>();

    /// <remarks>A name such as "#17" has no space after its sign.</remarks>
    public void AddComment(int line, string text)
    {
        var row = new TableRow(line, text.Split(separator));
        if (!text.StartsWith("# ", StringComparison.Ordinal) && HasValues(row))
        {
            _comments.Add(locate(line));
        }
    }

    /// <remarks>Sorting a file moves rows above its headings.</remarks>
    public void AddTitle(TableRow row)
    {
        if (HasValues(row))
        {
            _titles.Add(locate(row.Line));
        }
    }

    public void AddShortRow(int line) => _shortRows.Add(locate(line));

    public void CheckQuotedCells(TableRow row)
    {
        if (row.MayHideRows)
        {
            _quotedRows.Add(locate(row.Line));
        }
    }

    private bool HasValues(TableRow row)
    {
        var filled = row.RemoveEmptyCells().Cells;
        return RowReader.CountCells(row.Cells, separator) == width && 2 * filled.Length > width && filled.Any(IsValue);

        static bool IsValue(string cell) => CellNumbers.IsNumber(CellNumbers.SplitUnit(cell).Number);
    }
}
