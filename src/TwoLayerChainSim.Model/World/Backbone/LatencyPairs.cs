namespace TwoLayerChainSim.Model.World;

/// <summary>Reads a latency file that has one pair of places per row. A pair may occur many times.</summary>
internal static class LatencyPairs
{
    /// <exception cref="FormatException">A row lacks a place or has no valid delay.</exception>
    public static LatencyTable Read(LatencyColumns columns, LatencyCells cells, LatencyScale scale)
    {
        // Files that were joined repeat their headings.
        var header = columns.Header;
        LatencyRow[] rows = [.. cells.Rows.Where(row => header is null || !row.HasSameCells(header))];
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
        var table = new LatencyTable([.. indexOfPlace.Keys], rows[^1].Line);
        var unitColumn = FindColumn(header, heading => heading.IsUnitColumn);
        foreach (var row in rows)
        {
            // A decimal comma in a file with commas splits a value, and its first half must not pass for the delay.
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

    /// <summary>
    /// Numbers the places in order of appearance, source before target, so that the column order does not matter.
    /// </summary>
    private static OrderedDictionary<string, int> NumberPlaces(LatencyRow[] rows, LatencyColumns columns)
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

    /// <summary>Rejects rows of several metrics, whose values must not be averaged as repeated measurements.</summary>
    private static void RequireOneQuantity(LatencyRow header, LatencyRow[] rows)
    {
        if (FindColumn(header, heading => heading.IsQuantityColumn) is { } column
            && Array.Find(rows, row => row[column] != rows[0][column]) is { } other)
        {
            throw LatencyError.Expected(
                other.Line,
                $"one {header[column]} in all rows, found '{LatencyError.Echo(other[column])}' after "
                + $"'{LatencyError.Echo(rows[0][column])}'; keep only the rows with round trips, or remove "
                + $"that column");
        }
    }

    /// <summary>Returns the unit that a row names for itself, in ms; null if it names none.</summary>
    private static double? ReadUnitMs(LatencyRow row, int? column)
    {
        if (column is null || row[column.Value] is not { Length: > 0 } unit)
        {
            return null;
        }

        return new LatencyHeading(unit).UnitMs
            ?? throw LatencyError.Expected(row.Line, $"the unit s, ms, us or ns, found '{LatencyError.Echo(unit)}'");
    }

    private static int? FindColumn(LatencyRow? header, Func<LatencyHeading, bool> matches)
    {
        var column = Array.FindIndex(header?.Cells ?? [], cell => matches(new LatencyHeading(cell)));
        return column < 0 ? null : column;
    }
}
