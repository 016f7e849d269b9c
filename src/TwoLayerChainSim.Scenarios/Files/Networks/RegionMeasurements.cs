namespace TwoLayerChainSim.Scenarios.Files.Networks;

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
}
