using TwoLayerChainSim.Experiments.Commands.Compare.Decisions;
using TwoLayerChainSim.Experiments.Measurements;
using TwoLayerChainSim.Experiments.Reports;
using TwoLayerChainSim.Experiments.Reports.Figures;
using TwoLayerChainSim.Model.Schemes;

namespace TwoLayerChainSim.Experiments.Commands.Compare.Answer;

/// <summary>The words for an <see cref="IncentiveDecision"/>: how payments change time, energy and accuracy.</summary>
internal sealed class IncentiveAnswer(IncentiveDecision decision, Legend legend)
{
    /// <summary>Returns the decision of each task, with its options in the order of the legend.</summary>
    public static IncentiveDecision[] ListDecisions(IEnumerable<SummaryRow> summary, Legend legend) =>
        IncentiveDecision.Create(summary
            .OrderBy(row => legend.Rank(row.Scheme))
            .ThenBy(row => row.Scheme, StringComparer.Ordinal)
            .ThenBy(row => SchemeStyle.Rank(row.GetSweptValue(IncentiveDecision.Key)))
            .ThenBy(row => row.GetSweptValue(IncentiveDecision.Key), StringComparer.Ordinal));

    /// <summary>Builds the figure of each task, and the paired differences between the incentives.</summary>
    public static ReportContent BuildDetails(MetricTable table, IEnumerable<SummaryRow> summary, Legend legend)
    {
        var tasks = ListDecisions(summary, legend);
        var sentences = tasks.SelectMany(task => new IncentiveAnswer(task, legend).ListDifferences(table));
        return ReportContent.FromDetails("incentives", sentences) with
        {
            Figures = [.. tasks.Select(task => ParetoFigures.Build(task, tasks.Length, legend))],
        };
    }

    /// <summary>Says what a payment buys against a plain deadline, or else which options are on the front.</summary>
    public StudyAnswer Build(string figureId)
    {
        const string Scope = "Only means are compared; the report has all options with their intervals.";
        var (verdict, table) = decision is { MostFrugal: { } paid, Deadline: { } deadline }
            ? DescribePurchase(paid, deadline)
            : DescribeFront();
        return new(verdict, table)
        {
            FigureId = figureId,
            Findings = [new Caveat(CaveatKind.ParetoByMeans, Scope)],
        };
    }

    private static string Name(IncentiveOption option) => SchemeStyle.Get(option.Incentive).Label;

    private static string Format(IncentiveOption option, Metric metric) =>
        EstimateText.WithUnit(option.FindMean(metric)!.Value, metric.Unit);

    /// <summary>Returns a phrase such as "3 % more time, 60 % less energy and 0.02 less accuracy".</summary>
    private static string DescribeChanges(IncentiveOption option, IncentiveOption baseline)
    {
        double ComputePercent(Metric metric) => baseline.FindMean(metric) is > 0 and var before
            ? Math.Round(100 * ((option.FindMean(metric)!.Value / before) - 1))
            : 0;
        List<string> changes =
        [
            DescribeChange(ComputePercent(Metrics.Delay), " %", "time"),
            DescribeChange(ComputePercent(Metrics.Energy), " %", "energy"),
        ];
        var score = option.Rows[0].Score;
        if (option.FindMean(score.Metric) - baseline.FindMean(score.Metric) is { } gain)
        {
            changes.Add(DescribeChange(Math.Round(gain, 2), unit: "", score.Name));
        }

        return Phrases.Join(changes);
    }

    private static string DescribeChange(double change, string unit, string noun) => change switch
    {
        > 0 => FormattableString.Invariant($"{change:0.##}{unit} more {noun}"),
        < 0 => FormattableString.Invariant($"{-change:0.##}{unit} less {noun}"),
        _ => $"about the same {noun}",
    };

