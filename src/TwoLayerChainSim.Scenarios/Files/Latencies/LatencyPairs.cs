namespace TwoLayerChainSim.Scenarios.Files.Latencies;

/// <summary>
/// The reader for latency files that list one pair of places and their delay per row. A pair may occur many times; the
/// table averages its values.
/// </summary>
internal static class LatencyPairs
{
    /// <summary>Reads the round trips of all pairs into a table.</summary>
    /// <param name="columns">The columns of the two places and of the delay.</param>
    /// <param name="scale">The converter to round trips in ms.</param>
    /// <exception cref="FormatException">A row lacks a place or has no valid delay.</exception>
    public static LatencyTable Read(LatencyColumns columns, LatencyCells cells, LatencyScale scale)
    {
        // Skip the header row wherever it occurs; a concatenation of several files has it several times.
        var header = columns.Header;
        TableRow[] rows = [.. cells.Rows.Where(row => header is null || !row.HasSameCells(header))];
        if (rows.Length == 0)
        {
            throw LatencyError.Expected(cells.Rows[0].Line, "rows with two places and their round trip");
        }

        if (header is not null)
        {
            scale.AddHeading(header[columns.Delay], header.Line);
            RequireOneQuantity(header, rows);
        }

        foreach (var note in cells.Notes)
        {
            scale.AddTitle(note[columns.Delay], note.Line);
        }

        var indexOfPlace = NumberPlaces(rows, columns);
        var unitColumn = FindColumn(header, heading => heading.IsUnitColumn);
        int?[] used = [columns.From, columns.To, columns.Delay, unitColumn];
        var ignored = IgnoredColumns.List(header?.Cells ?? [], column => used.Contains(column), rows: []);
        var table = new LatencyTable([.. indexOfPlace.Keys], lastLine: rows[^1].Line)
        {
            Report = new ReadReport(LatencyCells.ToLabel(cells.Rows[0].Line))
            {
                Used =
                [
                    .. from use in used.Zip(["first place", "second place", "delay", "unit"])
                       where use.First is not null
                       select new UsedField(header?[use.First] ?? $"{use.First + 1}", use.Second),
                ],
                Ignored = [.. ignored],
                Warnings = cells.Warnings,
                Notes = DescribeRepeats(rows, columns),
            },
        };
        foreach (var row in rows)
        {
            // In a comma-separated file, a value with a decimal comma such as 12,5 becomes two cells. Reject the extra
            // cell instead of reading the delay as 12.
            if (header is not null && row.Length > header.Length && cells.IsNumber(row[header.Length]))
            {
                throw LatencyError.Expected(
                    row.Line, $"{header.Length} columns as in the headings, found {row.Length}");
            }

            var roundTripMs = scale.ToRoundTripMs(row[columns.Delay], row.Line, ReadUnitMs(row, unitColumn));
            table.Add(indexOfPlace[row[columns.From]], indexOfPlace[row[columns.To]], roundTripMs, row.Line);
        }

        return table;
    }

    private static ImmutableArray<string> DescribeRepeats(TableRow[] rows, LatencyColumns columns)
    {
        var pairs = new HashSet<(string From, string To)>();
        var repeats = new RowTally("averaged this row with an earlier one of the same places");
        foreach (var row in rows.Where(row => !pairs.Add((row[columns.From], row[columns.To]))))
        {
            repeats.Add(LatencyCells.ToLabel(row.Line));
        }

        return repeats.Warning is { } note ? [note] : [];
    }

    /// <summary>
    /// Numbers the places in order of appearance. Within a row the source comes before the target, whichever of their
    /// columns is first in the file.
    /// </summary>
    private static OrderedDictionary<string, int> NumberPlaces(TableRow[] rows, LatencyColumns columns)
    {
        var indexOfPlace = new OrderedDictionary<string, int>();
        foreach (var row in rows)
        {
            var from = row[columns.From];
            var to = row[columns.To];
            if (from.Length == 0 || to.Length == 0)
            {
                throw LatencyError.Expected(row.Line, "two places and their round trip; remove rows with totals");
            }

            indexOfPlace.TryAdd(from, indexOfPlace.Count);
            indexOfPlace.TryAdd(to, indexOfPlace.Count);
            if (indexOfPlace.Count > LatencyTable.MaximumPlaces)
            {
                throw LatencyError.TooManyPlaces(row.Line);
            }
        }

        return indexOfPlace;
    }

    /// <summary>
    /// Rejects a file in which a column such as "metric" changes between rows, for example from rtt to jitter. Values
    /// of different quantities must not be averaged as repeated measurements.
    /// </summary>
    private static void RequireOneQuantity(TableRow header, TableRow[] rows)
    {
        if (FindColumn(header, heading => heading.IsQuantityColumn) is { } column
            && Array.Find(rows, row => row[column] != rows[0][column]) is { } other)
        {
            throw LatencyError.Expected(
                other.Line,
                $"one {header[column]} in all rows, found '{UserText.Quote(other[column])}' after "
                + $"'{UserText.Quote(rows[0][column])}'; keep only the rows with round trips, or remove "
                + $"that column");
        }
    }

    /// <summary>
    /// Returns the milliseconds per unit that a row names, such as 1000 for "s"; null if the row names no unit.
    /// </summary>
    private static double? ReadUnitMs(TableRow row, int? column)
    {
        var unit = column is null ? "" : row[column.Value];
        if (unit.Length == 0)
        {
            return null;
        }

        return new LatencyHeading(unit).UnitMs
            ?? throw LatencyError.Expected(row.Line, $"the unit s, ms, us or ns, found '{UserText.Quote(unit)}'");
    }

    private static int? FindColumn(TableRow? header, Func<LatencyHeading, bool> matches)
    {
        var column = Array.FindIndex(header?.Cells ?? [], cell => matches(new LatencyHeading(cell)));
        return column < 0 ? null : column;
    }
}
