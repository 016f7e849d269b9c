using TwoLayerChainSim.Answers;
using TwoLayerChainSim.Answers.Figures.Drawing;
using TwoLayerChainSim.Answers.Findings;
using TwoLayerChainSim.Answers.Findings.Caveats;
using TwoLayerChainSim.Answers.Formatting;
using TwoLayerChainSim.Answers.Page;
using TwoLayerChainSim.Answers.Verdicts;
using TwoLayerChainSim.Commands.Compare.Assumptions;
using TwoLayerChainSim.Engine.Settings;
using TwoLayerChainSim.Scenarios.Keys;
using TwoLayerChainSim.Studies.Assumptions;
using TwoLayerChainSim.Studies.Tables;

namespace TwoLayerChainSim.Commands.Compare.Answer;

/// <summary>The report of <c>compare --assumptions</c>: the winner, and the alternatives that change it.</summary>
/// <param name="reviews">One review for delay and, if the scenario trains, one for accuracy.</param>
internal sealed class AssumptionAnswer(ImmutableArray<AssumptionReview> reviews, Legend legend)
{
    private const int MaxBars = 20;
    private const int MaxClosest = 5;

    private static readonly Wording DelayWording = new("faster", " s", LeadSymbol: "%", LeadUnit: "percent");
    private static readonly Wording AccuracyWording = new("more accurate", "", "points", "points");

    private IEnumerable<Row> Rows =>
        reviews.SelectMany(review => review.Results, (review, result) => new Row(review, result));

    public ReportContent Build()
    {
        Row[] reversals = [.. Rows.Where(row => row.Result.Outcome == AlternativeOutcome.Reverses)];
        string[] verdicts = [.. reviews.Select(DescribeVerdict)];
        var ties = DescribeOutcome(AlternativeOutcome.Ties, "There is no clear winner with");
        var failures = DescribeOutcome(AlternativeOutcome.Failed, "Runs failed with");
        var invalid = DescribeOutcome(AlternativeOutcome.Invalid, "Not valid in this scenario:");
        StudyFinding[] findings =
        [
            .. StudyFinding.FromSetting("sizes", DescribeOtherSizes()),
            .. StudyFinding.From("reversal", Importance.Detail, reversals.Select(DescribeReversal)),
            .. Caveat.From(CaveatKind.NotTried, failures),
            .. Caveat.From(CaveatKind.CloseCall, ties),
            .. Caveat.From(CaveatKind.LessWork, reversals.Select(DescribeLessWork)),
            .. StudyFinding.From("not-valid", Importance.Detail, invalid),
        ];
        var tables = new OutcomeTables(Exact: [BuildCsvTable()], Rounded: []);
        var table = reversals.Length > 0 ? BuildDisplayTable(reversals) : BuildClosestTable();
        if (reversals.Length > 0)
        {
            tables = tables with { Rounded = [table] };
        }

        var answer = new StudyAnswer(string.Join(' ', verdicts), table.Rows.IsEmpty ? null : table)
        {
            Explanation = [.. reviews.SelectMany(DescribeBaseline)],
            Findings = findings,
        };
        return new ReportContent([.. reviews.Select(DrawTornado).OfType<Figure>()], answer) { Tables = tables };
    }

    /// <summary>
    /// Replaces the characters that would need quotes in a CSV cell, so that simple tools can read it.
    /// </summary>
    internal static string AvoidQuoting(string text) =>
        text.Replace(',', ';').Replace('"', '\'').ReplaceLineEndings(" ");

    private static Wording GetWording(AssumptionReview review) =>
        review.Question.IsDelay ? DelayWording : AccuracyWording;

    private static string FormatValue(AssumptionReview review, DesignResult design) =>
        EstimateText.Significant(design.Mean, digits: 3) + GetWording(review).ValueSuffix;

