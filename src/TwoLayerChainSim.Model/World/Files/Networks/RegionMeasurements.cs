using TwoLayerChainSim.Model.Tables;

namespace TwoLayerChainSim.Model.World;

/// <summary>The rules for a table whose rows are measurements between cloud regions, and not cables.</summary>
internal static class RegionMeasurements
{
    private static readonly string[] RateWords = ["throughput", "bitrate", "bandwidth", "rate", "bw"];
    private static readonly string[] DelayWords = ["rtt", "ping", "latency"];

    /// <summary>Refuses a table whose measurements would all be ignored for lack of a name or a unit.</summary>
    /// <exception cref="TableException">The message has the option that supplies them.</exception>
    public static void RequireUnits(UserTable table, string[] headings)
    {
        var first = table.Sample.FirstOrDefault(row => row.Length == headings.Length, table.Sample[0]);
        NamedQuantity[] quantities = [NamedQuantity.Rate, NamedQuantity.Delay];
        if (headings.Index().Any(heading => quantities.Any(
            one => one.IsNamedBy(heading.Item) && one.FindFactor(heading.Item, first[heading.Index]) is not null)))
        {
            return;
        }

        // Of several columns, that with a mean is taken.
        int? Find(string[] words) => headings.Index()
            .Where(heading => words.Any(ColumnHeading.JoinWords(heading.Item).Contains))
            .OrderByDescending(heading => heading.Item.Contains("avg", StringComparison.OrdinalIgnoreCase))
            .Select(heading => (int?)heading.Index).FirstOrDefault();
        List<(string, string)> names = [];
        RateGuess? guess = null;
        if (Find(RateWords) is { } rate)
        {
            guess = new RateGuess(table.Sample.Select(row => row[rate]));
            names.Add((table.GetOwnHeading(rate), $"rate ({guess.Unit})"));
        }

        if (Find(DelayWords) is { } delay)
        {
            names.Add((table.GetOwnHeading(delay), "rtt (ms)"));
        }

        if (names.Count > 0)
        {
            throw table.CreateError(
                table.FirstRow.Line,
                "no rate or delay has a known name and unit; give them, and check the guessed units in "
                + ColumnNames.Format(names) + guess?.Describe());
        }
    }

    /// <summary>Joins the rows of each direction, which would otherwise be parallel links that add up.</summary>
    /// <param name="headingByKey">The attributes whose values are averaged.</param>
    public static List<GraphMlEdge> Average(List<GraphMlEdge> edges, Dictionary<string, string> headingByKey) =>
    [
        .. from edge in edges
           group edge by (edge.Source, edge.Target) into repeats
           let values = repeats.SelectMany(edge => edge.Data).GroupBy(value => value.Key, value => value.Value)
           select repeats.First() with
           {
               Data = values.ToDictionary(
                   value => value.Key,
                   value => headingByKey.TryGetValue(value.Key, out var heading)
                       ? Average([.. value], heading)
                       : value.First()),
           },
    ];

    /// <summary>Returns the mean in the unit of the first cell.</summary>
    /// <remarks>A text without a number or a known unit is kept, so that it is reported.</remarks>
    private static string Average(string[] cells, string heading)
    {
        var quantity = NamedQuantity.FindOfLink(heading);
        double? FindFactor(string cell) => quantity is null ? 1 : quantity.FindFactor(heading, cell);
        var values = Array.ConvertAll(
            cells,
            cell => CellNumbers.ReadWithPoint(CellNumbers.SplitUnit(cell).Number)
                * (FindFactor(cell) / FindFactor(cells[0])));
        var invalid = Array.IndexOf(values, null);
        var unit = CellNumbers.SplitUnit(cells[0]).Unit;
        return invalid >= 0
            ? cells[invalid]
            : FormattableString.Invariant($"{values.Average():0.#########} {unit}").TrimEnd();
    }
}
