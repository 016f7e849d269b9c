using TwoLayerChainSim.Answers;
using TwoLayerChainSim.Answers.Findings.Caveats;
using TwoLayerChainSim.Answers.Formatting;
using TwoLayerChainSim.Answers.Page;
using TwoLayerChainSim.Answers.Verdicts;
using TwoLayerChainSim.Commands.Compare.Answer.Figures;
using TwoLayerChainSim.Commands.Compare.Decisions;
using TwoLayerChainSim.Model.Incentives;
using TwoLayerChainSim.Model.Schemes.Episodes;
using TwoLayerChainSim.Studies.Results;
using TwoLayerChainSim.Studies.Tables;

namespace TwoLayerChainSim.Commands.Compare.Answer;

/// <summary>The words for an <see cref="IncentiveDecision"/>: how payments change time, energy and accuracy.</summary>
internal sealed class IncentiveAnswer(IncentiveDecision decision, Legend legend)
{
    /// <summary>Returns the decision, with its options in the order of the legend.</summary>
    public static IncentiveDecision? Decide(MetricTable table, IEnumerable<SummaryRow> summary, Legend legend)
    {
        var ordered = summary
            .OrderBy(row => legend.Rank(row.Scheme))
            .ThenBy(row => row.Scheme, StringComparer.Ordinal)
            .ThenBy(row => SchemeStyle.Rank(row.GetSweptValue(IncentiveDecision.Key)))
            .ThenBy(row => row.GetSweptValue(IncentiveDecision.Key), StringComparer.Ordinal);
        return IncentiveDecision.Create(ordered, table);
    }

    /// <summary>Builds the figure, and the paired differences between the incentives.</summary>
    public static ReportContent BuildDetails(MetricTable table, IEnumerable<SummaryRow> summary, Legend legend)
    {
        if (Decide(table, summary, legend) is not { } decision)
        {
            return ReportContent.Empty;
        }

        var sentences = new IncentiveAnswer(decision, legend).ListDifferences(table);
        return ReportContent.FromDetails("incentives", sentences) with
        {
            Figures = [IncentiveFigure.Build(decision, legend)],
        };
    }

    /// <summary>Says what a payment buys against a plain deadline, or else which options are on the front.</summary>
    public StudyAnswer Build(string figureId, StudyResult study)
    {
        var answer = decision is { MostFrugal: { } paid, Deadline: { } deadline }
            ? DescribePurchase(paid, deadline, study)
            : DescribeFront(study);
        return answer with { FigureId = figureId };
    }

    private static string Name(IncentiveOption option) => SchemeStyle.Get(option.Incentive).Label;

    private static ResultCell Format(IncentiveOption option, Metric metric)
    {
        var estimate = option.Find(metric)!.Value;
        return ValueCell.AddIntervals(EstimateText.WithUnit(estimate.Mean!.Value, metric.Unit), metric.Unit, estimate);
    }

    private static ResultCell FormatLeftOut(IncentiveOption option, StudyResult study)
    {
        var text = $"{option.FindMean(Metrics.Abstaining) + option.FindMean(Metrics.Late):0.0}";
        var point = Collect(option, study);
        if (point.Measure(Metrics.Abstaining) is not [var abstaining] || point.Measure(Metrics.Late) is not [var late])
        {
            return text;
        }

        var sums = Estimate.OfMean([.. abstaining.Values.Select(run => run.Value + late.Values[run.Key])]);
        return ValueCell.AddIntervals(text, Metrics.Late.Unit, sums.ClipToRange(Metrics.Late));
    }

    private static string NameInSentence(IncentiveOption option) => option.Incentive switch
    {
        var name when name == NoIncentive.Entry.Name => "no incentive",
        var name when name == PlainDeadline.Entry.Name => "a plain deadline",
        _ => Name(option),
    };

