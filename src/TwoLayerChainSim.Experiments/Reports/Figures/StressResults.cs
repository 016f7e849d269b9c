using TwoLayerChainSim.Experiments.Measurements;
using TwoLayerChainSim.Experiments.Studies;
using TwoLayerChainSim.Model.Schemes;

namespace TwoLayerChainSim.Experiments.Reports.Figures;

/// <summary>How often a committee failed at a point of the sweep.</summary>
/// <param name="Committee"><c>shard</c>, <c>gmuc</c>, or <c>episode</c> for a shard with the local chains of its MEC nodes.</param>
/// <param name="Misbehaviour">What Byzantine members do, as scenarios write it.</param>
/// <param name="MaliciousPercent">Malicious devices in percent of all; null where no device takes part.</param>
internal sealed record FailurePoint(string Committee, string Misbehaviour, int ByzantineMecNodes, int? MaliciousPercent)
    : TrialReport
{
    /// <summary>The share of failures with its exact interval (Clopper and Pearson).</summary>
    public Estimate Probability => Share(Failures);

    /// <summary>The share of captured committees with its exact interval.</summary>
    public Estimate CaptureProbability => Share(Captured);

    private Estimate Share(int count)
    {
        var share = Proportion.Of(count, Trials);
        return new(Trials, (double)count / Trials, null, share.Low, share.High);
    }
}

/// <summary>What the verb stress found, from the rows of summary.csv alone.</summary>
/// <param name="Failures">The points of the failure probability, in the order of the rows.</param>
/// <param name="Accuracies">
/// For each scheme, malfunctioning MEC nodes and malicious devices the row of the first task at the end of training.
/// </param>
/// <param name="Aimed">The same for each misbehaviour, those whom it takes, and their number.</param>
internal sealed record StressResults(
    IReadOnlyList<FailurePoint> Failures, IReadOnlyList<SummaryRow> Accuracies, IReadOnlyList<SummaryRow> Aimed)
{
    public Legend Legend { get; init; } = Legend.OfSchemes;

    public static StressResults From(IReadOnlyList<SummaryRow> summary)
    {
        var points = summary.GroupBy(row => (
            row.Scheme,
            Word: row.ValueOf(StressPlan.Misbehaviours),
            Target: row.ValueOf(StressPlan.Targets),
            Taken: Whole(row, StressPlan.Taken),
            Mec: Whole(row, StressPlan.ByzantineMecNodes),
            Devices: Whole(row, StressPlan.MaliciousDevices))).ToArray();
        var failures =
            from point in points
            where point.Key.Word.Length > 0
            let numbers = point.DistinctBy(row => row.Metric).ToDictionary(row => row.Metric, row => row.Estimate.Mean)
            where numbers.GetValueOrDefault(TrialMetrics.Trials) is not null
            select new FailurePoint(point.Key.Scheme, point.Key.Word, point.Key.Mec!.Value, point.Key.Devices)
            {
                Trials = (int)numbers[TrialMetrics.Trials]!.Value,
                NoProgress = (int)numbers[TrialMetrics.NoProgress]!.Value,
                Captured = (int)numbers[TrialMetrics.Captured]!.Value,
                Diverged = (int)numbers[TrialMetrics.Diverged]!.Value,
                ClosedForm = numbers.GetValueOrDefault(TrialMetrics.ClosedForm),
                Size = (int?)numbers.GetValueOrDefault(TrialMetrics.Size),
                Tolerated = (int?)numbers.GetValueOrDefault(TrialMetrics.Tolerated),
            };
        var accuracies = points.Where(point => point.Key.Taken is not null || point.Key is { Word: "", Devices: not null })
            .Select(point => point
                .Where(row => row.Metric == Metrics.Accuracy && row.Task is "" or "0" && row.Estimate.Mean is not null)
                .MaxBy(row => row.Episode))
            .OfType<SummaryRow>().ToLookup(row => row.ValueOf(StressPlan.Taken).Length > 0);
        return new([.. failures], [.. accuracies[false]], [.. accuracies[true]]);
    }

    /// <summary>The whole number of a swept key; null where the row does not sweep it.</summary>
    internal static int? Whole(SummaryRow row, string key) => CsvNumbers.ReadWhole(row.ValueOf(key));
}
