using Spectre.Console;
using Spectre.Console.Rendering;
using TwoLayerChainSim.Answers;
using TwoLayerChainSim.Answers.Formatting;
using TwoLayerChainSim.Studies.Statistics;
using TwoLayerChainSim.Studies.Tables;

namespace TwoLayerChainSim.Cli.Output;

/// <summary>The layout of tables and sentences as lines of plain text.</summary>
/// <remarks>
/// If a table is wider than the screen, column names break at underscores and long texts wrap. Columns that still do
/// not fit follow below in further blocks. Each block repeats the key columns, which identify a row.
/// </remarks>
internal static class TextTable
{
    /// <summary>The number of spaces after each column.</summary>
    private const int Gap = 2;

    /// <summary>The width of a vertical border line. A table has one before each column and one at its end.</summary>
    private const int Border = 1;

    private const int MinimumTextWidth = 12;

    private const int MaxHeaderLines = 3;

    /// <summary>The width up to which a text stays on one line at the cost of optional columns.</summary>
    private const int PreferredTextWidth = 24;

    /// <summary>Returns the lines of a table; a table without rows has none.</summary>
    /// <param name="width">The line width in characters, at least 40.</param>
    /// <param name="avoidsWrappedHeaders">True to give the headers as few lines as fit.</param>
    public static IEnumerable<string> ToLines(ResultTable table, int width, bool avoidsWrappedHeaders = false)
    {
        if (table.Rows.Length == 0)
        {
            return [];
        }

        var columns = CreateColumns(table);
        var title = ToLines(table.Title, width);
        TextColumn[] withRemarksBelow = [.. columns.Select(column => column.MoveRemarksDown())];
        if (avoidsWrappedHeaders && (FitHeaders(columns, width) ?? FitHeaders(withRemarksBelow, width)) is { } fitted)
        {
            return title.Concat(Render(CreateGrid(fitted, width), width));
        }

        return SplitIntoBlocks(columns, table.KeyColumns, width)
            .SelectMany((block, index) => (index == 0 ? title : [""]).Concat(Render(CreateGrid(block, width), width)));
    }

    /// <summary>Returns the lines of a word-wrapped sentence.</summary>
    public static IEnumerable<string> ToLines(string sentence, int width) =>
        Render(new Text(Phrases.BindUnits(sentence)), width);

    /// <summary>Returns a copy of a table with only the leading columns that fit side by side.</summary>
    public static ResultTable KeepColumnsThatFit(ResultTable table, int width)
    {
        if (table.Rows.Length == 0)
        {
            return table;
        }

        int CountFitting(TextColumn[] columns) => SplitIntoBlocks(columns, table.KeyColumns, width).First().Count;
        TextColumn[] narrowest = [.. CreateColumns(table).Select(column => column.MoveRemarksDown())];
        var required = narrowest.Length - table.OptionalColumns;
        if (!table.ListsAskedValues)
        {
            required = Math.Min(required, CountFitting(narrowest));
        }

        var count = Math.Max(required, CountFitting([.. narrowest.Select(column => column.Widen())]));
        var (shown, all) = (count - table.KeyColumns, table.Columns.Length - table.KeyColumns);
        return table with
        {
            Title = table.Title + (table.IsOfFigure && shown < all ? $" (first {shown} of {all} columns)" : ""),
            Columns = table.Columns[..count],
            Rows = [.. table.Rows.Select(row => row[..count])],
        };
    }

    /// <summary>Returns the columns with the lowest headers that fit; null if cells would have to wrap.</summary>
    private static TextColumn[]? FitHeaders(TextColumn[] columns, int width)
    {
        var layouts = Enumerable.Range(1, MaxHeaderLines)
            .Select(lines => Array.ConvertAll(columns, column => column.FitHeaderInto(lines))).ToList();

        // As a last resort, the blank gap after the last column gives way.
        return layouts.Find(layout => MeasureWidth(layout) <= width)
            ?? layouts.Find(layout => MeasureWidth(layout) <= width + Gap);
    }

    private static int MeasureWidth(IEnumerable<TextColumn> columns) =>
        columns.Sum(column => column.MinimumWidth + Gap + Border) + Border;

    private static TextColumn[] CreateColumns(ResultTable table) =>
        [.. table.Columns.Select((column, i) => TextColumn.Create(column.Name, [.. table.Rows.Select(row => row[i])]))];

    /// <summary>Splits the columns into blocks, each with the key columns and as many other columns as fit.</summary>
    private static IEnumerable<IReadOnlyList<TextColumn>> SplitIntoBlocks(
        TextColumn[] columns, int keyColumns, int width)
    {
        var block = columns[..keyColumns].ToList();
        foreach (var column in columns[keyColumns..])
        {
            if (block.Count > keyColumns && MeasureWidth(block.Append(column)) > width)
            {
                yield return block;
                block = [.. columns[..keyColumns]];
            }

            block.Add(column);
        }

        yield return block;
    }

    private static Table CreateGrid(IReadOnlyList<TextColumn> columns, int width)
    {
        // The gap after the last column is blank, so it shrinks if that keeps a name on one line.
        var cells = columns.Sum(column => column.IsFixed ? column.MinimumWidth : column.FullWidth);
        var excess = cells + (columns.Count * (Gap + Border)) + Border - width;
        var lastGap = excess is > 0 and <= Gap ? Gap - excess : Gap;
        var grid = new Table { Border = TableBorder.Simple };
        foreach (var column in columns)
        {
            grid.AddColumn(new TableColumn(new Text(column.Header))
            {
                Alignment = column.IsNumeric ? Justify.Right : Justify.Left,
                Width = column.IsFixed ? column.MinimumWidth : null,
                Padding = new Padding(left: 0, top: 0, right: column == columns[^1] ? lastGap : Gap, bottom: 0),
            });
        }

        for (var row = 0; row < columns[0].Cells.Length; row++)
        {
            grid.AddRow(columns.Select(column => new Text(column.Cells[row])));
        }

        return grid;
    }