    /// <summary>Returns a clause such as "2 of 80 alternatives reverse this".</summary>
    private static string CountReversals(AssumptionReview review, string verb) => review.Reversals.Length switch
    {
        0 => $"none of {review.Tried.Length} alternatives {verb}s this",
        1 => $"1 of {review.Tried.Length} alternatives {verb}s this",
        var count => $"{count} of {review.Tried.Length} alternatives {verb} this",
    };

    /// <summary>Returns the condition of a reversal, such as "backbone.rate above 3 Gbit/s".</summary>
    private static string FormatCondition(AlternativeResult result)
    {
        if (result.Crossover is not { } crossover)
        {
            return result.Alternative.ToString();
        }

        var key = result.Alternative.Key;
        var isWhole = ScenarioKeys.Get(key).Kind == KeyKind.Whole;
        var relation = (isWhole, crossover.IsAbove) switch
        {
            (true, true) => "at least",
            (true, false) => "at most",
            (false, true) => "above",
            (false, false) => "below",
        };

        // The crossover was found by bisection. It is exact for a whole number below 1000, and otherwise reliable to
        // two digits.
        var digits = isWhole && crossover.Number < 1000 ? 3 : 2;
        return $"{key} {relation} {SettingText.Format(key, crossover.Number, digits)}";
    }

    /// <summary>Says that delays and accuracies are for different deployments; empty if they are not.</summary>
    private string DescribeOtherSizes()
    {
        string[] sizes = [.. reviews.Select(review => SizeText.Describe(review.Question.Baseline)).Distinct()];
        if (sizes.Length < 2)
        {
            return string.Empty;
        }

        return $"Accuracy is for {sizes[1]}; delays are for {sizes[0]}.";
    }

    /// <summary>
    /// Returns a sentence such as "A is the fastest (90 s, B 99 s); 2 of 80 alternatives change this."
    /// </summary>
    private string DescribeVerdict(AssumptionReview review)
    {
        var question = review.Question;
        if (review.Baseline.Ranking is not { } baseline)
        {
            return $"The assumptions about {question.Metric.Name} were not tried: {review.Baseline.Problem}.";
        }

        var best = question.IsDelay ? "the fastest" : "the most accurate";
        if (baseline.DiscountedLeaders.FirstOrDefault() is { } discounted)
        {
            return $"{legend.Label(discounted.Id)} is {best} only without many of its honest devices, so its lead "
                + $"does not count; {CountReversals(review, "change")}.";
        }

        return baseline.Winner is null
            ? $"No design is clearly {best}; {CountReversals(review, "change")}."
            : $"{legend.Label(baseline.Winner)} is {best}; {CountReversals(review, "reverse")}.";
    }

    /// <summary>Gives the means without any alternative, which the table lacks.</summary>
    private IEnumerable<string> DescribeBaseline(AssumptionReview review)
    {
        if (review.Baseline.Ranking is { } baseline)
        {
            var means = baseline.Designs.Select(design => $"{legend.Label(design.Id)} {FormatValue(review, design)}");
            yield return $"With {SizeText.Describe(review.Question.Baseline)}, the {review.Question.Metric.Name} is: "
                + $"{string.Join(", ", means)}.";
        }
    }

    /// <summary>
    /// Returns a sentence such as "B is faster than A with KEY above 3 s (90 s against 99 s at 10 s)."
    /// </summary>
    private string DescribeReversal(Row row)
    {
        var comparative = GetWording(row.Review).Comparative;
        var values = $"{FormatValue(row.Review, row.Better)} against {FormatValue(row.Review, row.Worse)}";
        var measuredAt = row.Result.Crossover is null ? "" : $" at {row.Result.Alternative.Value}";
        if (row.Result.Ranking!.DiscountedLeaders.Contains(row.Worse))
        {
            return $"{legend.Label(row.Worse.Id)} leads {legend.Label(row.Better.Id)} only without many of its honest "
                + $"devices with {FormatCondition(row.Result)}.";
        }

        return $"{legend.Label(row.Better.Id)} is {comparative} than {legend.Label(row.Worse.Id)} "
            + $"with {FormatCondition(row.Result)} ({values}{measuredAt}).";
    }

