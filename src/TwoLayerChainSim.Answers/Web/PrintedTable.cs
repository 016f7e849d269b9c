using System.Text.RegularExpressions;
using TwoLayerChainSim.Studies.Tables;

namespace TwoLayerChainSim.Answers.Web;

/// <param name="IsNumeric">True if most cells begin with a number, so that the column is aligned right.</param>
internal sealed record PrintedColumn(string Header, string[] Cells, bool IsNumeric);

/// <summary>A table as a document shows it: with rounded numbers, and each text on one line.</summary>
internal sealed partial class PrintedTable(ResultTable table)
{
    public string Title { get; } = Flatten(table.Title);

    public PrintedColumn[] Columns { get; } =
        [.. table.Columns.Select((column, i) => CreateColumn(column.Name, table.Rows.Select(row => row[i])))];

    public IEnumerable<IEnumerable<string>> Rows =>
        Columns[0].Cells.Select((_, row) => Columns.Select(column => column.Cells[row]));

    /// <summary>Returns the text of a cell. A long fraction is rounded to four digits.</summary>
    public static string Format(ResultCell cell) =>
        cell.Number is { } number && !double.IsInteger(number) && cell.ToString().Length > 6
            ? EstimateText.Significant(number, digits: 4)
            : cell.ToString();

    private static PrintedColumn CreateColumn(string name, IEnumerable<ResultCell> cells)
    {
        string[] texts = [.. cells.Select(Format).Select(Flatten)];
        var isNumeric = 2 * texts.Count(text => NumberStart().IsMatch(text)) >= texts.Count(text => text.Length > 0);
        return new PrintedColumn(Flatten(name), texts, isNumeric);
    }

    private static string Flatten(string text) => Gap().Replace(text, " ").Trim();

    [GeneratedRegex(@"[\s\p{Cc}]+")]
    private static partial Regex Gap();

    [GeneratedRegex("^[<>≤≥ +−-]*[0-9]")]
    private static partial Regex NumberStart();
}
