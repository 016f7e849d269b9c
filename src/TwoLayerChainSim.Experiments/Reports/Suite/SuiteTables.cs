using TwoLayerChainSim.Experiments.Measurements;
using TwoLayerChainSim.Experiments.Scenario;
using TwoLayerChainSim.Experiments.Studies;

namespace TwoLayerChainSim.Experiments.Reports;

/// <summary>The CSV tables of the attack suite.</summary>
internal static class SuiteTables
{
    /// <summary>Builds breaking-points.csv. Its measurements are those of the worst replication.</summary>
    public static ResultTable BuildBreakingPoints(SuiteVersion version, IEnumerable<BreakingPoint> points)
    {
        const string InThatRun = "in the run that broke, or else in the run with the most attackers";
        ImmutableArray<Column<BreakingPoint>> columns =
        [
            new("scheme", "string", "the scheme or variant", point => point.Case.Design),
            new("partition", "string", "the division of the data among devices", point => point.Case.Partition),
            new("attack", "string", "the attack", point => point.Case.Attack.Name),
            new("breaks_at_percent", "integer", "smallest share of attackers that broke a replication; empty if none",
                point => point.Worst.IsBroken ? point.Worst.Percent : ResultCell.Missing),
            new("outcome", "string", "holds, inaccurate, backdoored, stalled, unsafe, or unknown if a run failed",
                point => SuiteWords.GetName(point.Worst.Outcome)),

            // Null sorts first, so this cell is empty if any replication did not even hold without attackers.
            new("holds_up_to_percent", "integer", "largest share up to which every replication held",
                point => (double?)point.Replications.Select(result => result.HeldPercent).Order().First()),
            new("replications", "integer", "number of replications", point => point.Replications.Length),
            new("replications_broken", "integer", "number of replications that broke at any share",
                point => point.Replications.Count(result => result.IsBroken)),
            new("replications_agree", "string", "true if all broke at the same share, or none broke",
                point => point.IsDisputed ? "false" : "true"),
            new("by_replication", "string", "the outcome of each replication and its share in percent",
                point => string.Join("; ", point.Replications.Select(DescribeReplication))),
            new("accuracy_loss", "number", $"loss of the worst accuracy in the last episodes, {InThatRun}",
                point => point.Worst.Baseline?.Accuracy - point.Worst.Health?.Accuracy),
            new("backdoor_success", "number", $"highest success in the last episodes, {InThatRun}",
                point => point.Worst.Health?.BackdoorSuccess),
            new("undecided_share", "number", $"share of episodes without a decision, {InThatRun}",
                point => point.Worst.Health?.UndecidedShare),
            new("slowdown", "number", $"mean delay divided by that without attack, {InThatRun}",
                point => point.Worst.Health?.DelaySeconds / point.Worst.Baseline?.DelaySeconds),
            new("suite", "string", "the version of the suite", _ => KeyChoice.Word(version.ToString())),
        ];
        var table = ResultTable.Of(
            SuiteChart.Id, "The smallest share of attackers that breaks each design", columns, points);
        return table with { KeyColumns = 3 }; // The first three columns identify a row.
    }

    /// <summary>Builds without-attack.csv, which shows what a defence costs while nobody attacks.</summary>
    public static ResultTable BuildBaselines(IEnumerable<DesignBaseline> baselines)
    {
        ImmutableArray<Column<DesignBaseline>> columns =
        [
            new("scheme", "string", "the scheme or variant", baseline => baseline.Design),
            new("partition", "string", "the division of the data among devices", baseline => baseline.Partition),
            new("accuracy", "number", "worst accuracy in the last episodes, mean over replications",
                baseline => baseline.Accuracy),
            new("delay_s", "number", "mean duration of an episode", baseline => baseline.DelaySeconds),
        ];
        return ResultTable.Of("without-attack", "Accuracy and delay without attack", columns, baselines) with
        {
            KeyColumns = 2, // The first two columns identify a row.
        };
    }

    private static string DescribeReplication(SeriesResult result) =>
        $"{SuiteWords.GetName(result.Outcome)} at {result.Percent}";
}

/// <summary>The results of a design without attackers, as means over the replications that finished.</summary>
/// <param name="Accuracy">The worst accuracy in the last episodes; null if no run finished.</param>
internal sealed record DesignBaseline(string Design, string Partition, double? Accuracy, double? DelaySeconds)
{
    /// <summary>Returns the baseline of each design and partition.</summary>
    public static ImmutableArray<DesignBaseline> Collect(IEnumerable<BreakingPoint> points) =>
    [
        // An attack's precondition also changes the attack-free run, so the baseline of such an attack is used only if
        // there is no other.
        .. from point in points
           group point by (point.Case.Design, point.Case.Partition) into cells
           let runs = cells.OrderBy(cell => cell.Case.Attack.Precondition is not null).First().Replications
           select new DesignBaseline(
               cells.Key.Design,
               cells.Key.Partition,
               Accuracy: runs.Average(run => run.Baseline?.Accuracy),
               DelaySeconds: runs.Average(run => run.Baseline?.DelaySeconds)),
    ];
}
