namespace TwoLayerChainSim.Scenarios.Files.Tables;

/// <summary>Finds the columns that a reader did not use.</summary>
internal static class IgnoredColumns
{
    /// <summary>The number of values from which the content of a field is inferred.</summary>
    private const int SampleSize = 100;

    /// <summary>Lists the unused columns that have a heading.</summary>
    public static IEnumerable<IgnoredField> List(
        IReadOnlyList<string> headings, Func<int, bool> isUsed, IEnumerable<string[]> rows)
    {
        string[][] sample = [.. rows.Take(SampleSize)];
        return
            from heading in headings.Index()
            where heading.Item.Length > 0 && !isUsed(heading.Index)
            let values = sample.Select(cells => cells.ElementAtOrDefault(heading.Index) ?? "")
            select new IgnoredField(IgnoredField.Column, heading.Item, values.Any(IsMeasurement));
    }

    /// <summary>Returns true for a number, with or without a unit, other than the flags 0 and 1.</summary>
    public static bool IsMeasurement(string value) =>
        CellNumbers.ReadBelowThousand(CellNumbers.SplitUnit(value).Number) is not (null or 0 or 1);
}
