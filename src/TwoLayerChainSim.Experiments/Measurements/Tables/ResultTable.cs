using System.Text;

namespace TwoLayerChainSim.Experiments.Measurements;

/// <summary>A column of a table.</summary>
/// <param name="Name">Its name, with the unit last, such as <c>delay_s</c>.</param>
/// <param name="Type">
/// Its type in Table Schema: <c>string</c>, <c>integer</c> or <c>number</c>; empty on the screen.
/// </param>
/// <param name="Description">What it holds, with the unit; empty on the screen.</param>
public record Column(string Name, string Type = "", string Description = "")
{
    /// <summary>A column for the screen.</summary>
    public static implicit operator Column(string name) => new(name);
}

/// <summary>A column whose cells follow from rows.</summary>
/// <typeparam name="TRow">What a row is about.</typeparam>
/// <param name="Name">Its name, with the unit last, such as <c>delay_s</c>.</param>
/// <param name="Type">Its type in Table Schema: <c>string</c>, <c>integer</c> or <c>number</c>.</param>
/// <param name="Description">What it holds, with the unit.</param>
public sealed record Column<TRow>(string Name, string Type, string Description, Func<TRow, ResultCell> Cell)
    : Column(Name, Type, Description)
{
    /// <summary>A column for people.</summary>
    public Column(string name, Func<TRow, ResultCell> cell)
        : this(name, "", "", cell)
    {
    }
}

/// <summary>
/// A table, from which the screen (rounded), CSV, JSON, the report and the data dictionary are written.
/// </summary>
/// <param name="Title">What it holds, in a few words.</param>
/// <param name="Rows">Rows with one cell for each column.</param>
public sealed record ResultTable(
    string Name, string Title, ImmutableArray<Column> Columns, ImmutableArray<ImmutableArray<ResultCell>> Rows)
{
    /// <summary>Leading columns that say what a row is about, at least 1. Default 1.</summary>
    public int KeyColumns { get; init; } = 1;

    /// <summary>A table whose cells follow from its rows.</summary>
    /// <typeparam name="TRow">What a row is about.</typeparam>
    /// <param name="title">What it holds, in a few words.</param>
    public static ResultTable Of<TRow>(
        string name, string title, ImmutableArray<Column<TRow>> columns, IEnumerable<TRow> rows) =>
            new(name, title, [.. columns],
                [.. rows.Select(row => columns.Select(column => column.Cell(row)).ToImmutableArray())]);

    /// <summary>The exact table as CSV text.</summary>
    public string ToCsv()
    {
        using var text = new MemoryStream();
        WriteCsv(text);
        return Encoding.UTF8.GetString(text.GetBuffer(), 0, (int)text.Length);
    }

    /// <summary>Writes the table as CSV, without rounding, and returns the number of rows.</summary>
    internal int WriteCsv(Stream text) => Csv.Write(text, Columns, Rows.Select(row => row.AsEnumerable()));
}

/// <summary>A text, a number, or nothing.</summary>
public readonly record struct ResultCell
{
    private ResultCell(string? text, double? number) => (Text, Number) = (text, number);

    /// <summary>A missing value.</summary>
    public static ResultCell Missing => default;

    /// <summary>The text; null for a number or nothing.</summary>
    public string? Text { get; }

    /// <summary>The number, finite; null for a text or nothing.</summary>
    public double? Number { get; }

    /// <summary>The exact value; empty for nothing.</summary>
    public override string ToString() => Text ?? CsvNumbers.Text(Number);

    /// <summary>A cell with text.</summary>
    public static implicit operator ResultCell(string? text) => new(text, null);

    /// <summary>A cell with a number; NaN and infinities become an empty cell.</summary>
    public static implicit operator ResultCell(double? number) =>
        new(null, number is { } value && double.IsFinite(value) ? value : null);

    /// <summary>A cell with a number.</summary>
    public static implicit operator ResultCell(int number) => new(null, number);
}
