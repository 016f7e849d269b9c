using System.Text.RegularExpressions;
using CsvHelper;

namespace TwoLayerChainSim.Model.World;

/// <summary>
/// A text reader that passes CSV text through, but puts quotation marks around a spreadsheet error value, such as
/// <c>#DIV/0!</c>, at the start of a line. The CSV parser then reads it as a cell, which is reported as invalid,
/// instead of silently skipping the row as a <c>#</c> comment.
/// </summary>
internal sealed partial class SpreadsheetText(TextReader text) : TextReader
{
    private const int MaximumTitleRows = 20;

    private ReadOnlyMemory<char> _restOfLine;

    /// <summary>Returns the first rows, split at each separator in turn. Rows above the headings are titles.</summary>
    public static IEnumerable<(char Separator, int Index, (int Line, string[] Cells) Row)> ListPossibleHeadings(
        string text) =>
        from separator in ",;\t| "
        from row in ReadRows(text, separator).Take(MaximumTitleRows).Index()
        select (separator, row.Index, row.Item);

    /// <summary>Returns the rows that are neither empty nor comments.</summary>
    public static IEnumerable<(int Line, string[] Cells)> ReadRows(string text, char separator) =>
        ReadRows(() => new StringReader(text), separator);

    /// <inheritdoc cref="ReadRows(string, char)"/>
    /// <param name="open">Returns the text for each enumeration.</param>
    public static IEnumerable<(int Line, string[] Cells)> ReadRows(Func<TextReader> open, char separator)
    {
        using var table = new SpreadsheetText(open());
        using var csv = CsvReader.Create(table, new CsvReaderOptions
        {
            CommentPrefix = '#',
            HasHeader = false,
            Separator = separator,
            TrackLineNumbers = true,
            TrimWhitespace = true,
        });
        while (csv.Read())
        {
            var cells = Array.ConvertAll(csv.Current.ToArray(), ColumnHeading.NormaliseSpaces);
            if (Array.Exists(cells, cell => cell.Length > 0))
            {
                // Several spaces in a row align the columns; they do not enclose empty cells.
                yield return ((int)csv.LineNumber, separator == ' ' ? [.. cells.Where(cell => cell != "")] : cells);
            }
        }
    }

    /// <summary>Returns the problem of a row that has more cells than headings; null if it has not.</summary>
    public static string? DescribeExtraCells(string[] cells, int headings) =>
        cells.Length > headings && cells.Skip(headings).Any(cell => cell.Length > 0)
            ? $"found {cells.Length} cells below {headings} headings; "
                + "put quotation marks around a cell that contains the separator"
            : null;

    /// <summary>Returns true for a spreadsheet's error value.</summary>
    public static bool IsError(string cell) => LeadingError().IsMatch($"{cell} ");

    public override int Read(char[] buffer, int index, int count) => Read(buffer.AsSpan(index, count));

    public override int Read(Span<char> buffer)
    {
        var filled = 0;
        while (filled < buffer.Length && TryFillLine())
        {
            var count = Math.Min(buffer.Length - filled, _restOfLine.Length);
            _restOfLine.Span[..count].CopyTo(buffer[filled..]);
            _restOfLine = _restOfLine[count..];
            filled += count;
        }

        return filled;
    }

    private bool TryFillLine()
    {
        if (_restOfLine.IsEmpty && text.ReadLine() is { } line)
        {
            _restOfLine = $"{LeadingError().Replace(line, "\"$0\"")}\n".AsMemory();
        }

        return !_restOfLine.IsEmpty;
    }

    /// <summary>Matches error values in several languages, such as #N/A, #NV, #REF! and #¡VALOR!.</summary>
    [GeneratedRegex(@"\A#(N/[AD]|NV|[¡¿]?[\p{Lu}/0]+[!?])(?=[,;|\s])")]
    private static partial Regex LeadingError();
}
