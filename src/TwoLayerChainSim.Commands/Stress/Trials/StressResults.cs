using TwoLayerChainSim.Studies.Tables;

namespace TwoLayerChainSim.Commands.Stress.Trials;

/// <summary>The trial outcomes of one kind of committee at one point of the <c>stress</c> sweep.</summary>
/// <param name="Committee">
/// <c>shard</c>, <c>gmuc</c> (all MEC nodes), or <c>episode</c> (a shard and the local chains of its MEC nodes).
/// </param>
/// <param name="Misbehaviour">The behaviour of Byzantine members, as written in scenarios.</param>
/// <param name="MaliciousPercent">The percentage of malicious devices; null if no device takes part.</param>
internal sealed record FailurePoint(string Committee, string Misbehaviour, int ByzantineMecNodes, int? MaliciousPercent)
    : TrialReport
{
    /// <summary>The share of failures with its exact interval (Clopper and Pearson).</summary>
    public Estimate Probability => EstimateShare(Failures);

    /// <summary>The share of captured committees with its exact interval.</summary>
    public Estimate CaptureProbability => EstimateShare(Captured);

    private Estimate EstimateShare(int count) => Proportion.Compute(count, Trials).ToEstimate();
}

/// <summary>The results of the command <c>stress</c>, extracted from the rows of summary.csv.</summary>
/// <param name="Failures">The committee trials, in row order.</param>
/// <param name="Accuracies">
/// The final accuracy of the first task for each scheme, number of malfunctioning MEC nodes and share of malicious
/// devices.
/// </param>
/// <param name="Aimed">The final accuracy for each misbehaviour, targeted group and number of attacked nodes.</param>
internal sealed record StressResults(
    IReadOnlyList<FailurePoint> Failures, IReadOnlyList<SummaryRow> Accuracies, IReadOnlyList<SummaryRow> Aimed)
{
    /// <summary>The legend that the figures use. The default is that of a study without variants.</summary>
    public Legend Legend { get; init; } = Legend.OfSchemes;

    public LearningScore Score => Accuracies.Concat(Aimed).FirstOrDefault()?.Score ?? LearningScore.Plain;

    /// <summary>The accuracies at the number of malfunctioning sites with which most designs ran.</summary>
    public IEnumerable<IGrouping<int?, SummaryRow>> CommonAccuracies => Accuracies
        .GroupBy(row => ReadInteger(row, StressPlan.ByzantineMecNodes))
        .OrderByDescending(rows => rows.DistinctBy(row => row.Scheme).Count()).Take(1);

    public static StressResults From(IReadOnlyList<SummaryRow> summary)
    {
        // For committee trials, the scheme column holds the kind of committee.
        var points = summary.GroupBy(row => (
            row.Scheme,
            Misbehaviour: row.GetSweptValue(TrialPoint.MisbehavioursKey),
            Target: row.GetSweptValue(StressPlan.Targets),
            AttackedNodes: ReadInteger(row, StressPlan.Taken),
            ByzantineNodes: ReadInteger(row, StressPlan.ByzantineMecNodes),
            MaliciousPercent: ReadInteger(row, StressPlan.MaliciousDevices))).ToArray();

        // Points with a trial count are committee trials. All trials of a point form one run, so each mean is that
        // run's value.
        var failures =
            from point in points
            where point.Key.Misbehaviour.Length > 0
            let means = point.DistinctBy(row => row.Metric).ToDictionary(row => row.Metric, row => row.Estimate.Mean)
            where means.GetValueOrDefault(TrialMetrics.Trials) is not null
            select new FailurePoint(
                Committee: point.Key.Scheme, point.Key.Misbehaviour, point.Key.ByzantineNodes!.Value,
                point.Key.MaliciousPercent)
            {
                Trials = (int)means[TrialMetrics.Trials]!.Value,
                NoProgress = (int)means[TrialMetrics.NoProgress]!.Value,
                Captured = (int)means[TrialMetrics.Captured]!.Value,
                Diverged = (int)means[TrialMetrics.Diverged]!.Value,

                ClosedForm = means.GetValueOrDefault(TrialMetrics.ClosedForm),
                Size = (int?)means.GetValueOrDefault(TrialMetrics.Size),
                Tolerated = (int?)means.GetValueOrDefault(TrialMetrics.Tolerated),
            };

        // The other points are training runs: with a targeted attack, or with only a percentage of malicious devices.
        var finalAccuracies = points
            .Where(point => point.Key.AttackedNodes is not null
                || point.Key is { Misbehaviour: "", MaliciousPercent: not null })
            .Select(point => point.Where(IsAccuracyOfFirstTask).MaxBy(row => row.Episode))
            .OfType<SummaryRow>()
            .ToArray();
        return new StressResults(
            [.. failures],
            Accuracies: [.. finalAccuracies.Where(row => !IsTargeted(row))],
            Aimed: [.. finalAccuracies.Where(IsTargeted)]);

        // The first task is named "0". A row that names no task counts too.
        static bool IsAccuracyOfFirstTask(SummaryRow row) =>
            row.Metric == row.Score.Metric && (row.Task is "" or "0") && row.Estimate.Mean is not null;

        static bool IsTargeted(SummaryRow row) => row.GetSweptValue(StressPlan.Taken).Length > 0;
    }

    /// <summary>Reads the integer value of a swept key; null if the row has none.</summary>
    internal static int? ReadInteger(SummaryRow row, string key) => CsvNumbers.ReadWhole(row.GetSweptValue(key));
}
