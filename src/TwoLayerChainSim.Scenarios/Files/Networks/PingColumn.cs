using TwoLayerChainSim.Scenarios.Files.GraphMl;
using TwoLayerChainSim.Scenarios.Files.Latencies;

namespace TwoLayerChainSim.Scenarios.Files.Networks;

/// <summary>The mean or median round trip in a table of links that has the statistics of ping.</summary>
/// <param name="Heading">The heading under which a link would have this attribute.</param>
internal sealed record PingColumn(int Index, string Heading)
{
    /// <summary>Returns the column; null if there is none, or if another gives the delays.</summary>
    public static PingColumn? Find(UserTable table)
    {
        var headings = table.Headings;
        if (Enumerable.Range(0, headings.Length).Any(column => GivesDelays(table, column)))
        {
            return null;
        }

        // Beside a rate or a length, a bare "avg" may be a load. Only ping writes "mdev".
        var hasOnlyPings = table.FindColumn("mdev") is not null
            || headings.All(heading => NamedQuantity.FindOfLink(heading) is null);
        var candidates =
            from heading in headings.Index()
            let meaning = new LatencyHeading(heading.Item)
            let parts = ColumnHeading.Parse(heading.Item)
            let words = ColumnHeading.SplitWords(parts.Name)
            let isBare = words.Length == 1 && (hasOnlyPings || meaning.UnitMs is not null)
            where (meaning.IsMean || meaning.IsMedian) && !meaning.IsOtherQuantity && !meaning.IsOneWay
            where parts.Unit.Length == 0 || meaning.UnitMs is not null
            where isBare || meaning.IsRoundTrip || words.Contains("ping")
            orderby meaning.IsMean descending
            select new PingColumn(heading.Index, $"rtt ({(parts.Unit.Length == 0 ? "ms" : parts.Unit)})");
        return candidates.FirstOrDefault();
    }

    /// <summary>Returns false for a gap or 0, which scripts write for a ping without a reply.</summary>
    public bool IsMeasuredIn(TableRow row) =>
        !Gaps.IsMissing(row[Index]) && CellNumbers.ReadBelowThousand(row[Index]) != 0;

    public string Describe(UserTable table) =>
        $"{table.Location}: read '{UserText.Quote(table.Headings[Index])}' as '{Heading}', the round trips of ping; "
        + $"for another meaning or unit, rename it with {ColumnNames.Option}";

    private static bool GivesDelays(UserTable table, int column)
    {
        var heading = table.Headings[column];
        var hasUnit = table.Sample.Any(row => NamedQuantity.Delay.FindFactor(heading, row[column]) is not null);
        return (NamedQuantity.Delay.IsNamedBy(heading) && hasUnit)
            || NetworkAttribute.Latency.Names.Contains(heading, StringComparer.OrdinalIgnoreCase);
    }
}
