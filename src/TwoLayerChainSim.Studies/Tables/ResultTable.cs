using System.Text;
using TwoLayerChainSim.Studies.Statistics;

namespace TwoLayerChainSim.Studies.Tables;

/// <summary>A column of a table.</summary>
/// <param name="Name">The name, with the unit last, such as <c>delay_s</c>.</param>
/// <param name="Type">
/// The type of the values: <c>string</c>, <c>integer</c> or <c>number</c>. It is written to the data dictionary, the
/// file datapackage.json that describes the CSV files. It is empty for a column that is only displayed.
/// </param>
/// <param name="Description">The meaning and unit of the values; empty for a column that is only displayed.</param>
internal record Column(string Name, string Type = "", string Description = "")
{
    /// <summary>Creates a column that is only displayed, and so needs no type or description.</summary>
    public static implicit operator Column(string name) => new(name);
}

/// <summary>A column that computes its cell from the object behind each row.</summary>
/// <typeparam name="TRow">The type of these objects.</typeparam>
/// <param name="Name">The name, with the unit last, such as <c>delay_s</c>.</param>
/// <param name="Type">The type in the data dictionary: <c>string</c>, <c>integer</c> or <c>number</c>.</param>
/// <param name="Description">The meaning and unit of the values.</param>
/// <param name="Cell">The function that computes the column's value in a row.</param>
internal sealed record Column<TRow>(string Name, string Type, string Description, Func<TRow, ResultCell> Cell)
    : Column(Name, Type, Description)
{
    /// <summary>Creates a column that is only displayed, and so needs no type or description.</summary>
    public Column(string name, Func<TRow, ResultCell> cell)
        : this(name, "", "", cell)
    {
    }
}

/// <summary>
/// A table of results, from which terminal output, CSV, JSON, the report and the data dictionary are generated.
/// </summary>
/// <param name="Name">The identifier of the table, such as <c>plan</c>.</param>
/// <param name="Title">A few words that describe the contents.</param>
/// <param name="Rows">Rows with one cell for each column.</param>
internal sealed record ResultTable(
    string Name, string Title, ImmutableArray<Column> Columns, ImmutableArray<ImmutableArray<ResultCell>> Rows)
{
    /// <summary>Number of leading columns that identify a row, at least 1. Default 1.</summary>
    public int KeyColumns { get; init; } = 1;

    /// <summary>True if the columns are a figure's curves or points. The title then says if any are cut.</summary>
    internal bool IsOfFigure { get; init; }

    /// <summary>True if the rows are values that the user listed. Only optional columns may then be cut.</summary>
    internal bool ListsAskedValues { get; init; }

    /// <summary>The number of last columns that a short answer omits before it wraps a name.</summary>
    internal int OptionalColumns { get; init; }

    /// <summary>True if the title says that the means have intervals.</summary>
    internal bool NamesIntervals { get; init; }

    /// <summary>The sentences below the table of a short answer, which explain or complete it.</summary>
    internal string Note { get; init; } = string.Empty;

    /// <summary>Creates a table with one row for each object.</summary>
    /// <typeparam name="TRow">The type of these objects.</typeparam>
    /// <param name="title">A few words that describe the contents.</param>
    public static ResultTable Of<TRow>(
        string name, string title, ImmutableArray<Column<TRow>> columns, IEnumerable<TRow> rows) =>
            new(name, title, [.. columns],
                [.. rows.Select(row => columns.Select(column => column.Cell(row)).ToImmutableArray())]);

    /// <summary>Returns the table as CSV text, without rounding.</summary>
    public string ToCsv()
    {
        using var text = new MemoryStream();
        WriteCsv(text);
        return Encoding.UTF8.GetString(text.GetBuffer(), 0, (int)text.Length);
    }

    /// <summary>Replaces the texts of the headings and cells.</summary>
    internal ResultTable MapTexts(Func<string, string> map)
    {
        ResultCell MapCell(ResultCell cell) => cell.Text is { } text ? cell with { Text = map(text) } : cell;
        return this with
        {
            Columns = [.. Columns.Select(column => column with { Name = map(column.Name) })],
            Rows = [.. Rows.Select(row => row.Select(MapCell).ToImmutableArray())],
        };
    }

    /// <summary>Writes the table as CSV, without rounding, and returns the number of rows.</summary>
    internal int WriteCsv(Stream text) => Csv.Write(text, Columns, Rows.Select(row => row.AsEnumerable()));
}

/// <summary>The means that a cell shows, in their order.</summary>
/// <param name="Unit">The unit of the estimates; <c>1</c> if they have none, or a heading names it.</param>
internal sealed record CellMeans(string Unit, params Estimate[] Estimates);

/// <summary>A cell of a result table: a text, a number, or a missing value.</summary>
internal readonly record struct ResultCell
{
    private ResultCell(string? text, double? number) => (Text, Number) = (text, number);

    /// <summary>A missing value.</summary>
    public static ResultCell Missing => default;

    /// <summary>The text; null for a number or a missing value.</summary>
    public string? Text { get; init; }

    /// <summary>The means behind the text for table.tex, which has room for their intervals; else null.</summary>
    public CellMeans? Means { get; init; }

    /// <summary>The finite number; null for a text or a missing value.</summary>
    public double? Number { get; }

    /// <summary>Returns the value without rounding; an empty string for a missing value.</summary>
    public override string ToString() => Text ?? CsvNumbers.Text(Number);

    /// <summary>Converts a text to a cell.</summary>
    public static implicit operator ResultCell(string? text) => new(text, null);

    /// <summary>Converts a number to a cell. NaN and infinities become missing values.</summary>
    public static implicit operator ResultCell(double? number) =>
        new(null, number is { } value && double.IsFinite(value) ? value : null);

    /// <summary>Converts a whole number to a cell.</summary>
    public static implicit operator ResultCell(int number) => new(null, number);
}
