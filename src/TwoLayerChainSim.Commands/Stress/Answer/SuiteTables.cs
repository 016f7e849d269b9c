using TwoLayerChainSim.Commands.Stress.Suite;
using TwoLayerChainSim.Engine.Settings;
using TwoLayerChainSim.Studies.Tables;

namespace TwoLayerChainSim.Commands.Stress.Answer;

/// <summary>The CSV tables of the attack suite.</summary>
internal static class SuiteTables
{
    private const string UnattackedOutcome = "unattacked";

    /// <summary>Builds breaking-points.csv. Its measurements are those of the reported replication.</summary>
    public static ResultTable BuildBreakingPoints(SuitePlan suite, SuiteDecision decision)
    {
        const string InThatRun = "in a run that broke, or else in a run with the most attackers";
        const string AtThatShare = "at that share, or else at the largest";
        bool IsAttacked(BreakingPoint point) => decision.IsAttacked(point.Case.Design);
        ImmutableArray<Column<BreakingPoint>> results =
        [
            new("holds_up_to_percent", "integer", "largest share up to which the design held",
                point => (double?)point.HeldPercent),
            new("replications", "integer", $"replications that ran {AtThatShare}", point => point.Replications.Length),
            new("replications_broken", "integer", $"replications that broke {AtThatShare}",
                point => point.Replications.Count(result => result.IsBroken)),
            new("by_replication", "string", "the outcome of each replication and its share in percent",
                point => string.Join("; ", point.Replications.Select(DescribeReplication))),
            new("accuracy_loss", "number", $"loss of the worst accuracy in the last episodes, {InThatRun}",
                point => point.Result.Series.Baseline.ReportsScores
                    ? point.Result.Baseline?.PlainAccuracy - point.Result.Health?.PlainAccuracy
                    : null),
            new("backdoor_success", "number", $"highest success in the last episodes, {InThatRun}",
                point => point.Result.Health?.BackdoorSuccess),
            new("undecided_share", "number", $"share of episodes without a decision, {InThatRun}",
                point => point.Result.Health?.UndecidedShare),
            new("slowdown", "number", $"mean delay divided by that without attack, {InThatRun}",
                point => point.Result.Health?.DelaySeconds / point.Result.Baseline?.DelaySeconds),
        ];
        ImmutableArray<Column<BreakingPoint>> ofAttack =
        [
            new("question", "string",
                "poisoning, or chain; a chain result has no data, and is listed for every partition",
                point => KeyChoice.Word(point.Case.Attack.Question.ToString())),
            new("placement", "string", "the attackers' places, as in attacks.placement",
                point => point.Result.Series.Steps[0].Run.Scenario["attacks.placement"].Value.Text),
            new("certain", "string",
                "true if 99 % intervals at the breaking share and the one below exclude one half",
                point => point.IsUncertain || !IsAttacked(point) ? "false" : "true"),
        ];
        ImmutableArray<Column<BreakingPoint>> columns =
        [
            new("scheme", "string", "the scheme or variant", point => point.Case.Design),
            new("partition", "string", "the division of the data among devices", point => point.Case.Partition),
            new("attack", "string", "the attack", point => point.Case.Attack.Name),
            new("breaks_at_percent", "integer", "smallest share of attackers that broke most runs; empty if none",
                point => IsAttacked(point) && point.Result.IsBroken ? point.Result.Percent : ResultCell.Missing),
            new("outcome", "string",
                "holds, inaccurate, backdoored, stalled, unsafe, unknown if a run failed, or "
                    + $"{UnattackedOutcome} for a design that ignores attackers and so has no results",
                point => IsAttacked(point) ? SuiteWords.GetName(point.Result.Outcome) : UnattackedOutcome),
            .. FillOnly(IsAttacked, results),
            new("suite", "string", "the version of the suite", _ => KeyChoice.Word(suite.Settings.Suite.ToString())),
            .. ofAttack,
        ];
        var table = ResultTable.Of(
            SuiteChart.Id, "The smallest share of attackers that breaks each design", columns, decision.Points);
        return table with { KeyColumns = 3 }; // The first three columns identify a row.
    }

