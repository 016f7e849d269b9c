using CsvHelper;

namespace TwoLayerChainSim.Studies.Tables;

/// <summary>
/// The CSV format of all result files: a header line, commas, LF, invariant culture, the same number of cells (fields)
/// in every line, and an empty cell for a missing value. No text is written as a formula (<see cref="CsvFormulas"/>).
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

    /// <summary>Streams the header and the rows as UTF-8.</summary>
    /// <param name="text">The stream that receives the CSV text; it is left open.</param>
    /// <param name="rows">The rows, each with as many cells as there are columns.</param>
    /// <returns>The number of rows.</returns>
    public static int Write(Stream text, IReadOnlyList<Column> columns, IEnumerable<IEnumerable<ResultCell>> rows)
    {
        using var csv = CsvWriter.Create(text, WriteOptions, leaveOpen: true);
        csv.WriteRecord([.. columns.Select(column => Format(column.Name))]);
        var count = 0;
        var record = new string[columns.Count];
        foreach (var cells in rows)
        {
            var index = 0;
            foreach (var cell in cells)
            {
                record[index++] = Format(cell);
            }

            csv.WriteRecord(record);
            count++;
        }

        return count;
    }

    /// <summary>
    /// Yields the rows unchanged and writes each one to the stream as it passes, so that one pass can both write and
    /// process them. The CSV text is complete only after the caller has enumerated all rows.
    /// </summary>
    /// <param name="text">The stream that receives the CSV text; it is left open.</param>
    /// <param name="written">A callback that receives the number of rows at the end.</param>
    public static IEnumerable<TRow> Tee<TRow>(
        Stream text, IReadOnlyList<Column<TRow>> columns, IEnumerable<TRow> rows, Action<int> written)
    {
        using var csv = CsvWriter.Create(text, WriteOptions, leaveOpen: true);
        csv.WriteRecord([.. columns.Select(column => Format(column.Name))]);
        var count = 0;
        var record = new string[columns.Count];
        foreach (var row in rows)
        {
            for (var index = 0; index < record.Length; index++)
            {
                record[index] = Format(columns[index].Cell(row));
            }

            csv.WriteRecord(record);
            count++;
            yield return row;
        }

        written(count);
    }

    /// <summary>Streams rows whose cells the columns compute, and returns the number of rows.</summary>
    public static int Write<TRow>(Stream text, IReadOnlyList<Column<TRow>> columns, IEnumerable<TRow> rows) =>
        Write(text, columns, rows.Select(row => columns.Select(column => column.Cell(row))));

    /// <summary>Returns one line as UTF-8, including its line feed.</summary>
    public static byte[] EncodeLine(IEnumerable<ResultCell> cells)
    {
        using var text = new MemoryStream();
        using (var csv = CsvWriter.Create(text, WriteOptions, leaveOpen: true))
        {
            csv.WriteRecord([.. cells.Select(Format)]);
        }

        return text.ToArray();
    }

    /// <summary>Reads UTF-8 lazily, line by line, starting with the header.</summary>
    /// <exception cref="FormatException">
    /// A line has the wrong number of cells or malformed quotes. The message gives the line number.
    /// </exception>
    public static IEnumerable<string[]> Read(Stream text)
    {
        using var csv = CsvReader.Create(text, ReadOptions);
        csv.ReadHeader();
        string[] columns = [.. csv.Headers.Select(CsvFormulas.Unescape)];
        if (columns.Length == 0 || columns.Distinct().Count() != columns.Length)
        {
            throw new FormatException($"the columns '{string.Join(',', columns)}' are not distinct names");
        }

        yield return columns;
        while (ReadNext(csv))
        {
            yield return Array.ConvertAll(csv.Current.ToArray(), CsvFormulas.Unescape);
        }
    }

    private static string Format(ResultCell cell) => cell.Text is { } text ? CsvFormulas.Escape(text) : cell.ToString();

    private static bool ReadNext(CsvReader csv)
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

/// <summary>
/// The number format of result files: invariant culture, and the shortest text that parses back to the same value.
/// </summary>
internal static class CsvNumbers
{
    /// <summary>Formats a number; returns an empty text for null.</summary>
    public static string Text(double? value) => value?.ToString(CultureInfo.InvariantCulture) ?? string.Empty;

    /// <summary>Writes the bytes of <see cref="Text"/> without allocating, and returns their number.</summary>
    public static int Encode(double value, Span<byte> text)
    {
        // Most cells are whole numbers, which need no search for the shortest digits. The sign test keeps "-0".
        var fits = double.IsInteger(value) && double.IsPositive(value) && value < 1e15
            ? ((long)value).TryFormat(text, out var length, provider: CultureInfo.InvariantCulture)
            : value.TryFormat(text, out length, provider: CultureInfo.InvariantCulture);
        return fits ? length : throw new ArgumentException("the number does not fit", nameof(text));
    }

    /// <summary>Parses a cell; returns null for an empty one.</summary>
    internal static double? Read(string cell) =>
        cell.Length == 0 ? null : double.Parse(cell, CultureInfo.InvariantCulture);

    internal static int? ReadWhole(string cell) =>
        cell.Length == 0 ? null : int.Parse(cell, CultureInfo.InvariantCulture);

    /// <summary>Parses a finite number; returns null for any other text.</summary>
    public static double? TryParse(string text) =>
        double.TryParse(text, NumberStyles.Float, CultureInfo.InvariantCulture, out var value) && double.IsFinite(value)
            ? value
            : null;
}
