namespace TwoLayerChainSim.Scenarios.Files.Latencies;

/// <summary>
/// The reader for latency files that are a square matrix of round-trip times, with one row and one column for each
/// place.
/// </summary>
internal static class LatencySquare
{
    /// <summary>The words that mark a row as a summary of the others.</summary>
    private static readonly string[] SummaryWords =
        "total totals sum all avg average mean median min minimum max maximum".Split(' ');

    /// <summary>Reads a square with the names of the places in its first row and first column, in any order.</summary>
    /// <param name="cells">The cleaned table of the whole file, which also tells numbers from text.</param>
    /// <param name="scale">The converter to round trips in ms.</param>
    /// <exception cref="FormatException">The rows do not form such a square.</exception>
    public static LatencyTable Read(ImmutableArray<TableRow> rows, LatencyCells cells, LatencyScale scale)
    {
        var header = rows[0];
        var body = rows[1..];
        if (header[0].Length > 0 && body.Any(row => row[0] == header[0]))
        {
            // The first heading is also a row name, so the corner cell is missing, as in files written by R.
            header = new TableRow(header.Line, ["", .. header.Cells]);
        }
        else if (cells.IsNumber(header[0]))
        {
            // A number in the corner means that the table has no header. AddMissingNames has already added a header to
            // every valid square without one, so this table is invalid.
            throw LatencyError.Expected(
                header.Line,
                $"a square with zeros on its diagonal, or three columns (from, to, round trip), found {rows.Length} "
                    + $"rows of up to {cells.Width} cells without names; add a row of headings");
        }

        // The corner, and rows without numbers (notes), may name the unit.
        scale.AddHeading(header[0], header.Line);
        foreach (var note in cells.Notes)
        {
            Array.ForEach(note.Cells, cell => scale.AddTitle(cell, note.Line));
        }

        // Read the places from the header, skipping columns of remarks.
        var rowNames = body.Select(row => row[0]).ToHashSet(StringComparer.OrdinalIgnoreCase);
        int[] columns =
            [.. Enumerable.Range(1, Math.Max(header.Length, cells.Width) - 1).Where(column => !IsRemarks(column))];
        int[] placeColumns = [.. columns.Where(column => column < header.Length)];
        int[] columnsWithoutHeading = [.. columns.Where(column => column >= header.Length)];
        var places =
            placeColumns.Select(column => ReadPlace(header[column], header.Line, rowNames, scale)).ToImmutableArray();
        ValidatePlaces(places, header.Line);

        // One direction is enough, so a place needs no column if it has a row.
        body = [.. body.Where(row => !row.HasSameCells(rows[0]))];
        var columnNames = places.ToHashSet(StringComparer.OrdinalIgnoreCase);
        TableRow[] extraRows = [.. body.Where(row => !columnNames.Contains(row[0])).DistinctBy(row => row[0])];
        int[] columnsWithoutRow = [.. placeColumns.Where((_, place) => !rowNames.Contains(places[place]))];
        places = [.. places, .. extraRows.Select(row => row[0])];
        Array.ForEach(extraRows, row => RequireFurtherPlace(row, placeColumns, columnsWithoutRow, cells));
        ValidatePlaces(places, header.Line);
        var ignored =
            IgnoredColumns.List(header.Cells, column => column == 0 || columns.Contains(column), rows: []);
        var report = new ReadReport(LatencyCells.ToLabel(header.Line))
        {
            Warnings = cells.Warnings,
            Used = [.. placeColumns.Select(column => new UsedField(header[column], "delays to this place"))],
            Ignored = [.. ignored],
        };

        // Read one row of round trips per place. Identical rows are allowed.
        var table = new LatencyTable(places, lastLine: rows[^1].Line)
        {
            Report = report.AddWarning(WarnOfExtraRows(extraRows)),
        };
        var rowOfPlace = new Dictionary<int, TableRow>();
        foreach (var row in body)
        {
            var from = places.Contains(row[0])
                ? places.IndexOf(row[0])
                : places.IndexOf(row[0], StringComparer.OrdinalIgnoreCase);
            if (!rowOfPlace.TryAdd(from, row) && !row.HasSameCells(rowOfPlace[from]))
            {
                throw LatencyError.Expected(
                    row.Line,
                    $"each name once; {UserText.Quote(row[0])} is in line {rowOfPlace[from].Line} too, with "
                        + $"other values");
            }

            if (columnsWithoutHeading.Any(column => row[column].Length > 0))
            {
                throw LatencyError.Expected(row.Line, $"{placeColumns.Length} round trips");
            }

            foreach (var (to, column) in placeColumns.Index())
            {
                table.Add(from, to, scale.ToRoundTripMs(row[column], row.Line), row.Line);
            }
        }

        return table;

        // A column of remarks holds text under a heading that is no row name. The first two columns after the names
        // never count as remarks, so that text in them is reported as an invalid value.
        bool IsRemarks(int column) =>
            column > 2 && !rowNames.Contains(header[column]) && body.Any(row => cells.IsText(row[column]));
    }

