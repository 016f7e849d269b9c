using System.Runtime.InteropServices;
using CsvHelper;
using TwoLayerChainSim.Model;
using TwoLayerChainSim.Model.Learning;
using TwoLayerChainSim.Model.World;

namespace TwoLayerChainSim.Experiments.Scenario;

/// <summary>The cells of a CSV table with headings, without its titles, comments and empty rows.</summary>
internal sealed class TableText
{
    public const int MaximumRows = 2_000_000;
    public const int MaximumColumns = 2_000;

    /// <summary>The first rows, from which the separator and the headings are found.</summary>
    private const int OpeningRows = 60;

    // A string for each cell would take several times the memory.
    private readonly List<char> _characters = [];
    private readonly List<int> _cellStarts = [0];
    private readonly List<int> _lines = [];
    private readonly string _path;
    private readonly int _headingLine;

    /// <exception cref="DataFormatException">The text is no table, or too large.</exception>
    public TableText(string path, string text)
    {
        _path = path;
        var openings = "\t;|,".Select(separator => FindHeadings(text, separator));
        (Separator, _headingLine, Headings) = openings.MaxBy(opening => opening.Headings.Length);
        if (Headings.Length is < 2 or > MaximumColumns)
        {
            throw CreateError(
                $"found {Headings.Length} columns; expected a CSV table with 2 to {MaximumColumns} headings");
        }

        if (text.AsSpan().Count('\n') > MaximumRows + OpeningRows)
        {
            throw CreateError($"found more than {MaximumRows} rows; keep a sample of them");
        }

        try
        {
            foreach (var (line, cells) in ReadRows(text, Separator).Where(row => row.Line > _headingLine))
            {
                Add(line, cells);
            }
        }
        catch (CsvFormatException failure)
        {
            throw new DataFormatException($"{path}:{failure.LineNumber}: a quotation mark is not closed; close it");
        }
    }

    public char Separator { get; }

    public string[] Headings { get; }

    /// <summary>The line of each row in the file.</summary>
    public IReadOnlyList<int> Lines => _lines;

    /// <summary>Lists the first few of the user's names for a message.</summary>
    public static string Quote(IEnumerable<string> names, int limit = 5)
    {
        string[] all = [.. names.Select(name => $"'{InputFile.Quote(name)}'")];
        return string.Join(", ", all.Take(limit)) + (all.Length > limit ? $" and {all.Length - limit} more" : "");
    }

    public string GetCell(int row, int column)
    {
        var cell = (row * Headings.Length) + column;
        return new string(CollectionsMarshal.AsSpan(_characters)[_cellStarts[cell].._cellStarts[cell + 1]]);
    }

    /// <summary>Returns the column with a heading, in any case.</summary>
    public int FindColumn(string name, string option)
    {
        int[] Find(StringComparison comparison) =>
            [.. Headings.Index().Where(one => one.Item.Equals(Clean(name), comparison)).Select(one => one.Index)];

        return (Find(StringComparison.Ordinal), Find(StringComparison.OrdinalIgnoreCase)) switch
        {
            ([var exact], _) => exact,
            (_, [var only]) => only,
            (_, []) => throw CreateError(
                $"{option}: found no column {Quote([name])}; the headings are {Quote(Headings, limit: 30)}"),
            _ => throw CreateError($"{option}: several columns are called {Quote([name])}; rename the others"),
        };
    }

    /// <param name="row">The row whose line the message names; null for the headings.</param>
    public DataFormatException CreateError(string problem, int? row = null) =>
        new($"{_path}:{(row is { } index ? _lines[index] : _headingLine)}: {problem}");

    /// <summary>Finds the first row that has as many cells as most, and more text than a title.</summary>
    private static (char Separator, int Line, string[] Headings) FindHeadings(string text, char separator)
    {
        var rows = new List<(int Line, string[] Cells)>();
        try
        {
            rows.AddRange(ReadRows(text, separator).Take(OpeningRows));
        }
        catch (CsvFormatException)
        {
            // Another separator may fit. If this one does, reading all rows reports the error.
        }

        static int CountTexts(string[] cells) => cells.Count(cell => cell.Length > 0);
        var usual = rows.Select(row => CountTexts(row.Cells)).Order().ElementAtOrDefault(rows.Count / 2);

        // A column of row numbers may lack its heading. Decimal commas may split a row into more cells than headings.
        var (line, cells) = rows.Find(row => CountTexts(row.Cells) >= Math.Max(2, usual - 1));
        var hasWords = cells is not null && cells.Any(cell => CellNumbers.ReadBelowThousand(cell) is null);
        var isSplitWrongly = separator == ',' && cells?.Count(cell => cell.AsSpan().ContainsAny(';', '\t')) > usual / 2;
        return hasWords && usual > 1 && !isSplitWrongly ? (separator, line, cells!) : (separator, 1, []);
    }

    private static IEnumerable<(int Line, string[] Cells)> ReadRows(string text, char separator)
    {
        var options = new CsvReaderOptions
        {
            HasHeader = false,
            Separator = separator,
            TrackLineNumbers = true,
            TrimWhitespace = true,
        };
        using var csv = CsvReader.Create(new StringReader(text), options);
        while (csv.Read())
        {
            var cells = Array.ConvertAll(csv.Current.ToArray(), Clean);
            if (Array.Exists(cells, cell => cell.Length > 0))
            {
                yield return ((int)csv.LineNumber, cells);
            }
        }
    }

    private static string Clean(string cell) =>
        cell.AsSpan().ContainsAnyExceptInRange('!', '~') ? ColumnHeading.NormaliseSpaces(cell) : cell;

    private void Add(int line, string[] cells)
    {
        // Headings repeat where files were joined. A row that begins with "#17" has data.
        var isComment = cells[0].StartsWith('#') && cells.Length < Headings.Length;
        if (isComment || cells.SequenceEqual(Headings))
        {
            return;
        }

        _lines.Add(line);
        if (cells.Skip(Headings.Length).Any(cell => cell.Length > 0))
        {
            throw CreateError(
                $"found {cells.Length} cells below {Headings.Length} headings; "
                + "put quotation marks around a cell that contains the separator",
                row: _lines.Count - 1);
        }

        for (var column = 0; column < Headings.Length; column++)
        {
            _characters.AddRange(column < cells.Length ? cells[column].AsSpan() : []);
            _cellStarts.Add(_characters.Count);
        }
    }
}
