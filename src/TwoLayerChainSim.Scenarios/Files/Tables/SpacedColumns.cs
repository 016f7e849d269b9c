namespace TwoLayerChainSim.Scenarios.Files.Tables;

/// <summary>The columns of a table that spaces separate. Only the positions in a short row show its gaps.</summary>
/// <remarks>Rows arrive in the order of the file, with an empty cell for each further space.</remarks>
/// <param name="first">The row of headings, or else the first row of values.</param>
/// <param name="onGuess">Receives the line of each short row whose spaces do not show the gap.</param>
internal sealed class SpacedColumns(TableRow first, Action<int>? onGuess = null)
{
    private readonly List<Word> _headings = JoinUnits(FindWords(first));
    private TableRow? _lastFullRow;

    public string[] Headings => [.. _headings.Select(heading => heading.Text)];

    /// <summary>Adds a first column without a heading, above the name with which a row of a square begins.</summary>
    public void AddCorner(TableRow padded) => _headings.Insert(0, FindWords(padded)[0] with { Text = "" });

    /// <summary>Returns a row with each cell in its column, or with a problem if that is unclear.</summary>
    public TableRow Align(TableRow padded)
    {
        var row = padded.RemoveEmptyCells();
        if (row.Cells.Length == _headings.Count)
        {
            _lastFullRow = padded;
        }

        if (row.Cells.Length >= _headings.Count || row.Problem is not null)
        {
            return row;
        }

        var words = FindWords(padded);
        if (words.Count == _headings.Count)
        {
            return row with { Cells = [.. words.Select(word => word.Text)] };
        }

        // A program that separates cells by one space writes two around a gap.
        if (padded.Cells.Length == _headings.Count && (_lastFullRow ?? first).Cells.Length <= _headings.Count)
        {
            return padded;
        }

        // Without padding, a row matches the one above only by chance.
        var above = _lastFullRow is not null && padded.Cells.Contains("") ? FindWords(_lastFullRow) : _headings;
        if ((Place(words, _headings) ?? Place(words, above)) is { } cells)
        {
            return row with { Cells = cells };
        }

        if (words.Zip(_headings).All(pair => pair.First.Overlaps(pair.Second)))
        {
            return row;
        }

        if (ListSpacings(words).Distinct().Count() > 1)
        {
            return row with { Problem = new(row.Line, DescribeShortRow(words.Count, _headings.Count)) };
        }

        onGuess?.Invoke(row.Line);
        return row;
    }

    public static string DescribeShortRow(int cells, int columns) =>
        $"found {cells} cells for {columns} columns, and spaces do not show which are empty; write NA for a gap";

    /// <summary>Puts each word below the one with the same left or right edge; null if a word has none.</summary>
    private static string[]? Place(List<Word> words, List<Word> columns)
    {
        string[] cells = [.. columns.Select(_ => "")];
        var column = -1;
        foreach (var word in words)
        {
            column = columns.FindIndex(column + 1, word.Overlaps);
            if (column < 0 || (columns[column].Start != word.Start && columns[column].End != word.End))
            {
                return null;
            }

            cells[column] = word.Text;
        }

        return cells;
    }

    private static IEnumerable<int> ListSpacings(List<Word> words) =>
        words.Zip(words.Skip(1), (left, right) => right.Start - left.End);

    private static List<Word> FindWords(TableRow padded)
    {
        List<Word> words = [];
        var start = 0;
        foreach (var (text, raw) in padded.Cells.Zip(padded.RawCells ?? padded.Cells))
        {
            if (raw.Length > 0)
            {
                words.Add(new Word(text, start, start + raw.Length));
            }

            start += raw.Length + 1;
        }

        return words;
    }

    /// <summary>Restores headings such as "rate (Mbit/s)", which a separating space has divided.</summary>
    private static List<Word> JoinUnits(List<Word> words)
    {
        List<Word> headings = [];
        foreach (var word in words)
        {
            if (headings.Count > 0 && UnicodeForms.MakeNarrow(word.Text) is ['(', .., ')'] or ['[', .., ']'])
            {
                headings[^1] = new Word($"{headings[^1].Text} {word.Text}", headings[^1].Start, word.End);
            }
            else
            {
                headings.Add(word);
            }
        }

        return headings;
    }

    private sealed record Word(string Text, int Start, int End)
    {
        public bool Overlaps(Word other) => Start < other.End && other.Start < End;
    }
}