    private (string, ResultTable) DescribePurchase(IncentiveOption paid, IncentiveOption deadline)
    {
        var design = legend.Label(paid.Design);
        var subject = decision.HasEnergyWinner ? $"the incentive with the least energy, {Name(paid)}," : Name(paid);
        var purchase = $"In {design}, {subject} pays "
            + $"{Format(paid, DeviceMetrics.PaymentRatio)} times the cost of honest work and gives "
            + DescribeChanges(paid, decision.Unpaid ?? deadline);
        var verdict = decision.Unpaid is { } unpaid
            ? $"{purchase}. A plain deadline is free and gives {DescribeChanges(deadline, unpaid)}."
            : $"{purchase}, compared with a plain deadline.";
        var rows = decision.Options.All.Where(option => option.Design == paid.Design);
        return (verdict, BuildTable($"Mean episode of {design}", rows, Name));
    }

    private (string, ResultTable) DescribeFront()
    {
        string Label(IncentiveOption option) => ParetoFigures.GetStyle(option, decision, legend).Label;
        var criteria = Phrases.Join(decision.Objectives.Select(PlainNames.NameMetric));
        var verdict = decision.Front switch
        {
            [] => "No option can be recommended.",
            [var best] => $"{Label(best)} is best: no other working option beats it in any of {criteria}.",
            var front => $"No option is best in all of {criteria}. "
                + $"{front.Length} of {decision.Rivals.Length} are worth considering.",
        };
        return (verdict, BuildTable("Mean episode", [.. decision.Front, .. decision.Options.Excluded], Label));
    }

    private ResultTable BuildTable(string title, IEnumerable<IncentiveOption> rows, Func<IncentiveOption, string> name)
    {
        (string Heading, Metric Metric)[] columns =
        [
            (decision.Score.Heading, decision.Score.Metric),
            ("Energy", Metrics.Energy), ("Pay / cost", DeviceMetrics.PaymentRatio),
            ("Pay", Metrics.Payment),
        ];
        return ResultTable.Of(
            "answer", $"{title}; devices left out abstain or are late",
            [
                new("Incentive", option => name(option)),
                new("Time", one => one.Status.HasFailed() ? one.Status.ToWords() : Format(one, Metrics.Delay)),
                .. columns.Where(column => decision.Objectives.Contains(column.Metric))
                    .Select(column => new Column<IncentiveOption>(column.Heading, one => Format(one, column.Metric))),
                new("Left out", option => $"{option.FindMean(Metrics.Abstaining) + option.FindMean(Metrics.Late):0.0}"),
            ],
            rows);
    }

    /// <summary>Compares, within each design, every other working incentive with the first.</summary>
    private IEnumerable<string> ListDifferences(MetricTable table) =>
        from design in decision.Options.Eligible.GroupBy(option => option.Design)
        let rows = table.Rows.Where(row => row.Run.Scheme == design.Key && row.Measurement.Task == decision.Task)
        let baseline = design.First()
        from option in design.Skip(1)
        let against = baseline.Incentive == "none" ? "no incentive" : Name(baseline)
        let changes = decision.Objectives.Select(metric => DescribeDifference(rows, metric, option, baseline))
        select $"{Name(option)} against {against} in {legend.Label(design.Key)}: "
            + $"{string.Join(", ", changes.OfType<string>())}.";

    private static string? DescribeDifference(
        IEnumerable<MetricRow> rows, Metric metric, IncentiveOption option, IncentiveOption baseline)
    {
        var values = MetricRanking.Collect(rows, metric, run => run.GetSweptValue(IncentiveDecision.Key))
            .ToDictionary(result => result.Id, result => result.Values);
        if (!values.TryGetValue(option.Incentive, out var after)
            || !values.TryGetValue(baseline.Incentive, out var before))
        {
            return null;
        }

        var difference = EstimateText.FormatDifference(PairedComparison.Compute(after, before).Difference);
        return metric.Unit == "1" ? $"{metric.Name} {difference}" : $"{metric.Name} {difference} {metric.Unit}";
    }
}
