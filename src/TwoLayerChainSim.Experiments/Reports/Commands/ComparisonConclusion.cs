using TwoLayerChainSim.Experiments.Measurements;
using TwoLayerChainSim.Experiments.Reports.Figures;
using TwoLayerChainSim.Experiments.Scenario;
using TwoLayerChainSim.Experiments.Studies;
using TwoLayerChainSim.Model.Incentives;
using TwoLayerChainSim.Model.Schemes;

namespace TwoLayerChainSim.Experiments.Reports;

/// <summary>The verdict of the command <c>compare</c>: the fastest and the most accurate design.</summary>
/// <remarks>
/// A design is a scheme or a variant. Blockchains compete with each other; designs without a chain are references,
/// unless there are fewer than two blockchains. A design wins only if it is significantly better than every rival in
/// paired replications.
/// </remarks>
/// <param name="table">The rows of metrics.csv.</param>
/// <param name="runs">The planned runs of the comparison.</param>
/// <param name="blockchains">The ids of the designs whose runs kept a ledger.</param>
/// <param name="legend">The display names and the order of the designs.</param>
internal sealed class ComparisonConclusion(
    MetricTable table, IReadOnlyList<PlannedRun> runs, IReadOnlySet<string> blockchains, Legend legend)
{
    /// <summary>The smallest difference in accuracy that counts. Closer designs swap places with the seed.</summary>
    private const double MinAccuracyDifference = 0.01;

    /// <summary>Builds the verdict and its table; null if no run gave a result.</summary>
    /// <param name="figures">The report's figures, one of which is chosen to stand beside the verdict.</param>
    public Conclusion? Build(IReadOnlyList<Figure> figures)
    {
        // A comparison of incentives has its own verdict, taken from the figure that compares several quantities.
        if (table.SweptKeys.Contains(ParetoFigures.Incentive))
        {
            var tradeOffs = figures.FirstOrDefault(figure => !figure.Quantities.IsDefaultOrEmpty);
            return tradeOffs is null
                ? null
                : PaymentConclusion.Build(tradeOffs, legend) ?? ParetoAnswer.Conclude(tradeOffs);
        }

        // The verdict ignores what-if runs. It also ignores "stated" runs, which count only the delays that Feng et al.
        // (2022) state. It takes the accuracy from the training runs, and the delay from the timing-only runs with the
        // most devices.
        PlannedRun[] main = [.. runs.Where(run => !run.IsWhatIf && run.Key.GetSweptValue("delays") != "stated")];
        var trainingRun = main.FirstOrDefault(run => run.Key.GetSweptValue(Study.PurposeColumn) == "accuracy");
        var timingRun = main.Where(run => run.Key.GetSweptValue(Study.PurposeColumn) == "delay")
            .MaxBy(run => run.Scenario.Settings.World.DevicesPerMec) ?? trainingRun;
        var delays = Measure(timingRun, Metrics.Delay).OrderBy(design => design.Mean).ToArray();
        var accuracies = Measure(trainingRun, Metrics.Accuracy).OrderByDescending(design => design.Mean).ToArray();
        if (delays.Length == 0)
        {
            return null;
        }

        string[] sentences = [DescribeDelays(delays), DescribeAccuracies(accuracies)];
        var verdict = string.Join(' ', sentences).TrimEnd();
        var mainFigure = figures.FirstOrDefault(figure => figure.Id == OverviewFigure.Id)
            ?? figures.LastOrDefault(figure => figure.Rows?.Metric == Metrics.Delay);
        return new Conclusion(verdict, BuildTable(delays, accuracies, timingRun!, trainingRun))
        {
            FigureId = mainFigure?.Id,
            Caveats = [.. StudyFinding.From("incentive-baseline", Importance.Caveat, DescribeMissingBaseline())],
        };
    }

    /// <summary>
    /// Returns the sentence that tells how to compare the runs' common incentive with the unpaid baseline, a plain
    /// deadline. It is empty if the runs share no paid incentive, or if the scenario switches the baseline off.
    /// </summary>
    private string DescribeMissingBaseline()
    {
        var settings = runs[0].Scenario.Settings;
        var incentive = settings.Incentive;
        var isPaid = incentive != NoIncentive.Entry.Name && incentive != PlainDeadline.Entry.Name;
        var isCommon = runs.All(run => run.Scenario.Settings.Incentive == incentive);

        // Share is the fraction of devices that can meet the plain deadline. The value 1 switches the baseline off.
        var hasBaseline = settings.Incentives.PlainDeadline.Share < 1;
        return isPaid && isCommon && hasBaseline
            ? $"These runs have no unpaid baseline. Run compare with --incentive none,{incentive} to see what the "
                + "payments buy against a plain deadline."
            : string.Empty;
    }

    /// <summary>Returns a metric of each design at the point (combination of swept values) of the given run.</summary>
    private IEnumerable<Design> Measure(PlannedRun? point, Metric metric) =>
        from run in table.GetRows(metric).Where(row => IsAtPoint(row.Run, point)).GroupBy(row => row.Run)
        let value = Swept.GetValue(run, metric)
        where value is not null
        group (run.Key.Replication, value!.Value) by run.Key.Scheme into design
        orderby legend.Rank(design.Key)
        select new Design(design.Key, legend.Label(design.Key), design.ToDictionary());

    private static bool IsAtPoint(RunKey run, PlannedRun? point) =>
        point is not null && point.Key.Swept.All(swept => run.GetSweptValue(swept.Key) == swept.Value);

    /// <summary>Returns the blockchains among the designs, or all designs if fewer than two are blockchains.</summary>
    private Design[] SelectRivals(Design[] designs)
    {
        Design[] withChain = [.. designs.Where(design => blockchains.Contains(design.Id))];
        return withChain.Length > 1 ? withChain : designs;
    }

    /// <summary>Returns the sentence that names the fastest design, or says that none is clearly fastest.</summary>
    /// <param name="designs">The delays, the shortest first.</param>
    private string DescribeDelays(Design[] designs)
    {
        var rivals = SelectRivals(designs);
        var best = rivals[0];
        if (rivals.Length == 1)
        {
            return $"An episode of {best.Label} takes {Format(best.Mean)} s.";
        }

        var kind = rivals.All(design => blockchains.Contains(design.Id)) ? "blockchain" : "design";
        var next = rivals[1];
        if (best.Values.Count == 1)
        {
            return $"One replication cannot show the fastest {kind}: an episode took {Format(best.Mean)} s with "
                + $"{best.Label} and {Format(next.Mean)} s with {next.Label}.";
        }

        var comparisons = rivals.Length - 1;
        Design[] tied = [.. rivals.Skip(1).Where(other => !DifferSignificantly(best, other, comparisons))];
        if (tied.Length > 0)
        {
            // The sentence names at most three designs; the table has all.
            var times = tied.Take(2).Prepend(best).Select(design => $"{Format(design.Mean)} s with {design.Label}");
            return $"No {kind} is clearly the fastest here: an episode takes {JoinWithAnd([.. times])}.";
        }

        var percent = EstimateText.Significant(100 * (1 - (best.Mean / next.Mean)), digits: 2);
        return $"{best.Label} is the fastest {kind} here: an episode takes {Format(best.Mean)} s, "
            + $"{percent} % less than with {next.Label}.";
    }

    /// <summary>Returns the sentence that names the most accurate designs; empty if nothing was trained.</summary>
    /// <param name="designs">The final accuracies, the highest first.</param>
    private string DescribeAccuracies(Design[] designs)
    {
        var rivals = SelectRivals(designs);
        if (rivals.Length < 2)
        {
            return rivals is [var only] ? $"{only.Label} reaches an accuracy of {Format(only.Mean)}." : string.Empty;
        }

        var best = rivals[0];
        var worst = rivals[^1];
        if (best.Mean - worst.Mean < MinAccuracyDifference)
        {
            // Variants may choose their own checks, whatever compare.defence says.
            var sharesDefence = runs[0].Scenario.Settings.Compare.Defence == CompareDefence.Same
                && !legend.HasVariants
                && !ReportLimitations.DescribeUnequalChecks(runs).Any();
            var subjectAndTerms = sharesDefence ? "With the same defence, all" : "All";
            var accuracy = EstimateText.Significant(best.Mean, digits: 2);
            return $"{subjectAndTerms} reach the same accuracy, about {accuracy}.";
        }

        bool IsClearlyWorse(Design other) => best.Mean - other.Mean >= MinAccuracyDifference
            && DifferSignificantly(best, other, comparisons: rivals.Length - 1);
        var leaders = rivals.Where(design => !IsClearlyWorse(design)).ToArray();
        if (leaders.Length == rivals.Length)
        {
            var doubt =
                best.Values.Count == 1 ? "need more than one replication to rank" : "do not differ significantly";
            return $"The accuracies, {Format(worst.Mean)} to {Format(best.Mean)}, {doubt}.";
        }

        var behind = rivals.First(IsClearlyWorse);
        var subject = leaders.Length switch
        {
            1 => $"{best.Label} is the most accurate",
            2 => $"{best.Label} and {leaders[1].Label} are the most accurate",
            _ => $"{best.Label} and {leaders.Length - 1} others are the most accurate",
        };
        return $"{subject}: {Format(best.Mean)}, against {Format(behind.Mean)} with {behind.Label}.";
    }

    /// <summary>Builds the table with one row per design: the blockchains first, each group by delay.</summary>
    /// <param name="timingRun">A run at the point where the delays were measured.</param>
    /// <param name="trainingRun">A run at the point where the accuracies were measured; null without training.</param>
    private ResultTable BuildTable(Design[] delays, Design[] accuracies, PlannedRun timingRun, PlannedRun? trainingRun)
    {
        List<Column<Design>> columns =
        [
            new("Design", design => design.Label),
            new("Episode", design => FormatMean(delays, design, " s")),
        ];

        // The fastest design without a chain shows how long federated learning alone takes.
        var plain = delays.FirstOrDefault(design => !blockchains.Contains(design.Id));
        if (plain is not null && delays.Any(design => blockchains.Contains(design.Id)))
        {
            columns.Add(new Column<Design>("Added by chain", design =>
                blockchains.Contains(design.Id) && delays.Contains(design)
                    ? $"{EstimateText.Significant(design.Mean - plain.Mean, digits: 2)} s"
                    : string.Empty));
        }

        var timed = timingRun.Scenario;
        var title = $"Episode: {timed.Settings.Environment}, {BriefSetup.DescribeSize(timed)}";
        if (accuracies.Length > 0)
        {
            columns.AddRange(CreateTargetColumn(trainingRun!));
            columns.Add(new Column<Design>("Accuracy", design => FormatMean(accuracies, design, string.Empty)));
            title += $". Accuracy: after episode {trainingRun!.Scenario.Settings.Episodes}";
        }

        var rows = delays.Concat(accuracies).DistinctBy(design => design.Id)
            .OrderBy(design => !blockchains.Contains(design.Id));
        return ResultTable.Of<Design>("answer", title, [.. columns], rows);
    }

    /// <summary>Creates the column with the median time to the first target accuracy; none without a target.</summary>
    private IEnumerable<Column<Design>> CreateTargetColumn(PlannedRun trainingRun)
    {
        var trainingRows = new MetricTable(table.SweptKeys, table.Rows.Where(row => IsAtPoint(row.Run, trainingRun)));
        var scores = SchemeScores.Compute(trainingRows, legend);
        if (scores.IsEmpty)
        {
            yield break;
        }

        var target = scores[0].Target;
        string FormatTime(Design design)
        {
            var score = scores.FirstOrDefault(score => score.Target == target && score.Scheme == design.Id);
            return score is null ? string.Empty : $"{score.Time} s";
        }

        yield return new Column<Design>($"Time to {CsvNumbers.Text(target)}", design => FormatTime(design));
    }

    /// <summary>Returns whether the confidence interval of the paired difference excludes zero.</summary>
    /// <param name="comparisons">The number of simultaneous comparisons, for which the interval is widened.</param>
    private static bool DifferSignificantly(Design one, Design other, int comparisons) =>
        PairedComparison.Compute(one.Values, other.Values, comparisons).Difference is { Low: > 0 } or { High: < 0 };

    /// <summary>Formats the mean that a design has in <paramref name="measured"/>; empty if it has none.</summary>
    private static string FormatMean(Design[] measured, Design design, string unit) =>
        Array.Find(measured, other => other.Id == design.Id) is { } found ? Format(found.Mean) + unit : string.Empty;

    private static string Format(double value) => EstimateText.Significant(value, digits: 3);

    private static string JoinWithAnd(string[] items) => $"{string.Join(", ", items[..^1])} and {items[^1]}";

    /// <summary>A scheme or variant with the value of one metric in each replication.</summary>
    private sealed record Design(string Id, string Label, Dictionary<int, double> Values)
    {
        public double Mean { get; } = Values.Values.Average();
    }
}
