namespace TwoLayerChainSim.Answers.Formatting;

/// <summary>The words on storage, traffic and energy, which add up over the episodes.</summary>
internal static class AmountText
{
    /// <summary>The number of episodes for which an answer gives a total.</summary>
    public const string Period = "1,000 episodes";

    public const string LedgerMeaning = "Ledger growth counts digests, not whole updates.";

    public const string OfUnequalTasks = "Amounts cover all tasks during one episode of the slowest.";

    private const int Episodes = 1000;

    public static bool IsAmount(Metric metric) => metric.Unit is "B" or "J" && PlainNames.IsPerEpisode(metric);

    /// <summary>Formats the total of <see cref="Period"/>.</summary>
    public static string FormatTotal(double perEpisode, Metric metric)
    {
        // Joules take the same prefixes as bytes.
        var unit = ReadableUnit.Choose("B", Episodes * perEpisode);
        return (unit with { Symbol = unit.Symbol[..^1] + metric.Unit }).Format(Episodes * perEpisode);
    }

    /// <summary>Says what the amounts among some metrics cover, in one sentence per kind.</summary>
    public static IEnumerable<string> DescribeScope(IEnumerable<Metric> metrics) =>
        metrics.Where(IsAmount).Select(DescribeScope).OfType<string>().Distinct();

    public static string DescribeMissingLedger(IReadOnlyCollection<string> designs) =>
        $"{Phrases.JoinFirst(designs)} {(designs.Count == 1 ? "has" : "have")} no ledger.";

    /// <returns>Null for a user's own metric.</returns>
    private static string? DescribeScope(Metric metric) => metric.Name switch
    {
        _ when metric == Metrics.LedgerBytes => LedgerMeaning,
        _ when metric == Metrics.Storage => "Storage is the fullest site's, without backups.",
        "energy" or "energy_mec" or "energy_total" => "Energy omits idle servers and devices, and base stations.",
        var name when name.StartsWith("bytes_", StringComparison.Ordinal) =>
            "Traffic counts each message once, without packet headers.",
        _ => null,
    };
}
