namespace TwoLayerChainSim.Model.Tables;

/// <summary>The columns that hold the unit of the number on their left, which may change from row to row.</summary>
internal sealed record UnitCells(int[] Columns)
{
    public static UnitCells None { get; } = new(Columns: []);

    /// <param name="quantities">The quantity of each column; null if it has none.</param>
    public static UnitCells Find(NamedQuantity?[] quantities, IReadOnlyList<TableRow> sample)
    {
        bool HoldsUnits(int column) => quantities[column - 1] is { } quantity
            && sample.Any(row => FollowsNumber(row, column) && quantity.ParseUnit(row[column]) is not null);
        return new UnitCells([.. Enumerable.Range(0, quantities.Length).Skip(1).Where(HoldsUnits)]);
    }

    /// <summary>Returns a row in which each of those numbers is followed by its unit.</summary>
    public TableRow Join(TableRow row)
    {
        if (Columns.Length == 0)
        {
            return row;
        }

        string[] cells = [.. row.Cells];
        foreach (var column in Columns.Where(column => FollowsNumber(row, column)))
        {
            cells[column - 1] += $" {row[column]}";
        }

        return row with { Cells = cells };
    }

    private static bool FollowsNumber(TableRow row, int column) =>
        char.IsDigit(row[column - 1].LastOrDefault()) && !Gaps.IsMissing(row[column]) && !row[column].Any(char.IsDigit);
}
