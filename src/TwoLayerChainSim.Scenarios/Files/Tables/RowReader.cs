using System.Text;
using CsvHelper;

namespace TwoLayerChainSim.Scenarios.Files.Tables;

/// <summary>The division of a text into rows and cells, for every table that a user writes.</summary>
internal static class RowReader
{
    public const char Space = ' ';

    /// <summary>Streams the rows that are not empty. Each run of white space in a cell becomes one blank.</summary>
    /// <param name="open">Returns the text for each enumeration.</param>
    /// <param name="skipsComments">False if a row that begins with <c>#</c> may have data.</param>
    /// <param name="onComment">Receives the line number and the text of each comment.</param>
    /// <remarks>
    /// The lines that an open quotation mark would hide are rows with a <see cref="TableRow.Problem"/>. So a reader
    /// still finds its columns, and then refuses the first such row.
    /// </remarks>
    public static IEnumerable<TableRow> Split(
        Func<TextReader> open, char separator, bool skipsComments = true, Action<int, string>? onComment = null)
    {
        using var text = open();
        using var csv = CreateParser(skipsComments ? new SpreadsheetText(text, onComment) : text, separator);
        var previousWidth = 0;
        while (csv.Read())
        {
            var hasMarks = csv.RawRecord.Contains((byte)'"');
            var rawCells = hasMarks ? GetRawCells(csv) : null;
            if (rawCells is not null && QuotationMarks.HideCells(rawCells, separator, previousWidth))
            {
                foreach (var line in SplitWithoutMarks(rawCells, separator, (int)csv.LineNumber))
                {
                    yield return line;
                }

                continue;
            }

            var cells = Array.ConvertAll(csv.Current.ToArray(), ColumnHeading.NormaliseSpaces);
            if (Array.Exists(cells, cell => cell.Length > 0))
            {
                previousWidth = cells.Length;
                yield return new TableRow((int)csv.LineNumber, cells)
                {
                    RawCells = separator == Space ? rawCells : null,
                    MayHideRows = rawCells is not null && QuotationMarks.MayJoinRows(rawCells, separator),
                    IsFirstCellQuoted = rawCells is not null && rawCells[0].StartsWith('"'),
                };
            }
        }
    }

    /// <summary>Counts the cells of a row, without those that only align it.</summary>
    public static int CountCells(string[] cells, char separator) =>
        cells.Count(cell => separator != Space || cell.Length > 0);

    /// <summary>Finds the separator of a table whose headings cannot tell it, because they may be missing.</summary>
    public static char DetectSeparator(string text)
    {
        // The punctuation of a comment does not count.
        foreach (var line in text.AsSpan().EnumerateLines())
        {
            if (!line.StartsWith("# ") && line.ContainsAny(",;\t|"))
            {
                using var csv = CreateParser(new SpreadsheetText(new StringReader(text)), separator: null);
                csv.Read();
                return csv.Separator;
            }
        }

        return Space;
    }

    private static string[] GetRawCells(CsvReader csv) =>
        [.. Enumerable.Range(0, csv.FieldCount).Select(column => Encoding.UTF8.GetString(csv.GetRawSpan(column)))];

    private static IEnumerable<TableRow> SplitWithoutMarks(string[] rawCells, char separator, int firstLine)
    {
        var problem = new RowProblem(firstLine, "a quotation mark is not closed; close it, or remove it");
        using var lines = new StringReader(string.Join(separator, rawCells));
        for (var number = firstLine; lines.ReadLine() is { } line; number++)
        {
            var cells = Array.ConvertAll(line.Replace("\"", "").Split(separator), ColumnHeading.NormaliseSpaces);
            var row = new TableRow(number, cells) { Problem = problem };
            if (row.Length > 0)
            {
                yield return row;
            }
        }
    }

    private static CsvReader CreateParser(TextReader text, char? separator) => CsvReader.Create(
        text,
        new CsvReaderOptions
        {
            CommentPrefix = text is SpreadsheetText ? '#' : null,
            HasHeader = false,
            Separator = separator,
            TrackLineNumbers = true,
            TrimWhitespace = true,
        });
}