    /// <summary>
    /// Completes a square that has names only above its columns, only beside its rows, or nowhere. Places without a
    /// name are numbered from 1.
    /// </summary>
    /// <returns>The rows with names above and beside them; null if the table is not such a square.</returns>
    /// <exception cref="FormatException">The first row and column could be names as well as round trips.</exception>
    public static ImmutableArray<TableRow>? AddMissingNames(LatencyCells cells)
    {
        var rows = cells.Rows;
        var first = rows[0];
        // No names at all.
        if (rows.Length == cells.Width && IsSquareOfDelays(rows, cells) && !HasNumbersAsNames(rows))
        {
            return AddNames([.. Enumerable.Range(1, rows.Length).Select(LatencyCells.ToLabel)], rows, first.Line);
        }

        // Names only above the columns.
        var headings = first.Cells[..first.Length];
        if (rows.Length == cells.Width + 1 && headings.Length == cells.Width
            && (headings.All(cells.IsText) || LatencyCells.AreConsecutiveLabels(headings))
            && IsSquareOfDelays(rows[1..], cells))
        {
            return AddNames(headings, rows[1..], first.Line);
        }

        // Names only beside the rows.
        if (rows.Length + 1 == cells.Width && rows.All(row => cells.IsText(row[0])))
        {
            var values = rows.Select(row => new TableRow(row.Line, row.Cells[1..])).ToImmutableArray();
            return IsSquareOfDelays(values, cells)
                ? AddNames([.. rows.Select(row => row[0])], values, first.Line)
                : null;
        }

        return null;
    }

    private static ImmutableArray<TableRow> AddNames(string[] names, ImmutableArray<TableRow> rows, int line) =>
    [
        new TableRow(line, ["", .. names]),
        .. rows.Select((row, index) => new TableRow(row.Line, [names[index], .. row.Cells])),
    ];

    /// <summary>
    /// Returns true if each diagonal cell looks like the delay from a place to itself: it is empty, 0, or the smallest
    /// value of a complete row. The test rules out a list of numbered pairs that happens to be square, and a triangular
    /// matrix that omits its diagonal.
    /// </summary>
    private static bool IsSquareOfDelays(ImmutableArray<TableRow> rows, LatencyCells cells)
    {
        if (rows.Length < 2 || rows[0].Cells.Any(cells.IsText) || rows.Any(row => cells.IsText(row[0])))
        {
            return false;
        }

        return rows.Index().All(row => HasPlausibleDiagonal(row.Item, row.Index));

        bool HasPlausibleDiagonal(TableRow row, int column)
        {
            if (Gaps.IsMissing(row[column]))
            {
                return true;
            }

            var diagonal = cells.Numbers.Read(row[column]);
            var isComplete = row.Length == rows.Length;
            return diagonal == 0
                || (isComplete && row.Cells[..row.Length].All(cell => cells.Numbers.Read(cell) >= diagonal));
        }
    }

