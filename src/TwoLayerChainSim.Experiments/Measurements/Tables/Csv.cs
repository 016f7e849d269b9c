using CsvHelper;

namespace TwoLayerChainSim.Experiments.Measurements;

/// <summary>
/// CSV as all files have it: a line of column names, comma, LF, invariant culture, the same number of cells in every line, an
/// empty cell for a missing value.
/// </summary>
internal static class Csv
{
    private static readonly CsvWriterOptions WriteOptions = new() { NewLine = "\n" };

    private static readonly CsvReaderOptions ReadOptions = new()
    {
        Separator = ',',
        MalformedData = CsvMalformedDataHandling.Throw,
        FieldCountMismatch = CsvFieldCountHandling.Throw,
        TrackLineNumbers = true,
    };

    /// <summary>Writes UTF-8 row by row, so that a table may be long.</summary>
    /// <param name="rows">The rows, each with as many cells as there are columns.</param>
    /// <returns>Their number.</returns>
    public static int Write(Stream text, IReadOnlyList<Column> columns, IEnumerable<IEnumerable<ResultCell>> rows)
    {
        using var csv = CsvWriter.Create(text, WriteOptions, leaveOpen: true);
        csv.WriteRecord([.. columns.Select(column => column.Name)]);
        var count = 0;
        var record = new string[columns.Count];
        foreach (var cells in rows)
        {
            var place = 0;
            foreach (var cell in cells)
            {
                record[place++] = cell.ToString();
            }

            csv.WriteRecord(record);
            count++;
        }

        return count;
    }

    /// <summary>The rows of a sequence as they are, each written when it is passed on; the text is complete with the last one.</summary>
    /// <param name="written">Takes the number of rows at the end.</param>
    public static IEnumerable<TRow> Tee<TRow>(
        Stream text, IReadOnlyList<Column<TRow>> columns, IEnumerable<TRow> rows, Action<int> written)
    {
        using var csv = CsvWriter.Create(text, WriteOptions, leaveOpen: true);
        csv.WriteRecord([.. columns.Select(column => column.Name)]);
        var count = 0;
        var record = new string[columns.Count];
        foreach (var row in rows)
        {
            for (var place = 0; place < record.Length; place++)
            {
                record[place] = columns[place].Cell(row).ToString();
            }

            csv.WriteRecord(record);
            count++;
            yield return row;
        }

        written(count);
    }

    /// <summary>The same of rows that know their cells.</summary>
    public static int Write<TRow>(Stream text, IReadOnlyList<Column<TRow>> columns, IEnumerable<TRow> rows) =>
        Write(text, columns, rows.Select(row => columns.Select(column => column.Cell(row))));

    /// <summary>Reads UTF-8 line by line; the first line is that of the column names.</summary>
    /// <exception cref="FormatException">A line has another number of cells or wrong quotes; the message names it.</exception>
    public static IEnumerable<string[]> Read(Stream text)
    {
        using var csv = CsvReader.Create(text, ReadOptions);
        csv.ReadHeader();
        string[] columns = [.. csv.Headers];
        if (columns.Length == 0 || columns.Distinct().Count() != columns.Length)
        {
            throw new FormatException($"the columns '{string.Join(',', columns)}' are not distinct names");
        }

        yield return columns;
        while (Next(csv))
        {
            yield return csv.Current.ToArray();
        }
    }

    private static bool Next(CsvReader csv)
    {
        try
        {
            return csv.Read();
        }
        catch (CsvFormatException e)
        {
            throw new FormatException($"line {e.LineNumber}: {e.Message}", e);
        }
    }
}

/// <summary>Numbers as they stand in result files: invariant culture, shortest text that reads back to the same value.</summary>
internal static class CsvNumbers
{
    /// <summary>Text of a number; empty when there is none.</summary>
    public static string Text(double? value) => value?.ToString(CultureInfo.InvariantCulture) ?? string.Empty;

    /// <summary>The number of a cell; null for an empty one.</summary>
    internal static double? Read(string cell) => cell.Length == 0 ? null : double.Parse(cell, CultureInfo.InvariantCulture);

    internal static int? ReadWhole(string cell) => cell.Length == 0 ? null : int.Parse(cell, CultureInfo.InvariantCulture);

    /// <summary>The finite number that a text stands for, or null when it stands for none.</summary>
    public static double? TryParse(string text) =>
        double.TryParse(text, NumberStyles.Float, CultureInfo.InvariantCulture, out var value) && double.IsFinite(value)
            ? value
            : null;
}
