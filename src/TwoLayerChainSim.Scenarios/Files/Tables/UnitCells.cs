namespace TwoLayerChainSim.Scenarios.Files.Tables;

/// <summary>The columns that hold the units of other columns, which may change from row to row.</summary>
internal sealed class UnitCells(IReadOnlyList<(int Number, int Unit)> pairs)
{
    public static UnitCells None { get; } = new(pairs: []);

    public IEnumerable<int> Columns => pairs.Select(pair => pair.Unit).Distinct();

    /// <param name="findQuantity">Returns the quantity that a heading names; null for none.</param>
    public static UnitCells Find(UserTable table, Func<string, NamedQuantity?> findQuantity)
    {
        var headings = table.Headings;
        var shared = table.FindColumn("unit", "units");
        List<(int Number, int Unit)> pairs = [];
        foreach (var (column, heading) in headings.Index())
        {
            // In "download,upload,unit", one column serves both rates.
            var candidate = ColumnHeading.FindUnit(heading).Length == 0 ? shared : null;
            if (column + 1 < headings.Length && MayHoldUnits(headings[column + 1]))
            {
                candidate = column + 1;
            }

            if (candidate is { } unit && findQuantity(heading) is { } quantity
                && table.Sample.Any(row => IsWord(row[unit]) && quantity.ParseUnit(row[unit]) is not null))
            {
                pairs.Add((column, unit));
            }
        }

        return new UnitCells(pairs);
    }

    /// <summary>Returns a row in which each of those numbers is followed by its unit.</summary>
    public TableRow Join(TableRow row)
    {
        if (pairs.Count == 0)
        {
            return row;
        }

        string[] cells = [.. row.Cells];
        foreach (var (number, unit) in pairs)
        {
            if (char.IsDigit(row[number].LastOrDefault()) && IsWord(row[unit]))
            {
                cells[number] += $" {row[unit]}";
            }
        }

        return row with { Cells = cells };
    }

    /// <remarks>Below another heading, a cell such as "US" is no unit.</remarks>
    private static bool MayHoldUnits(string heading) =>
        ColumnHeading.SplitWords(heading).LastOrDefault() is null or "unit" or "units" or "unnamed" or "einheit";

    private static bool IsWord(string cell) => !Gaps.IsMissing(cell) && !cell.Any(char.IsDigit);
}
