namespace TwoLayerChainSim.Model.World;

/// <summary>The columns that matter in a latency file with one pair of places per row.</summary>
/// <param name="Header">The row of headings; null if the file has none.</param>
/// <param name="From">Index of the column of places at which measurements start.</param>
/// <param name="To">Index of the column of places at which they end.</param>
/// <param name="Delay">Index of the column of delays.</param>
internal sealed record LatencyColumns(LatencyRow? Header, int From, int To, int Delay)
{
    /// <summary>Number of rows from which the content of a column is inferred.</summary>
    private const int SampleSize = 5_000;

    /// <summary>Finds the columns by their headings, or else by their content.</summary>
    /// <returns>Null if the file is no list of pairs.</returns>
    /// <exception cref="FormatException">No column, or more than one, could hold the delays.</exception>
    public static LatencyColumns? Find(LatencyCells cells)
    {
        if (cells.Width < 3)
        {
            return null;
        }

        var first = cells.Rows[0];
        LatencyRow[] sample = cells.Rows.Length == 1 ? [first] : [.. cells.Rows.Skip(1).Take(SampleSize)];
        Column[] columns =
        [
            .. Enumerable.Range(0, cells.Width).Select(index => new Column(index, first[index], sample, cells)),
        ];
        var places = FindByHeadings(columns) ?? FindNamedPlaces(columns) ?? FindNumberedPlaces(columns, cells);
        if (places is not var (from, to))
        {
            return null;
        }

        // Columns with wrong cells remain candidates, so that the wrong cell is reported and not the layout.
        Column[] others = [.. columns.Where(column => column != from && column != to)];
        Column[] candidates = others.Length == 1 ? others : [.. others.Where(column => column.HasNumbers)];
        var hasDefaultLabels = from.IsText && LatencyCells.AreConsecutiveLabels(first.Cells[..first.Length]);
        var hasHeader = hasDefaultLabels || !candidates.Any(column => cells.IsNumber(column.FirstCell));
        var delay = ChooseDelay(candidates, hasHeader, first.Line);
        return new LatencyColumns(hasHeader ? first : null, from.Index, to.Index, delay.Index);
    }

    /// <summary>
    /// Takes a source and a target column; of several, those with the most places (cities, not countries).
    /// </summary>
    private static (Column From, Column To)? FindByHeadings(Column[] columns)
    {
        // The places of a square may be called source and target, too.
        var rowNames = columns[0].Values;
        var pairs =
            from source in columns.Where(column => column.Heading.IsSource && column.CanHoldPlaces)
            from target in columns.Where(column => column.Heading.IsTarget && column.CanHoldPlaces)
            where !rowNames.Contains(source.FirstCell) || !rowNames.Contains(target.FirstCell)
            orderby source.Values.Overlaps(target.Values) descending, source.Values.Count
                + target.Values.Count descending
            select ((Column, Column)?)(source, target);
        return pairs.FirstOrDefault();
    }

    /// <summary>Takes two columns of text that share a name, or else the only two among the first three.</summary>
    private static (Column From, Column To)? FindNamedPlaces(Column[] columns)
    {
        Column[] texts = [.. columns.Where(column => column.IsText && !column.HasDates)];
        var sharing =
            from left in texts
            from right in texts
            where left.Index < right.Index && left.Values.Overlaps(right.Values)
            orderby left.Values.Count + right.Values.Count descending
            select ((Column, Column)?)(left, right);
        return sharing.FirstOrDefault() ?? (texts is [var one, { Index: < 3 } other, ..] ? (one, other) : null);
    }

    /// <summary>
    /// Takes the first two columns of whole numbers, unless the numbers are the row names of a square.
    /// </summary>
    private static (Column From, Column To)? FindNumberedPlaces(Column[] columns, LatencyCells cells)
    {
        var isHeaderless = columns.All(column => cells.IsNumber(column.FirstCell));
        var hasWordsAsHeadings = columns.Skip(1).All(column => cells.IsText(column.FirstCell));
        var headings = columns.Select(column => column.FirstCell).Where(cells.IsText).ToHashSet();
        var hasRowNames = (columns[0].IsText && !columns[0].HasDates)
            || columns.Any(column => column.IsText && column.Values.IsSubsetOf(headings));
        if (hasRowNames || !(hasWordsAsHeadings || (isHeaderless && columns.Length == 3)))
        {
            return null;
        }

        var numbered = columns.Where(column => column.HasWholeNumbers && column.FirstCell.Length > 0
            && !column.Heading.IsDelay && !column.Heading.IsOtherQuantity);
        return numbered.ToArray() is [var from, var to, ..] ? (from, to) : null;
    }

    private static Column ChooseDelay(Column[] candidates, bool hasHeader, int line)
    {
        if (candidates is [var only])
        {
            return only;
        }

        // pandas and R write the row numbers under an empty heading.
        Column[] possible =
            [.. candidates.Where(column => column.FirstCell.Length > 0 && !column.Heading.IsOtherQuantity)];
        var best = possible
            .Where(column => possible.Length == 1 || IsStatisticOrDelay(column.Heading))
            .GroupBy(column => Rank(column.Heading))
            .MinBy(sameRank => sameRank.Key);
        if (hasHeader && best?.ToArray() is [var chosen])
        {
            return chosen;
        }

        var names = candidates.Take(6)
            .Select(column => hasHeader ? $"'{LatencyError.Echo(column.FirstCell)}'" : $"{column.Index + 1}");
        var found =
            candidates.Length == 0 ? "no column of numbers" : $"numbers in the columns {string.Join(", ", names)}";
        throw LatencyError.Expected(
            line,
            $"one column of round trips, found {found}; give it the heading rtt, or keep three columns: from, to, rtt");
    }

    private static bool IsStatisticOrDelay(LatencyHeading heading) =>
        (heading.IsDelay && !heading.MayBeClock) || heading.IsMean || heading.IsMedian || heading.IsExtreme;

    /// <summary>
    /// Orders headings from the best: typical before extreme values, round trips first, means before medians.
    /// </summary>
    private static (bool, bool, bool, bool, bool) Rank(LatencyHeading heading) =>
        (heading.IsExtreme, !heading.IsDelay, !heading.IsRoundTrip, !heading.IsMean, !heading.IsMedian);

    /// <summary>A column with the kinds of values below its first cell.</summary>
    private sealed class Column
    {
        public Column(int index, string firstCell, LatencyRow[] sample, LatencyCells cells)
        {
            Index = index;
            FirstCell = firstCell;
            Heading = new LatencyHeading(firstCell);
            string[] values = [.. sample.Select(row => row[index])];
            Values = [.. values.Where(value => value.Length > 0)];

            var texts = values.Count(cells.IsText);
            IsText = texts > values.Length / 2;
            HasNumbers = !IsText && values.Any(cells.IsNumber);
            HasWholeNumbers = values.Count(value => cells.Numbers.Read(value) % 1 == 0) > values.Length / 2;
            HasDates = IsText && Values.All(value => DateTime.TryParse(value, CultureInfo.InvariantCulture, out _));
        }

        public int Index { get; }

        public string FirstCell { get; }

        public LatencyHeading Heading { get; }

        public HashSet<string> Values { get; }

        public bool IsText { get; }

        public bool HasNumbers { get; }

        public bool HasWholeNumbers { get; }

        public bool HasDates { get; }

        /// <summary>False for decimal numbers, such as coordinates.</summary>
        public bool CanHoldPlaces => !HasNumbers || HasWholeNumbers;
    }
}