    /// <summary>Returns a caveat if the faster design of a reversal aggregates far fewer updates; else empty.</summary>
    private string DescribeLessWork(Row row)
    {
        var (ofBetter, ofWorse) = (row.Result.Updates[row.Better.Id], row.Result.Updates[row.Worse.Id]);
        if (row.Review.Question.IsDelay && ofBetter < RankingCaveats.MinUpdateShare * ofWorse)
        {
            return $"With {row.Result.Alternative}, {legend.Label(row.Better.Id)} aggregates only "
                + FormattableString.Invariant($"{ofBetter:0} updates instead of {ofWorse:0}.");
        }

        return string.Empty;
    }

    /// <summary>Returns a sentence that lists the alternatives with an outcome; empty if there are none.</summary>
    private string DescribeOutcome(AlternativeOutcome outcome, string opening)
    {
        const int MaxNamed = 3;
        string[] names =
            [.. Rows.Where(row => row.Result.Outcome == outcome).Select(row => $"{row.Result.Alternative}").Distinct()];
        if (names.Length == 0)
        {
            return string.Empty;
        }

        var rest = names.Length > MaxNamed ? $", and {names.Length - MaxNamed} more (assumptions.csv)" : "";
        return $"{opening} {string.Join(", ", names.Take(MaxNamed))}{rest}.";
    }

    private ResultTable BuildDisplayTable(Row[] reversals) => ResultTable.Of(
        "assumptions",
        "Alternatives that change the ranking",
        [
            new("With", row => FormatCondition(row.Result)),
            new("In", row => row.Review.Question.Metric.Name),
            new("Ahead", row => legend.Label(row.Better.Id)),
            new("Behind", row => legend.Label(row.Worse.Id)),
        ],
        reversals);

    private ResultTable BuildClosestTable() => ResultTable.Of(
        "assumptions",
        "Alternatives that leave the smallest lead",
        [
            new("With", row => $"{row.Result.Alternative}"),
            new("In", row => row.Review.Question.Metric.Name),
            new("Lead", row => $"{EstimateText.Significant(row.Result.Lead!.Value, digits: 2)} "
                + GetWording(row.Review).LeadSymbol),
        ],
        Rows.Where(row => row.Result.Lead is not null).OrderBy(row => row.Result.Lead).Take(MaxClosest));

    private ResultTable BuildCsvTable() => ResultTable.Of(
        "assumptions",
        "Alternatives, the reversals first",
        [
            new("metric", "string", "What is ranked: delay in s, or accuracy.", row => row.Review.Question.Metric.Name),
            new("setting", "string", "The changed key.", row => row.Result.Alternative.Key),
            new("alternative", "string", "Its value in this row.", row => row.Result.Alternative.Value),
            new("baseline", "string", "Its value in the comparison.",
                row => row.Result.Alternative.Assumption.FormatCurrent(row.Review.Question.Baseline)),
            new("outcome", "string", "reverses, ties, holds, failed or invalid.",
                row => KeyChoice.Word($"{row.Result.Outcome}")),
            new("leader", "string", "The best design of the baseline.", row => row.LeaderId),
            new("leader_mean", "number", "Its mean.", row => row.Leader?.Mean),
            new("rival", "string", "The best other design or, in a tied baseline, the tied design that differs most.",
                row => row.Rival?.Id),
            new("rival_mean", "number", "Its mean.", row => row.Rival?.Mean),

            // The column n below is the number of replications. A single replication is noisy, so it measures only the
            // change that the alternative causes. This change is added to the baseline's lead.
            new("lead", "number", "The leader's lead in percent of the longer delay, or in percentage points of "
                + "accuracy. If n is 1, the baseline's lead plus the change in that replication.",
                row => row.Result.Lead),
            new("lead_ci95_low", "number", "Lower end of the lead's 95 % interval.",
                row => row.LeadEstimate?.Low),
            new("lead_ci95_high", "number", "Upper end of that interval.",
                row => row.LeadEstimate?.High),
            new("baseline_lead", "number", "The lead in the baseline over the best other design.",
                row => row.Review.Baseline.Ranking!.ComputeLead(row.LeaderId)),
            new("n", "integer", "Replications.", row => row.Result.Ranking?.Replications ?? 0),
            new("crossover", "number", "The value of the key, in SI units, at which the leader loses its lead.",
                row => row.Result.Crossover?.Number),
            new("reason", "string", "Why the alternative is plausible.",
                row => row.Result.Alternative.Assumption.Reason),
            new("problem", "string", "Why it failed or is invalid.", row => AvoidQuoting(row.Result.Problem)),
        ],
        Rows) with
    {
        KeyColumns = 3,
    };

