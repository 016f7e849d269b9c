using TwoLayerChainSim.Scenarios.Files.GraphMl;
using static System.FormattableString;

namespace TwoLayerChainSim.Scenarios.Files.Networks;

/// <summary>The rows of a table that have the same ends: measurements of one link, or parallel links.</summary>
internal sealed class RepeatedLinks
{
    private const int MaximumNamedLines = 3;

    private readonly UserTable _table;
    private readonly bool _mayHaveParallelLinks;
    private readonly Dictionary<string, string> _headingByKey;

    /// <summary>The key of the rates, by which the rows of one time are assigned to links; empty for none.</summary>
    private readonly string _rateKey;

    /// <summary>The keys of <c>LinkSpeed</c> and <c>LinkSpeedUnits</c>; empty for none.</summary>
    private readonly (string Number, string Unit) _speedKeys;

    /// <summary>The measurements of each link and direction.</summary>
    private readonly GraphMlEdge[][] _links;

    /// <param name="log">Null if all rows with the same ends measure one link, as between cloud regions.</param>
    /// <param name="headingByKey">The attributes whose values are averaged.</param>
    public RepeatedLinks(
        UserTable table, IEnumerable<(GraphMlEdge Edge, TableRow Row)> rows, LinkLogColumns? log,
        Dictionary<string, string> headingByKey)
    {
        (_table, _headingByKey, _mayHaveParallelLinks) = (table, headingByKey, log is not null);
        string? FindKey(Func<string, bool> matches) => headingByKey.FirstOrDefault(one => matches(one.Value)).Key;
        var speedKey = FindKey(NetworkAttribute.Speed.IsNamedBy);
        _speedKeys = (speedKey ?? "", FindKey(NetworkAttribute.SpeedUnit.IsNamedBy) ?? "");
        _rateKey =
            FindKey(NetworkAttribute.SpeedRaw.IsNamedBy) ?? speedKey ?? FindKey(NamedQuantity.Rate.IsNamedBy) ?? "";
        var isOfOneTime = log is not null && rows.DistinctBy(row => log.GetTime(row.Row)).Count() == 1;
        var links = rows.GroupBy(row => (row.Edge.Source, row.Edge.Target, Name: row.Row[log?.Name]))
            .Select(sameEnds => sameEnds.ToLookup(row => log?.GetTime(row.Row) ?? $"{row.Row.Line}", row => row.Edge))
            .SelectMany(rowsByTime => SeparateParallelLinks(rowsByTime, isOfOneTime));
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
    private IEnumerable<GraphMlEdge[]> SeparateParallelLinks(ILookup<string, GraphMlEdge> rowsByTime, bool isOfOneTime)
    {
        var areSimultaneous = isOfOneTime || rowsByTime.All(rows => string.IsNullOrWhiteSpace(rows.Key))
            || rowsByTime.Any(rows => LinkLogColumns.IsInstant(rows.Key));
        var median = rowsByTime.Select(rows => rows.Count()).Order().ElementAt((rowsByTime.Count - 1) / 2);
        var count = areSimultaneous ? median : 1;

        // If an instant has too few or too many rows, each belongs to the link with the nearest rate.
        var usual = rowsByTime.First(rows => rows.Count() == median).Select(ReadRate).Order().ToArray();
        int FindNearest(double? rate) =>
            usual.Take(count).Index().MinBy(one => Math.Abs((one.Item - rate) ?? 0)).Index;
        return rowsByTime
            .SelectMany(rows => rows.Count() == count
                ? rows.OrderBy(ReadRate).Index()
                : rows.Select(row => (Index: FindNearest(ReadRate(row)), Item: row)))
            .GroupBy(row => row.Index, row => row.Item)
            .Select(link => link.OrderBy(edge => edge.Line).ToArray());
    }

    private double? ReadRate(GraphMlEdge edge) =>
        edge.Data.ContainsKey(_rateKey) ? ReadNumber(edge, _rateKey) * FindFactor(edge, _rateKey) : null;

    private static double? ReadNumber(GraphMlEdge edge, string key) =>
        CellNumbers.ReadWithPoint(CellNumbers.SplitUnit(edge.Data[key]).Number);

    /// <summary>Returns the factor of a cell's unit; null for an unknown unit.</summary>
    private double? FindFactor(GraphMlEdge edge, string key)
    {
        if (key == _speedKeys.Number)
        {
            return Units.ParseRate(edge.Data.GetValueOrDefault(_speedKeys.Unit, ""), needsEnding: false);
        }

        var heading = _headingByKey[key];
        return NamedQuantity.FindOfLink(heading) is { } quantity ? quantity.FindFactor(heading, edge.Data[key]) : 1;
    }

    private string Describe(GraphMlEdge[][] groups, string treatment)
    {
        var (rows, first) = (groups[0], groups[0][0]);
        var lines = string.Join(", ", rows.Take(MaximumNamedLines).Select(edge => edge.Line));
        var omitted = rows.Length > MaximumNamedLines ? ", ..." : "";
        var ends = $"from '{UserText.Quote(first.Source)}' to '{UserText.Quote(first.Target)}'";
        var total = groups.Sum(group => group.Length);
        var others = groups.Length > 1 ? Invariant($" ({total:N0} such rows in all)") : "";
        return Invariant($"{_table.Locate(first.Line)}: {rows.Length:N0} rows {ends} (lines {lines}{omitted}) ")
            + treatment + others;
    }

    private GraphMlEdge Average(GraphMlEdge[] measurements)
    {
        var data = new Dictionary<string, string>();
        foreach (var key in measurements.SelectMany(edge => edge.Data.Keys).Except([_speedKeys.Unit]))
        {
            var rows = Array.FindAll(measurements, edge => edge.Data.ContainsKey(key));
            (data[key], var row) = _headingByKey.ContainsKey(key) ? Average(rows, key) : (rows[0].Data[key], rows[0]);
            if (key == _speedKeys.Number && row.Data.TryGetValue(_speedKeys.Unit, out var unit))
            {
                data[_speedKeys.Unit] = unit;
            }
        }

        return measurements[0] with { Data = data };
    }

    /// <summary>Returns the mean of a column, and the row whose unit it has.</summary>
    /// <remarks>An invalid cell is kept, so that it is reported.</remarks>
    private (string Cell, GraphMlEdge Row) Average(GraphMlEdge[] rows, string key)
    {
        string GetUnit(GraphMlEdge row) => CellNumbers.SplitUnit(row.Data[key]).Unit;
        var hasUnits = rows.Any(row => FindFactor(row, key) is not null || GetUnit(row).Length > 0);
        var first = rows.FirstOrDefault(row => FindFactor(row, key) is not null, rows[0]);

        // A 0 needs no unit.
        double? GetScale(GraphMlEdge row) =>
            hasUnits && ReadNumber(row, key) != 0 ? FindFactor(row, key) / FindFactor(first, key) : 1;
        var values = Array.ConvertAll(rows, row => ReadNumber(row, key) * GetScale(row));
        var invalid = Array.FindIndex(values, value => value is null or < 0);
        if (invalid >= 0)
        {
            return (rows[invalid].Data[key], rows[invalid]);
        }

        // Scripts write a delay of 0 for a probe without a reply. A rate of 0 is an outage, and counts.
        var heading = _headingByKey[key];
        var isDelay = NamedQuantity.Delay.IsNamedBy(heading) || NetworkAttribute.Latency.IsNamedBy(heading);
        var mean = values.Where(value => value > 0 || !isDelay).Average() ?? 0;
        return (Invariant($"{mean:0.#########} {GetUnit(first)}").TrimEnd(), first);
    }
}