    private StudyAnswer DescribePurchase(IncentiveOption paid, IncentiveOption deadline, StudyResult study)
    {
        var (design, baseline) = (legend.Label(paid.Design), decision.Unpaid ?? deadline);
        var before = Collect(baseline, study);
        MetricChange Compare(IncentiveOption option, Metric metric) =>
            new(metric, option.Design, before, Collect(option, study));

        var changes =
            from option in decision.Options.Eligible
            where option.Design == paid.Design && IncentiveCatalog.Pays(option.Incentive)
            group Name(option) by CompareTimes(Compare(option, Metrics.Delay)) into same
            select $"{same.Key} with {Phrases.Join(same)}";
        var verdict = $"Against {NameInSentence(baseline)}, an episode of {design} takes {Phrases.Join(changes)}.";
        var delay = Compare(paid, Metrics.Delay);
        List<string> sentences =
        [
            $"With {Name(paid)} instead of {NameInSentence(baseline)}, an episode of {design} "
                + $"{ChangeText.DescribeValues(delay)}.{ChangeText.DescribeStages(delay)}",
            $"The publisher pays {PaymentCaveats.FormatTokens(paid.FindMean(Metrics.Payment)!.Value)} tokens per "
                + $"episode, which is {EstimateText.Percent(paid.FindMean(DeviceMetrics.PaymentRatio)!.Value)} of the "
                + "cost of honest work.",
            $"The devices' energy {ChangeText.DescribeValues(Compare(paid, Metrics.Energy))}.",
        ];
        if (decision.IsMeasured(decision.Score.Metric))
        {
            var score = Compare(paid, decision.Score.Metric);
            sentences.Add($"The {decision.Score.Name} {ChangeText.DescribeValues(score)}.");
        }

        sentences.AddRange(
            from option in decision.Options.Eligible.Except([paid, baseline])
            where option.Design == paid.Design
            select $"With {NameInSentence(option)}{(option == deadline ? ", which pays nothing" : "")}, an episode "
                + $"{ChangeText.DescribeValues(Compare(option, Metrics.Delay))}.");
        var rows = decision.Options.All.OrderBy(option => option.Design != paid.Design);
        string NameRow(IncentiveOption option) =>
            option.Design == paid.Design ? Name(option) : $"{Name(option)} ({legend.Label(option.Design)})";
        var others = rows.Any(option => option.Design != paid.Design) ? " and the others" : string.Empty;
        var table = BuildTable($"Mean episode of {design}{others}", rows, NameRow, study);
        return new(verdict, table) { Explanation = sentences };
    }

    private static string CompareTimes(MetricChange delay)
    {
        if (delay.Standing == Standing.Same || delay.Size == 0)
        {
            return "as long";
        }

        var doubt = delay.IsConfirmed ? string.Empty : "probably ";
        return doubt + RatioText.Compare(delay.End / delay.Start, ("as long", "longer", "less time"));
    }

    private static PointResult Collect(IncentiveOption option, StudyResult study)
    {
        bool IsOwn(RunKey run) =>
            run.Scheme == option.Design && run.GetSweptValue(IncentiveDecision.Key) == option.Incentive;

        var rows = study.Table.Rows.Where(row => IsOwn(row.Run));
        return new(study.Runs.Where(run => IsOwn(run.Key)), [.. rows]);
    }

    private StudyAnswer DescribeFront(StudyResult study)
    {
        string Label(IncentiveOption option) => IncentiveFigure.GetStyle(option, decision, legend).Label;
        var criteria = Phrases.Join(decision.Objectives.Select(PlainNames.NameMetric));
        var verdict = decision.Front switch
        {
            [] => "No option can be recommended.",
            [var best] => $"{Label(best)} is best: no other working option beats it in any of {criteria}.",
            var front => $"No option is best in all of {criteria}. "
                + $"{front.Length} of {decision.Rivals.Length} are worth considering.",
        };
        IncentiveOption[] rows = [.. decision.Front, .. decision.Options.Excluded];
        var beaten = decision.Options.All.Where(option => rows.All(row => row.Design != option.Design));
        var table = BuildTable("Mean episode", [.. rows, .. beaten], Label, study) with
        {
            Note = beaten.Any() ? $"Other options beat the last {Phrases.Count([beaten.Count()], "row")}." : "",
        };
        return new StudyAnswer(verdict, table);
    }

    private ResultTable BuildTable(
        string title, IEnumerable<IncentiveOption> rows, Func<IncentiveOption, string> name, StudyResult study)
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
                new("Left out", option => FormatLeftOut(option, study)),
            ],
            rows) with
        {
            ListsAskedValues = true,
        };
    }

    /// <summary>Compares, within each design, every other working incentive with the first.</summary>
    private IEnumerable<string> ListDifferences(MetricTable table) =>
        from design in decision.Options.Eligible.GroupBy(option => option.Design)
        let rows = table.Rows.Where(row => row.Run.Scheme == design.Key)
        let baseline = design.First()
        from option in design.Skip(1)
        let against = NameInSentence(baseline)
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