    /// <summary>Builds break-probabilities.csv, with a row for each share that the search has tried.</summary>
    public static ResultTable BuildProbabilities(SuiteDecision decision)
    {
        ImmutableArray<Column<(SuiteCase Case, int Percent, Proportion Breaks)>> results =
        [
            new("runs", "integer", "number of replications; empty, like the rest, for a design that ignores attackers",
                row => row.Breaks.Trials),
            new("broken", "integer", "replications in which the design broke", row => row.Breaks.Successes),
            new("probability", "number", "share of the replications that broke", row => row.Breaks.ToEstimate().Mean),
            new("ci95_low", "number", "lower end of the exact 95 % confidence interval", row => row.Breaks.Low),
            new("ci95_high", "number", "upper end of the exact 95 % confidence interval", row => row.Breaks.High),
        ];
        ImmutableArray<Column<(SuiteCase Case, int Percent, Proportion Breaks)>> columns =
        [
            new("scheme", "string", "the scheme or variant", row => row.Case.Design),
            new("partition", "string", "the division of the data among devices", row => row.Case.Partition),
            new("attack", "string", "the attack", row => row.Case.Attack.Name),
            new("attackers_percent", "integer", "share of malicious devices or MEC nodes", row => row.Percent),
            .. FillOnly(row => decision.IsAttacked(row.Case.Design), results),
        ];
        var rows = decision.Points.SelectMany(
            point => point.Samples, (point, sample) => (point.Case, sample.Percent, sample.Breaks));
        return ResultTable.Of("break-probabilities", "The probability of breaking", columns, rows) with
        {
            KeyColumns = 4, // The first four columns identify a row.
        };
    }

    /// <summary>Builds without-attack.csv, which shows what a defence costs while nobody attacks.</summary>
    public static ResultTable BuildBaselines(IEnumerable<DesignBaseline> baselines)
    {
        ImmutableArray<Column<DesignBaseline>> columns =
        [
            new("scheme", "string", "the scheme or variant", baseline => baseline.Design),
            new("partition", "string", "the division of the data among devices", baseline => baseline.Partition),
            new("accuracy", "number", "worst accuracy in the last episodes, mean over replications",
                baseline => baseline.PlainAccuracy),
            new("delay_s", "number", "mean duration of an episode", baseline => baseline.DelaySeconds),
        ];
        return ResultTable.Of("without-attack", "Accuracy and delay without attack", columns, baselines) with
        {
            KeyColumns = 2, // The first two columns identify a row.
        };
    }

    /// <summary>Returns the columns with empty cells in all rows but some.</summary>
    private static IEnumerable<Column<T>> FillOnly<T>(Func<T, bool> isFilled, IEnumerable<Column<T>> columns) =>
        columns.Select(column => column with { Cell = row => isFilled(row) ? column.Cell(row) : ResultCell.Missing });

    private static string DescribeReplication(SeriesResult result) =>
        $"{SuiteWords.GetName(result.Outcome)} at {result.Percent}";
}

/// <summary>The results of a design without attackers, as means over the replications that finished.</summary>
/// <param name="Accuracy">The worst judging score in the last episodes; null if no training run finished.</param>
internal sealed record DesignBaseline(
    string Design, string Partition, double? Accuracy, double? PlainAccuracy, double? DelaySeconds)
{
    /// <summary>Returns the baseline of each design and partition.</summary>
    public static ImmutableArray<DesignBaseline> Collect(IEnumerable<BreakingPoint> points) =>
    [
        // An attack's precondition also changes the attack-free run, so the baseline of such an attack is used only if
        // there is no other. Of the others, the one with the most replications is used.
        .. from point in points
           group point by (point.Case.Design, point.Case.Partition) into cells
           let runs = cells.OrderBy(cell => !cell.Result.Series.Baseline.ReportsScores)
               .ThenBy(cell => cell.Case.Attack.Precondition is not null)
               .ThenByDescending(cell => cell.Replications.Length)
               .First().Replications
           select new DesignBaseline(
               cells.Key.Design,
               cells.Key.Partition,
               Accuracy: runs[0].Series.Baseline.ReportsScores ? runs.Average(run => run.Baseline?.Accuracy) : null,
               PlainAccuracy: runs[0].Series.Baseline.ReportsScores
                   ? runs.Average(run => run.Baseline?.PlainAccuracy)
                   : null,
               DelaySeconds: runs.Average(run => run.Baseline?.DelaySeconds)),
    ];
}
