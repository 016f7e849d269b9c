using TwoLayerChainSim.Model.Learning;

namespace TwoLayerChainSim.Scenarios.Files.Training;

/// <summary>The separator and the headings of one file, as its first rows show them.</summary>
/// <param name="Line">The line of the headings; without them, that of the first row.</param>
/// <param name="Headings">Without a row of headings, the positions from 1. Empty if the text is no table.</param>
internal sealed record TableLayout(char Separator, int Line, string[] Headings, bool HasHeadings)
{
    public const int OpeningRows = 60;

    private const char Space = RowReader.Space;

    /// <summary>The share of the first rows that must have equally many words in a table with spaces.</summary>
    private const double RegularShare = 0.9;

    private static readonly TableLayout None = new(',', Line: 1, Headings: [], HasHeadings: true);

    public bool HasSpaces => Separator == Space;

    public static TableLayout Find(string text, TableOptions options)
    {
        // Cells such as "a|b|c|d" can make a wrong separator give the most columns.
        var delimited = "\t;|,".Select(separator => FindDelimited(text, separator, options))
            .MaxBy(layout => (layout.HasHeading(options.Label), layout.Headings.Length))!;
        if (delimited.Headings.Length > 0 && (delimited.Line == 1 || delimited.HasHeading(options.Label)))
        {
            return delimited;
        }

        // Below headings that spaces separate, decimal commas look like separators.
        var spaced = FindSpaced(text, options);
        var isSpaced = spaced.Headings.Length > 0 && (delimited.Headings.Length == 0 || spaced.Line < delimited.Line);
        return isSpaced ? spaced : delimited;
    }

    /// <summary>Returns the column that a name gives by its position from 1; null if it is no position.</summary>
    public static int? FindPosition(string name, int width) =>
        int.TryParse(name, out var position) && position >= 1 && position <= width ? position - 1 : null;

    /// <summary>Removes the empty cells that only align a table with spaces. Single spaces may enclose a gap.</summary>
    public static string[] RemovePadding(string[] cells, int width) =>
        cells.Length == width ? cells : Array.FindAll(cells, cell => cell.Length > 0);

    /// <summary>Returns the rows below the headings.</summary>
    public IEnumerable<TableRow> ReadRows(string text) =>
        Split(text, Separator).Where(row => HasHeadings ? row.Line > Line : row.Line >= Line);

    /// <summary>Counts the rows below the headings much faster than reading them would.</summary>
    public int CountRows(string text)
    {
        char[] blanks = [Separator, ' ', '\t', '"'];
        var (line, rows, isInQuotes) = (0, 0, false);
        foreach (var characters in text.AsSpan().EnumerateLines())
        {
            line++;
            if (line > Line || (line == Line && !HasHeadings))
            {
                rows += !isInQuotes && characters.ContainsAnyExcept(blanks) ? 1 : 0;
                isInQuotes ^= characters.Count('"') % 2 == 1;
            }
        }

        return rows;
    }

    /// <summary>Finds the first row that has as many cells as most, and more text than a title.</summary>
    private static TableLayout FindDelimited(string text, char separator, TableOptions options)
    {
        var rows = ReadOpening(text, separator);
        var usual = FindUsualWidth(rows);

        // A column of row numbers may lack its heading. Decimal commas may split a row into more cells than headings.
        var first = rows.FindIndex(row => CountTexts(row) >= Math.Max(2, usual - 1));
        if (first < 0 || usual < 2)
        {
            return None;
        }

        var foreign = rows[first].Cells.Count(cell => cell.AsSpan().ContainsAny(';', '\t'));
        if (separator == ',' && foreign > usual / 2)
        {
            return None;
        }

        var withCorner = rows[first] with { Cells = ["", .. rows[first].Cells] };
        if (HasRowNames(rows[first..], separator) && IsHeadingRow(withCorner, rows[(first + 1)..], options))
        {
            return new TableLayout(separator, withCorner.Line, withCorner.Cells, HasHeadings: true);
        }

        if (IsHeadingRow(rows[first], rows[(first + 1)..], options))
        {
            return new TableLayout(separator, rows[first].Line, rows[first].Cells, HasHeadings: true);
        }

        // The first rows may have more gaps than most.
        var width = rows[first].Cells.Length;
        var start = rows.First(row => row.Cells.Length == width && CountTexts(row) >= 2);
        return CreateWithoutHeadings(separator, start.Line, width);
    }