    private static IEnumerable<string> Render(IRenderable content, int width)
    {
        using var text = new StringWriter(CultureInfo.InvariantCulture);
        var console = AnsiConsole.Create(new AnsiConsoleSettings
        {
            Ansi = AnsiSupport.No,
            ColorSystem = ColorSystemSupport.NoColors,
            Interactive = InteractionSupport.No,
            Out = new AnsiConsoleOutput(text),
        });
        console.Profile.Width = width;
        console.Write(content);
        var lines = text.ToString().Replace(Phrases.BoundSpace, ' ').Split('\n');
        return [.. lines.Select(line => line.TrimEnd()).Where(line => line.Length > 0)];
    }

    private sealed record TextColumn(string Header, string[] Cells, bool IsNumeric)
    {
        /// <summary>The minimum width in characters. Numbers never wrap; headers and texts may.</summary>
        public int MinimumWidth { get; init; } = IsNumeric
            ? Math.Max(MeasureLines(Cells), Header.Split(' ').Max(word => word.Length))
            : Math.Min(MinimumTextWidth, Cells.Append(Header).Max(cell => cell.Length));

        /// <summary>True if the column has exactly its minimum width.</summary>
        public bool IsFixed { get; init; } = IsNumeric;

        /// <summary>The width in characters at which neither the header nor any cell wraps.</summary>
        public int FullWidth => MeasureLines(Cells.Append(Header));

        /// <summary>Returns the narrowest column whose cells do not wrap, given the lines of its header.</summary>
        public TextColumn FitHeaderInto(int lines)
        {
            var width = MeasureLines(Cells.Concat(Header.Split(' ')));
            while (Phrases.Wrap(Header, width).Count > lines)
            {
                width++;
            }

            return this with { MinimumWidth = width, IsFixed = true };
        }

        /// <summary>Gives a remark in brackets its own line, if it would widen the column.</summary>
        public TextColumn MoveRemarksDown()
        {
            var width = Cells.SelectMany(cell => cell.Split(" (", count: 2)).Max(part => part.Length);
            string Break(string cell) => cell.Length > width ? string.Join("\n(", cell.Split(" (", count: 2)) : cell;
            return new TextColumn(Header, [.. Cells.Select(Break)], IsNumeric);
        }

        public TextColumn Widen() =>
            IsNumeric ? this : this with { MinimumWidth = Math.Min(PreferredTextWidth, FullWidth) };

        public static TextColumn Create(string name, ResultCell[] cells)
        {
            var texts = RoundedNumbers.Format(cells);
            var isNumeric = texts.All(text => IsNumber(text) || text == DesignStatus.Stopped.ToWords());
            if (isNumeric && texts.Any(text => text.EndsWith('*')))
            {
                // The digits stay aligned beside a mark.
                texts = [.. texts.Select(text => text.EndsWith('*') ? text : text + Phrases.BoundSpace)];
            }

            return new TextColumn(name.Replace('_', ' '), texts, isNumeric);
        }

        private static int MeasureLines(IEnumerable<string> texts) =>
            texts.SelectMany(text => text.Split('\n')).Max(line => line.Length);

        /// <summary>Returns whether a cell has no value or starts with a number, as in "3.1 ± 0.2" or "> 3".</summary>
        private static bool IsNumber(string cell)
        {
            var firstWord = cell.TrimStart('>', '≥', '≤', ' ').Split(' ', '*', Phrases.BoundSpace)[0];

            // The typographic minus sign (U+2212) must become a hyphen to be parsed.
            return cell is "" or CurveTable.Missing
                || double.TryParse(firstWord.Replace('−', '-'), CultureInfo.InvariantCulture, out _);
        }
    }
}

/// <summary>
/// The rounding of a column's numbers for display. All cells get the same number of decimals: enough for four
/// significant digits of the largest number, but at least 2 and at most 9. Trailing decimals that are zero in every
/// number are dropped.
/// </summary>
internal static class RoundedNumbers
{
    private const int SignificantDigits = 4;
    private const int MinimumDecimals = 2;
    private const int MaximumDecimals = 9;

    /// <summary>The magnitude from which numbers are written with an exponent.</summary>
    private const double ExponentThreshold = 1e12;

    public static string[] Format(IReadOnlyList<ResultCell> column)
    {
        double[] magnitudes =
            [.. column.Where(cell => cell.Number is not null).Select(cell => Math.Abs(cell.Number!.Value))];
        var largest = magnitudes.DefaultIfEmpty(0).Max();
        var format = largest >= ExponentThreshold ? "G" + SignificantDigits : "F" + CountDecimals(largest, magnitudes);
        return
        [
            .. column.Select(cell => cell.Text ?? cell.Number?.ToString(format, CultureInfo.InvariantCulture) ?? ""),
        ];
    }

    private static int CountDecimals(double largest, double[] magnitudes)
    {
        var wanted = largest > 0
            ? Math.Clamp(SignificantDigits - 1 - (int)Math.Floor(Math.Log10(largest)), MinimumDecimals, MaximumDecimals)
            : 0;
        bool LosesNoDigit(int decimals) =>
            magnitudes.All(magnitude => Math.Round(magnitude, decimals) == Math.Round(magnitude, wanted));
        return Enumerable.Range(0, wanted).FirstOrDefault(LosesNoDigit, defaultValue: wanted);
    }
}
