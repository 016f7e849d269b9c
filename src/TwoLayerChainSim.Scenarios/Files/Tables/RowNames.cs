namespace TwoLayerChainSim.Scenarios.Files.Tables;

/// <summary>The names with which R's write.table begins each row. Their column has no heading.</summary>
/// <remarks>Each method takes the first rows of a table, beginning with the headings.</remarks>
internal static class RowNames
{
    /// <summary>Returns true for R's default: quoted headings, and a quoted number before each row.</summary>
    public static bool AreNumbered(IEnumerable<TableRow> rows)
    {
        if (rows.FirstOrDefault() is not { IsFirstCellQuoted: true } headings || CellNumbers.IsNumber(headings[0]))
        {
            return false;
        }

        var named = ListNamedRows(rows);
        return named.Length > 0 && named.All(row => row.IsFirstCellQuoted && row[0].All(char.IsAsciiDigit));
    }

    /// <summary>Returns the rows if each has one cell too many, and its own first cell; otherwise none.</summary>
    public static TableRow[] ListNamedRows(IEnumerable<TableRow> rows)
    {
        var headings = rows.First();
        TableRow[] below =
            [.. rows.Take(UserTable.SampleSize).Where(row => row.Length > 1 && !row.HasSameCells(headings))];

        // A separator at the end of each row adds only an empty cell.
        var hasExtraCell = below.All(row => row.Cells.Length == headings.Cells.Length + 1)
            && below.Any(row => row.Length > headings.Length);
        var areDistinct = below.Select(row => row[0]).Except([""]).Count() == below.Length;
        return hasExtraCell && areDistinct ? below : [];
    }

    public static TableRow RemoveName(TableRow row) =>
        row with { Cells = row.Cells[1..], RawCells = row.RawCells?[1..] };
}
