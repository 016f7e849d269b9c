namespace TwoLayerChainSim.Scenarios.Files.Latencies;

/// <summary>The columns of source, target and delay in a latency file.</summary>
/// <remarks>
/// This type handles files that list one pair of places per row. The other layout, which it must not mistake for such a
/// list, is a <em>square</em>: a matrix with a row and a column per place.
/// </remarks>
/// <param name="Header">The row of headings; null if the file has none.</param>
/// <param name="From">Index of the column of places at which measurements start.</param>
/// <param name="To">Index of the column of places at which they end.</param>
/// <param name="Delay">Index of the column of delays.</param>
internal sealed record LatencyColumns(TableRow? Header, int From, int To, int Delay)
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
        TableRow[] sample = cells.Rows.Length == 1 ? [first] : [.. cells.Rows.Skip(1).Take(SampleSize)];
        Column[] columns =
        [
            .. Enumerable.Range(0, cells.Width).Select(index => new Column(index, first[index], sample, cells)),
        ];
        var places = FindByHeadings(columns) ?? FindNamedPlaces(columns) ?? FindNumberedPlaces(columns, cells);
        if (places is null)
        {
            return null;
        }

        var (from, to) = places.Value;

        // The candidates for the delays are the remaining columns with numbers. A few invalid cells do not rule a
        // column out, so that the user gets an error about those cells and not about the layout.
        Column[] others = [.. columns.Where(column => column != from && column != to)];
        Column[] candidates = others.Length == 1 ? others : [.. others.Where(column => column.HasNumbers)];

        // The first row is a header if none of its fields in the candidate columns is a number. It is also a header if
        // it holds the default column labels of pandas: 0, 1, 2, ...
        var hasDefaultLabels = from.IsText && LatencyCells.AreConsecutiveLabels(first.Cells[..first.Length]);
        var hasHeader = hasDefaultLabels || !candidates.Any(column => cells.IsNumber(column.FirstCell));
        var delay = ChooseDelay(candidates, hasHeader, first.Line);
        return new LatencyColumns(hasHeader ? first : null, from.Index, to.Index, delay.Index);
    }

    /// <summary>
    /// Returns the columns whose headings say source and target. Of several such pairs, it prefers one whose columns
    /// share a place, and then the one with the most places (cities rather than countries).
    /// </summary>
    private static (Column From, Column To)? FindByHeadings(Column[] columns)
    {
        // If both headings also occur in the first column, they are the names of two places in a square.
        var rowNames = columns[0].Values;
        var pairs =
            from source in columns.Where(column => column.Heading.IsSource && column.CanHoldPlaces)
            from target in columns.Where(column => column.Heading.IsTarget && column.CanHoldPlaces)
            where !rowNames.Contains(source.FirstCell) || !rowNames.Contains(target.FirstCell)
            let sharePlace = source.Values.Overlaps(target.Values)
            orderby sharePlace descending, source.Values.Count + target.Values.Count descending
            select ((Column, Column)?)(source, target);
        return pairs.FirstOrDefault();
    }

    /// <summary>
    /// Returns two columns of text that have a value in common. Failing that, it returns the first two columns of text
    /// if both are among the table's first three columns.
    /// </summary>
    private static (Column From, Column To)? FindNamedPlaces(Column[] columns)
    {
        Column[] texts = [.. columns.Where(column => column.IsText && !column.HasDates)];
        var sharing =
            from left in texts
            from right in texts
            where left.Index < right.Index && left.Values.Overlaps(right.Values)
            orderby left.Values.Count + right.Values.Count descending
            select ((Column, Column)?)(left, right);
        if (sharing.FirstOrDefault() is { } pair)
        {
            return pair;
        }

        return texts.Length >= 2 && texts[1].Index < 3 ? (texts[0], texts[1]) : null;
    }

    /// <summary>
    /// Returns the first two columns of whole numbers, for places that are numbered instead of named. Returns null if
    /// the table may be a square.
    /// </summary>
    private static (Column From, Column To)? FindNumberedPlaces(Column[] columns, LatencyCells cells)
    {
        var isHeaderless = columns.All(column => cells.IsNumber(column.FirstCell));
        var hasWordsAsHeadings = columns.Skip(1).All(column => cells.IsText(column.FirstCell));
        var headings = columns.Select(column => column.FirstCell).Where(cells.IsText).ToHashSet();

        // A square has its row names in the first column, or in a column of text that only repeats the headings.
        var hasRowNames = (columns[0].IsText && !columns[0].HasDates)
            || columns.Any(column => column.IsText && column.Values.IsSubsetOf(headings));

        // A list has words as headings, or no header and exactly three columns: source, target and delay.
        var looksLikeList = hasWordsAsHeadings || (isHeaderless && columns.Length == 3);
        if (hasRowNames || !looksLikeList)
        {
            return null;
        }

        // Delays and other quantities may be whole numbers too, so skip columns whose heading names them. Also skip
        // columns with an empty heading, which hold row numbers.
        var numbered = columns.Where(column => column.HasWholeNumbers && column.FirstCell.Length > 0
            && !column.Heading.IsDelay && !column.Heading.IsOtherQuantity);
        return numbered.ToArray() is [var from, var to, ..] ? (from, to) : null;
    }

    /// <summary>Returns the only candidate, or else the one whose heading most clearly names the delay.</summary>
    private static Column ChooseDelay(Column[] candidates, bool hasHeader, int line)
    {
        if (candidates is [var only])
        {
            return only;
        }

        // Skip columns with an empty heading, under which pandas and R write row numbers, and columns whose heading
        // names another quantity, such as distance or bandwidth.
        Column[] possible =
            [.. candidates.Where(column => column.FirstCell.Length > 0 && !column.Heading.IsOtherQuantity)];
        var delayColumns = possible.Where(column => possible.Length == 1 || IsStatisticOrDelay(column.Heading));
        var bestRanked = delayColumns.GroupBy(column => Rank(column.Heading)).MinBy(sameRank => sameRank.Key);
        if (hasHeader && bestRanked?.ToArray() is [var chosen])
        {
            return chosen;
        }

        var names = candidates.Take(6)
            .Select(column => hasHeader ? $"'{UserText.Quote(column.FirstCell)}'" : $"{column.Index + 1}");
        var found =
            candidates.Length == 0 ? "no column of numbers" : $"numbers in the columns {string.Join(", ", names)}";
        throw LatencyError.Expected(
            line,
            $"one column of round trips, found {found}; give it the heading rtt, or keep three columns: from, to, rtt");
    }

    /// <summary>
    /// Returns true for a heading that names a delay or a statistic, such as avg, median or max. A heading such as
    /// "time (s)" does not count, because it may be the time of the measurement.
    /// </summary>
    private static bool IsStatisticOrDelay(LatencyHeading heading) =>
        (heading.IsDelay && !heading.MayBeClock) || heading.IsMean || heading.IsMedian || heading.IsExtreme;

    /// <summary>Returns a sort key that is lowest for the best heading. Its elements are compared in order.</summary>
    private static (int, int, int, int, int) Rank(LatencyHeading heading) => (
        heading.IsExtreme ? 1 : 0, // Minima, maxima and percentiles come last.
        heading.IsDelay ? 0 : 1,
        heading.IsRoundTrip ? 0 : 1,
        heading.IsMean ? 0 : 1,
        heading.IsMedian ? 0 : 1);

    /// <summary>A column with the kinds of values below its first cell.</summary>
    private sealed class Column
    {
        public Column(int index, string firstCell, TableRow[] sample, LatencyCells cells)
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

        /// <summary>The distinct values that are not empty.</summary>
        public HashSet<string> Values { get; }

        /// <summary>True if most values are text.</summary>
        public bool IsText { get; }

        public bool HasNumbers { get; }

        /// <summary>True if most values are whole numbers.</summary>
        public bool HasWholeNumbers { get; }

        public bool HasDates { get; }

        /// <summary>
        /// False for a column of fractional numbers, such as coordinates, which cannot identify places.
        /// </summary>
        public bool CanHoldPlaces => !HasNumbers || HasWholeNumbers;
    }
}
