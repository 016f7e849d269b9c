namespace TwoLayerChainSim.Scenarios.Files.Tables;

/// <summary>The reason why the cells of a row cannot be trusted, with the way out.</summary>
/// <param name="Line">The line of the cause, which may be above the row.</param>
internal sealed record RowProblem(int Line, string Text);

/// <summary>A row of a user's table.</summary>
/// <param name="Line">The line in the file, from 1.</param>
internal sealed record TableRow(int Line, string[] Cells)
{
    /// <summary>Null for a sound row. A reader must refuse any other.</summary>
    public RowProblem? Problem { get; init; }

    /// <summary>The cells with their quotation marks, if they have any and spaces separate them.</summary>
    public string[]? RawCells { get; init; }

    /// <summary>True if a quoted cell has lines that resemble rows. A reader must warn of it.</summary>
    public bool MayHideRows { get; init; }

    public bool IsFirstCellQuoted { get; init; }

    /// <summary>The number of cells, not counting empty ones at the end.</summary>
    public int Length => Array.FindLastIndex(Cells, cell => cell.Length > 0) + 1;

    /// <summary>The cell in a column; empty for no column, and beyond the end of the row.</summary>
    public string this[int? column] => column >= 0 && column < Cells.Length ? Cells[column.Value] : "";

    /// <summary>Removes the empty cells that arise where several spaces align the columns.</summary>
    public TableRow RemoveEmptyCells() => this with { Cells = Array.FindAll(Cells, cell => cell.Length > 0) };

    public bool HasSameCells(TableRow other) =>
        Cells.AsSpan(0, Length).SequenceEqual(other.Cells.AsSpan(0, other.Length));

    /// <summary>Returns the problem of a row that has more cells than headings; null if it has not.</summary>
    public string? DescribeExtraCells(int headings) => Cells.Length > headings && Length > headings
        ? $"found {Cells.Length} cells below {headings} headings; "
            + "put quotation marks around a cell that contains the separator"
        : null;
}