    /// <summary>Draws a tornado chart; null if no bar is longer than the margin of the ranking.</summary>
    private Figure? DrawTornado(AssumptionReview review)
    {
        if (review.Baseline.Ranking is not { } baseline)
        {
            return null;
        }

        var leader = baseline.Designs[0].Id;
        var lead = baseline.ComputeLead(leader);
        var reversingKeys = review.Reversals.Select(reversal => reversal.Alternative.Key).ToHashSet();
        var visible = review.Tried.GroupBy(result => result.Alternative.Key).Select(CreateBar)
            .Where(bar => bar.Length > Ranking.DefaultMargin);

        var kept = visible.OrderByDescending(bar => reversingKeys.Contains(bar.Setting))
            .ThenByDescending(bar => bar.Length)
            .Take(MaxBars);
        ImmutableArray<TornadoBar> bars = [.. kept.OrderByDescending(bar => bar.Length)];
        if (bars.IsEmpty)
        {
            return null;
        }

        var metric = review.Question.Metric.Name;
        var unit = GetWording(review).LeadUnit;
        return new TornadoChart(lead, bars).ToFigure(
            $"assumptions-{metric}",
            $"Settings with the largest effect on the lead in {metric}",
            "Each bar spans the lead over the rival design when one setting is changed alone. The values at its "
                + "ends stand beside it. Left of the dashed line, the rival is ahead.",
            new FigureAxis("lead", $"Lead of {legend.Label(leader)} in {metric}", unit));

        TornadoBar CreateBar(IGrouping<string, AlternativeResult> setting)
        {
            // A bar always includes the baseline's lead, which has no label.
            var ends = setting.Select(result => (Lead: result.Lead!.Value, result.Alternative.Value))
                .Prepend((Lead: lead, Value: "")).ToArray();
            var low = ends.MinBy(end => end.Lead);
            var high = ends.MaxBy(end => end.Lead);
            return new TornadoBar(setting.Key, low.Lead, low.Value, high.Lead, high.Value);
        }
    }

    /// <summary>The words and units that differ between a review of delay and one of accuracy.</summary>
    private sealed record Wording(string Comparative, string ValueSuffix, string LeadSymbol, string LeadUnit);

    /// <summary>The result of one alternative, with the review to which it belongs.</summary>
    private sealed record Row(AssumptionReview Review, AlternativeResult Result)
    {
        public string LeaderId => Review.Baseline.Ranking!.Designs[0].Id;

        public DesignResult? Leader => Result.Ranking?.Find(LeaderId);

        public DesignResult? Rival => Result.Ranking?.Find(Result.Rival!);

        public Estimate? LeadEstimate => Result.Ranking?.EstimateLead(LeaderId, Result.Rival!);

        /// <summary>The better one of leader and rival. Only for an alternative that was simulated.</summary>
        public DesignResult Better => IsLeaderAhead ? Leader! : Rival!;

        /// <summary>The worse one of leader and rival. Only for an alternative that was simulated.</summary>
        public DesignResult Worse => IsLeaderAhead ? Rival! : Leader!;

        private bool IsLeaderAhead => Result.Ranking!.ComputeLead(LeaderId, Result.Rival!) > 0;
    }
}
