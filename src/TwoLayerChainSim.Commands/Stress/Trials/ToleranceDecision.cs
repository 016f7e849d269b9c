using TwoLayerChainSim.Studies.Tables;

namespace TwoLayerChainSim.Commands.Stress.Trials;

/// <summary>A design's final accuracy under the scenario's own attack, by the percentage of attackers.</summary>
/// <param name="Status">The status with the fewest attackers.</param>
/// <param name="HeldPercent">The largest percentage up to which the design keeps its accuracy.</param>
internal sealed record DesignTolerance(
    string Design, DesignStatus Status, int HeldPercent, Dictionary<int, double> Accuracies) : IOption;

/// <summary>The order of the designs that <c>stress</c> trains beside its consensus trials.</summary>
/// <param name="accuracies">The final accuracies with one number of malfunctioning sites.</param>
internal sealed class ToleranceDecision(
    IReadOnlyList<SummaryRow> accuracies, IEnumerable<PlannedRun> runs, double maxLoss)
{
    public int[] Percentages { get; } = [.. accuracies.Select(GetPercent).Distinct().Order()];

    /// <summary>The designs, the most tolerant first.</summary>
    public Contest<DesignTolerance> Designs { get; } = new(
        from design in accuracies.GroupBy(row => row.Scheme)
        let rows = design.OrderBy(GetPercent).ToArray()
        let held = GetPercent(rows.TakeWhile(row => row.Estimate.Mean >= rows[0].Estimate.Mean - maxLoss).Last())
        let means = rows.ToDictionary(GetPercent, row => row.Estimate.Mean!.Value)
        let status = StressStatus.Judge(runs.First(run => run.Key.Scheme == design.Key), rows[0].Status)
        orderby held descending
        select new DesignTolerance(design.Key, status, held, means));

    private static int GetPercent(SummaryRow row) =>
        CsvNumbers.ReadWhole(row.GetSweptValue(StressPlan.MaliciousDevices))!.Value;
}