    /// <summary>Returns true if the first row and column of a square of numbers are the ids of places.</summary>
    /// <exception cref="FormatException">They could be either ids or round trips.</exception>
    private static bool HasNumbersAsNames(ImmutableArray<TableRow> rows)
    {
        var corner = rows[0][0];
        var ids = rows[0].Cells[1..rows[0].Length];

        // Ids are distinct whole numbers that occur in both the first row and the first column.
        var couldBeIds = ids.Length > 1
            && ids.All(id => id.Length > 0 && id.All(char.IsAsciiDigit))
            && ids.Distinct().Count() == ids.Length
            && ids.ToHashSet().SetEquals(rows.Skip(1).Select(row => row[0]));
        if (!couldBeIds)
        {
            return false;
        }

        var hasEmptyCorner = corner.Length == 0;
        var areConsecutive = LatencyCells.AreConsecutiveLabels(ids);
        if (!hasEmptyCorner && !areConsecutive)
        {
            // Arbitrary numbers beside a filled corner are round trips.
            return false;
        }

        // Without names, the corner would begin the diagonal. If it is empty but the next diagonal cell is filled,
        // it is no part of the diagonal, so the first row and column are names.
        var isNextDiagonalCellFilled = rows[1][1].Length > 0;
        if (hasEmptyCorner && (areConsecutive || isNextDiagonalCellFilled))
        {
            return true;
        }

        throw LatencyError.Expected(
            rows[0].Line,
            "names of places, but the numbers in the first row and column could also be the round trips of a square "
            + "without names; if they are names, write ms in the corner, otherwise add a row of names");
    }

    /// <summary>
    /// Returns the place in a column's heading. If the heading ends with a unit, as in "Paris (ms)", the unit is
    /// removed and passed to the scale.
    /// </summary>
    private static string ReadPlace(string cell, int line, HashSet<string> rowNames, LatencyScale scale)
    {
        var heading = ColumnHeading.Parse(cell);
        var isUnitOfRoundTrip = heading.Seconds <= 1;
        var endsWithUnit = isUnitOfRoundTrip && (rowNames.Contains(heading.Name) || heading.Unit == "ms");
        if (rowNames.Contains(cell) || !endsWithUnit)
        {
            return cell;
        }

        scale.AddTitle($"({heading.Unit})", line);
        return heading.Name;
    }

    private static void ValidatePlaces(ImmutableArray<string> places, int line)
    {
        if (places.IsEmpty || places.Contains(""))
        {
            throw LatencyError.Expected(line, "names of places in the first row");
        }

        if (places.Length > LatencyTable.MaximumPlaces)
        {
            throw LatencyError.TooManyPlaces(line);
        }

        if (places.GroupBy(place => place).FirstOrDefault(same => same.Count() > 1) is { } repeated)
        {
            throw LatencyError.Expected(line, $"each name once, found '{UserText.Quote(repeated.Key)}' twice");
        }
    }

    /// <summary>Rejects a row without a column if it is a summary, or a column's place in another spelling.</summary>
    private static void RequireFurtherPlace(
        TableRow row, int[] placeColumns, int[] columnsWithoutRow, LatencyCells cells)
    {
        // A place's round trip to itself is missing, or is the shortest of its row.
        var shortest = placeColumns.Min(column => cells.Numbers.Read(row[column]));
        var mayBeRespelt = columnsWithoutRow.Any(column => !(cells.Numbers.Read(row[column]) > shortest));
        var isSummary = ColumnHeading.SplitWords(row[0]).Any(SummaryWords.Contains);
        if (mayBeRespelt || isSummary || row[0] is "" or ['#', ..])
        {
            throw LatencyError.Expected(
                row.Line,
                $"the name of a place above the columns, found '{UserText.Quote(row[0])}'; correct the name, add its "
                + "column, or remove a row with totals");
        }
    }

    private static string? WarnOfExtraRows(TableRow[] rows) => rows is [var first, ..]
        ? $"{LatencyCells.ToLabel(first.Line)}: '{UserText.Quote(first[0])}' has a row but no column"
            + (rows.Length > 1 ? $", like {rows.Length - 1} more," : "")
            + " and is read as a further place; remove the row if it is none"
        : null;
}