    /// <summary>Returns true if the extra cell of each row is its name, and not a split number or a remark.</summary>
    private static bool HasRowNames(List<TableRow> rows, char separator)
    {
        var named = RowNames.ListNamedRows(rows);
        if (named.Length == 0)
        {
            return false;
        }

        if (rows[0].IsFirstCellQuoted && named.All(row => row.IsFirstCellQuoted))
        {
            return true;
        }

        var hasDecimalPoint = named.Any(row => row.Cells.Any(cell => cell.Contains('.') && CellNumbers.IsNumber(cell)));
        var mayHaveSplitNumbers = separator == ',' && !hasDecimalPoint;
        var beginsWithNames = named.All(row => IsWord(row[0])) || named.Index().All(IsNumberedFromOne);
        return beginsWithNames && !mayHaveSplitNumbers && !UselessColumns.NamesIdentifier(rows[0][0]);

        static bool IsNumberedFromOne((int Index, TableRow Row) row) => row.Row[0] == $"{row.Index + 1}";
    }

    private static TableLayout FindSpaced(string text, TableOptions options)
    {
        var padded = ReadOpening(text, Space);
        var width = FindUsualWidth(padded);
        var rows = padded.ConvertAll(row => row with { Cells = RemovePadding(row.Cells, width) });
        bool IsFull(TableRow row) => row.Cells.Length == width && !row.Cells[0].StartsWith('#');

        // A title may have as many words as the table has columns.
        var hasName = IsWord(options.Label) && options.Label != TableOptions.NoColumn;
        var named = hasName ? rows.FindIndex(row => IsFull(row) && ContainsName(row.Cells, options.Label)) : -1;
        var first = named >= 0 ? named : rows.FindIndex(IsFull);
        if (width < 2 || first < 0)
        {
            return None;
        }

        var below = rows[(first + 1)..];
        if (below.Count == 0 || below.Count(row => row.Cells.Length == width) < RegularShare * below.Count)
        {
            return None;
        }

        // NumPy writes its headings as a comment, and R leaves out that of the row numbers.
        var above = first == 0 ? [] : Array.FindAll(padded[first - 1].Cells, cell => cell is not ("" or "#"));
        var hasRowNames = below.DistinctBy(row => row.Cells[0]).Count() == below.Count;
        string[] headings = above.Length == width - 1 && hasRowNames ? ["", .. above] : above;
        if (IsHeadingRow(rows[first], below, options) && !ContainsName(headings, options.Label))
        {
            return new TableLayout(Space, rows[first].Line, rows[first].Cells, HasHeadings: true);
        }

        return headings.Length == width
            ? new TableLayout(Space, rows[first - 1].Line, headings, HasHeadings: true)
            : CreateWithoutHeadings(Space, rows[first].Line, width);
    }

    private static TableLayout CreateWithoutHeadings(char separator, int line, int width) => new(
        separator, line, [.. Enumerable.Range(1, width).Select(position => $"{position}")], HasHeadings: false);

