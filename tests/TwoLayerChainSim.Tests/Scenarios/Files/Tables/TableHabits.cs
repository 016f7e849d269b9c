using System.IO.Compression;
using System.Text;
using System.Text.RegularExpressions;

namespace TwoLayerChainSim.Tests.Scenarios.Files.Tables;

/// <summary>The ways in which people and programs write a table, without changing what it says.</summary>
[Flags]
internal enum Habit
{
    None = 0,
    Title = 1,
    Comment = 2,
    RowOfUnits = 4,
    DecimalComma = 8,
    Quotes = 16,
    Padding = 32,
    WindowsLines = 64,
    EmptyRows = 128,
    RepeatedHeadings = 256,
    Capitals = 512,
    ByteOrderMark = 1024,
    Utf16 = 2048,
    Gzip = 4096,
    All = 8191,
}

/// <summary>The writer of a clean table in other habits.</summary>
internal sealed partial record TableHabits(Habit Habits, char Separator = ',', string Gap = "")
{
    public static readonly char[] Separators = [',', ';', '\t', '|', ' '];

    public static readonly string[] Gaps = ["NA", "N/A", "#N/A", "<NA>", "NaN", "nan", "null", "NULL", "?"];

    /// <summary>Lists each habit alone, and then random combinations.</summary>
    public static IEnumerable<TableHabits> List(int seed, int combinations)
    {
        var random = new Random(seed);
        return
        [
            .. Separators.Select(separator => new TableHabits(Habit.None, separator, Gaps[0])),
            .. Gaps.Select(gap => new TableHabits(Habit.None, Gap: gap)),
            .. Enum.GetValues<Habit>().Select(habit => new TableHabits(habit, Separator: ';')),
            .. Enumerable.Range(0, combinations).Select(_ => new TableHabits(
                (Habit)random.Next((int)Habit.All + 1), random.GetItems(Separators, 1)[0],
                random.GetItems(Gaps, 1)[0])),
        ];
    }

    /// <param name="clean">Rows with commas, whose headings have their units in brackets.</param>
    public void Write(string path, string[] clean)
    {
        List<string[]> rows = [.. clean.Select(row => row.Split(','))];
        rows = [rows[0], .. rows.Skip(1).Select(row => Array.ConvertAll(row, FormatValue))];
        var headings = Array.ConvertAll(rows[0], heading => Has(Habit.Capitals) ? Capitalise(heading) : heading);
        rows[0] = headings;

        // Spaces cannot show an empty cell, which a row of units has below each name.
        if (Has(Habit.RowOfUnits) && Separator != ' ' && headings.Any(Unit().IsMatch))
        {
            rows[0] = Array.ConvertAll(headings, heading => Unit().Replace(heading, ""));
            rows.Insert(1, Array.ConvertAll(headings, heading => Unit().Match(heading).Groups[1].Value));
        }

        if (Has(Habit.RepeatedHeadings))
        {
            rows.Insert(rows.Count - 1, rows[0]);
        }

        var lines = rows.ConvertAll(row => string.Join(Separator, row.Select(FormatCell)));
        if (Has(Habit.EmptyRows))
        {
            lines.InsertRange(lines.Count - 1, ["", new string(Separator, headings.Length - 1)]);
        }

        lines.InsertRange(0, Has(Habit.Title) ? ["Survey of May", ""] : []);
        lines.InsertRange(0, Has(Habit.Comment) ? ["# exported on Monday"] : []);
        using var file = File.Create(path);
        using Stream stream = Has(Habit.Gzip) ? new GZipStream(file, CompressionLevel.Fastest) : file;
        var encoding = Has(Habit.Utf16) ? Encoding.Unicode : new UTF8Encoding(Has(Habit.ByteOrderMark));
        using var writer = new StreamWriter(stream, encoding) { NewLine = Has(Habit.WindowsLines) ? "\r\n" : "\n" };
        lines.ForEach(writer.WriteLine);
    }

    private static string Capitalise(string heading) =>
        Unit().Replace(heading, "").ToUpperInvariant() + Unit().Match(heading).Value;

    private bool Has(Habit habit) => Habits.HasFlag(habit);

    private string FormatValue(string cell) =>
        cell.Length == 0 ? Gap : Has(Habit.DecimalComma) ? cell.Replace('.', ',') : cell;

    private string FormatCell(string cell)
    {
        var needsQuotes = Has(Habit.Quotes) || cell.Contains(Separator);
        return needsQuotes ? $"\"{cell}\"" : Has(Habit.Padding) ? $" {cell} " : cell;
    }

    [GeneratedRegex(@" \((.*)\)")]
    private static partial Regex Unit();
}
