using CsvHelper;

namespace TwoLayerChainSim.Model.Tables;

/// <summary>The division of a text into rows and cells, for every table that a user writes.</summary>
internal static class RowReader
{
    public const char Space = ' ';

    /// <summary>Streams the rows that are not empty. Each run of white space in a cell becomes one blank.</summary>
    /// <param name="open">Returns the text for each enumeration.</param>
    /// <param name="skipsComments">False if a row that begins with <c>#</c> may have data.</param>
    /// <exception cref="CsvFormatException">A quotation mark is not closed.</exception>
    public static IEnumerable<TableRow> Split(Func<TextReader> open, char separator, bool skipsComments = true)
    {
        using var text = open();
        using var csv = CreateParser(text, separator, skipsComments);
        while (csv.Read())
        {
            var cells = Array.ConvertAll(csv.Current.ToArray(), ColumnHeading.NormaliseSpaces);
            if (Array.Exists(cells, cell => cell.Length > 0))
            {
                yield return new TableRow((int)csv.LineNumber, cells);
            }
        }
    }

    /// <summary>Returns the first rows, up to any quotation mark that is not closed.</summary>
    /// <remarks>Another separator may then fit. If this one does, reading all rows reports the error.</remarks>
    public static List<TableRow> TakeOpening(IEnumerable<TableRow> rows, int count)
    {
        var opening = new List<TableRow>();
        try
        {
            opening.AddRange(rows.Take(count));
        }
        catch (CsvFormatException)
        {
            return opening;
        }

        return opening;
    }

    /// <summary>Finds the separator of a table whose headings cannot tell it, because they may be missing.</summary>
    public static char DetectSeparator(string text)
    {
        // The punctuation of a comment does not count.
        foreach (var line in text.AsSpan().EnumerateLines())
        {
            if (!line.StartsWith("# ") && line.ContainsAny(",;\t|"))
            {
                using var csv = CreateParser(new StringReader(text), separator: null, skipsComments: true);
                csv.Read();
                return csv.Separator;
            }
        }

        return Space;
    }

    private static CsvReader CreateParser(TextReader text, char? separator, bool skipsComments) => CsvReader.Create(
        skipsComments ? new SpreadsheetText(text) : text,
        new CsvReaderOptions
        {
            CommentPrefix = skipsComments ? '#' : null,
            HasHeader = false,
            Separator = separator,
            TrackLineNumbers = true,
            TrimWhitespace = true,
        });
}