    /// <summary>Returns whether a row differs from the rows below it as headings do.</summary>
    private static bool IsHeadingRow(TableRow row, List<TableRow> below, TableOptions options)
    {
        var label = ColumnHeading.NormaliseSpaces(options.Label);
        var position = FindPosition(label, row.Cells.Length);
        var namesLabel = label != TableOptions.NoColumn && ContainsName(row.Cells, label);
        if ((namesLabel && position is null) || HasNumberedHeadings(row, below))
        {
            return true;
        }

        if (namesLabel && HasAscendingHeadings(row, below))
        {
            return true;
        }

        // A word above numbers is a heading. Above categories, it is one unless it is a category itself.
        var others = below.FindAll(other => !other.Cells.SequenceEqual(row.Cells));
        var (recurring, unique) = (0, 0);
        foreach (var (column, word) in row.Cells.Index().Where(cell => IsWord(cell.Item)))
        {
            string[] cells =
                [.. others.Select(one => one.Cells.ElementAtOrDefault(column) ?? "").Where(cell => cell.Length > 0)];
            if (cells.Contains(word))
            {
                recurring++;
            }
            else if (cells.Any(CellNumbers.IsNumber) && !cells.Any(IsWord))
            {
                return true;
            }
            else if (2 * cells.Distinct().Count() < cells.Length)
            {
                unique++;
            }
        }

        if (unique > recurring || (others.Count == 0 && row.Cells.Any(IsWord)))
        {
            return true;
        }

        // In a row such as "name,1,2", the label may be a heading or a position. It is taken as the heading.
        return namesLabel && row.Cells[position!.Value] != label && recurring == 0 && MayNumberItsColumns(row);
    }

    private static bool MayNumberItsColumns(TableRow row) =>
        row.Cells.Any(IsWord)
        && row.Cells.Where(CellNumbers.IsNumber).All(cell => cell.All(char.IsAsciiDigit))
        && row.Cells.Distinct().Count() == row.Cells.Length;

    /// <summary>Returns true for the numbers that pandas writes as headings, or above its row numbers.</summary>
    private static bool HasNumberedHeadings(TableRow row, List<TableRow> below)
    {
        static bool CountsUp(IEnumerable<string> cells) => cells.Index().All(cell => cell.Item == $"{cell.Index}");

        var hasRowNumbers = row.Cells[0] is "" && CountsUp(below.Select(one => one.Cells[0]));
        return hasRowNumbers || (row.Cells.Length > 2 && CountsUp(row.Cells));
    }

    /// <summary>Returns true for the numbers that pandas leaves as headings after columns were dropped.</summary>
    private static bool HasAscendingHeadings(TableRow row, List<TableRow> below)
    {
        static bool Ascends(TableRow one)
        {
            var numbers = Array.ConvertAll(one.Cells, cell => int.TryParse(cell, out var number) ? number : -1);
            return numbers[0] >= 0 && numbers.Zip(numbers.Skip(1)).All(pair => pair.First < pair.Second);
        }

        // A row of values may ascend by chance, but then the classes and most other values recur below it.
        var recurring = row.Cells.Index().Count(cell => below.Any(one => one[cell.Index] == cell.Item));
        return row.Cells.Length > 2 && Ascends(row) && !below.Any(Ascends) && 2 * recurring < row.Cells.Length;
    }

    private static bool IsWord(string cell) => !CellNumbers.IsNumber(cell) && !Gaps.IsGap(cell);

    private static int CountTexts(TableRow row) => row.Cells.Count(cell => cell.Length > 0);

    private static int FindUsualWidth(List<TableRow> rows) =>
        rows.Select(CountTexts).Order().ElementAtOrDefault(rows.Count / 2);

    private static List<TableRow> ReadOpening(string text, char separator) =>
        [.. Split(text, separator).Take(OpeningRows)];

    private static IEnumerable<TableRow> Split(string text, char separator) => RowReader.Split(
        () => new StringReader(separator == Space ? text.Replace('\t', Space) : text), separator, skipsComments: false);

    private static bool ContainsName(string[] cells, string name) =>
        cells.Any(cell => UnicodeForms.MatchInAnyCase(cell, ColumnHeading.NormaliseSpaces(name)));

    private bool HasHeading(string name) => HasHeadings && ContainsName(Headings, name);
}
