using TwoLayerChainSim.Model.Tables;
using static System.FormattableString;

namespace TwoLayerChainSim.Model.World;

/// <summary>The rows of a table that have the same ends: measurements of one link, or parallel links.</summary>
internal sealed class RepeatedLinks
{
    private const int MaximumNamedLines = 3;

    private readonly UserTable _table;
    private readonly bool _mayHaveParallelLinks;
    private readonly Dictionary<string, string> _headingByKey;

    /// <summary>The key and heading of the rates, by which the rows of one time are assigned to links.</summary>
    private readonly KeyValuePair<string, string> _rate;

    /// <summary>The measurements of each link and direction.</summary>
    private readonly GraphMlEdge[][] _links;

    /// <param name="log">Null if all rows with the same ends measure one link, as between cloud regions.</param>
    /// <param name="headingByKey">The attributes whose values are averaged.</param>
    public RepeatedLinks(
        UserTable table, IEnumerable<(GraphMlEdge Edge, TableRow Row)> rows, LinkLogColumns? log,
        Dictionary<string, string> headingByKey)
    {
        (_table, _headingByKey, _mayHaveParallelLinks) = (table, headingByKey, log is not null);
        _rate = headingByKey.FirstOrDefault(column => NamedQuantity.Rate.IsNamedBy(column.Value), new("", ""));
        var links = rows.GroupBy(row => (row.Edge.Source, row.Edge.Target, Name: row.Row[log?.Name]))
            .Select(sameEnds => sameEnds.ToLookup(row => log?.GetTime(row.Row) ?? $"{row.Row.Line}", row => row.Edge))
            .SelectMany(SeparateParallelLinks);
        _links = [.. links.OrderBy(link => link[0].Line)];
    }

    public bool HasMeans => _links.Any(link => link.Length > 1);

    /// <summary>Returns one edge for each link and direction, with the means of its measurements.</summary>
    public IEnumerable<GraphMlEdge> ListEdges() => _links.Select(link => link.Length == 1 ? link[0] : Average(link));

    /// <summary>Says which rows were averaged, and which add up.</summary>
    public IEnumerable<string> ListNotes()
    {
        GraphMlEdge[][] averaged = [.. _links.Where(link => link.Length > 1)];
        if (averaged.Length > 0)
        {
            yield return Describe(averaged, "are measurements of one link, and were averaged")
                + (_mayHaveParallelLinks ? "; if they are parallel links, name each in a column 'link'" : "");
        }

        GraphMlEdge[][] parallel =
        [
            .. _links.Select(link => link[0]).GroupBy(edge => (edge.Source, edge.Target))
                .Where(sameEnds => sameEnds.Count() > 1).Select(sameEnds => sameEnds.ToArray()),
        ];
        if (parallel.Length > 0)
        {
            yield return Describe(parallel, "are parallel links, whose rates are summed")
                + "; if they measure one link, give them different times in a column 'time'";
        }
    }

    /// <summary>Divides rows among as many links as most of their instants have rows.</summary>
    /// <remarks>The median keeps a missing or repeated row of a log from changing the number of links.</remarks>
    private IEnumerable<GraphMlEdge[]> SeparateParallelLinks(ILookup<string, GraphMlEdge> rowsByTime)
    {
        var areSimultaneous = rowsByTime.Count == 1 || rowsByTime.Any(rows => LinkLogColumns.IsInstant(rows.Key));
        var median = rowsByTime.Select(rows => rows.Count()).Order().ElementAt((rowsByTime.Count - 1) / 2);
        var count = areSimultaneous ? median : 1;
        return rowsByTime.SelectMany(rows => rows.OrderBy(ReadRate).Index())
            .GroupBy(row => row.Index % count, row => row.Item)
            .Select(link => link.OrderBy(edge => edge.Line).ToArray());
    }

    private double? ReadRate(GraphMlEdge edge) => edge.Data.TryGetValue(_rate.Key, out var cell)
        ? CellNumbers.ReadWithPoint(CellNumbers.SplitUnit(cell).Number)
            * NamedQuantity.Rate.FindFactor(_rate.Value, cell)
        : null;

    private string Describe(GraphMlEdge[][] groups, string treatment)
    {
        var (rows, first) = (groups[0], groups[0][0]);
        var lines = string.Join(", ", rows.Take(MaximumNamedLines).Select(edge => edge.Line));
        var omitted = rows.Length > MaximumNamedLines ? ", ..." : "";
        var ends = $"from '{InputFile.Quote(first.Source)}' to '{InputFile.Quote(first.Target)}'";
        var total = groups.Sum(group => group.Length);
        var others = groups.Length > 1 ? Invariant($" ({total:N0} such rows in all)") : "";
        return Invariant($"{_table.Locate(first.Line)}: {rows.Length:N0} rows {ends} (lines {lines}{omitted}) ")
            + treatment + others;
    }

    private GraphMlEdge Average(GraphMlEdge[] measurements)
    {
        var attributes = measurements.SelectMany(edge => edge.Data).GroupBy(value => value.Key, value => value.Value);
        string Combine(IGrouping<string, string> cells) =>
            _headingByKey.TryGetValue(cells.Key, out var heading) ? Average([.. cells], heading) : cells.First();
        return measurements[0] with { Data = attributes.ToDictionary(cells => cells.Key, Combine) };
    }

    /// <summary>Returns the mean in the unit of the first cell.</summary>
    /// <remarks>An invalid cell is kept, so that it is reported.</remarks>
    private static string Average(string[] cells, string heading)
    {
        var quantity = NamedQuantity.FindOfLink(heading);
        double? FindFactor(string cell) => quantity is null ? 1 : quantity.FindFactor(heading, cell);
        var values = Array.ConvertAll(
            cells,
            cell => CellNumbers.ReadWithPoint(CellNumbers.SplitUnit(cell).Number)
                * (FindFactor(cell) / FindFactor(cells[0])));
        var invalid = Array.FindIndex(values, value => value is null or < 0);
        if (invalid >= 0)
        {
            return cells[invalid];
        }

        // Scripts write a delay of 0 for a probe without a reply. A rate of 0 is an outage, and counts.
        var mean = values.Where(value => value > 0 || quantity != NamedQuantity.Delay).Average() ?? 0;
        return Invariant($"{mean:0.#########} {CellNumbers.SplitUnit(cells[0]).Unit}").TrimEnd();
    }
}
