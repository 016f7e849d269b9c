using System.Text.RegularExpressions;
using TwoLayerChainSim.Answers.Figures.Charts;
using TwoLayerChainSim.Answers.Figures.Data;
using TwoLayerChainSim.Answers.Figures.Formats;
using TwoLayerChainSim.Commands.Compare.Answer;
using TwoLayerChainSim.Commands.Compare.Answer.Figures;
using TwoLayerChainSim.Commands.Compare.Decisions;
using TwoLayerChainSim.Model.Schemes;
using TwoLayerChainSim.Studies.Measurements;
using TwoLayerChainSim.Studies.Statistics;

namespace TwoLayerChainSim.Tests.Answers.Figures;

/// <summary>Schemes under incentives against each other, from rows of summary.csv written by hand.</summary>
public class ParetoFigureTests
{
    /// <summary>
    /// The Stackelberg game is better in all but the payment; the contract is worse than it in everything.
    /// </summary>
    private static readonly Figure Sample = Assert.Single(Draw(
    [
        .. Rows("two-layer", "none", 3, 0.9, 4, 0), .. Rows("two-layer", "stackelberg", 2, 0.95, 1, 0.2),
        .. Rows("two-layer", "contract", 2.5, 0.93, 3, 0.5), .. Rows("vanilla-ideal", "none", 1, 0.99, 0.5, 0),
    ]));

    private static readonly int[] All = [0, 1, 2, 3];

    [Fact]
    public void A_point_is_dominated_when_another_one_is_as_good_in_all_and_better_in_one()
    {
        Assert.Equal(
            ["two-layer-none", "two-layer-stackelberg"],
            Sample.Curves.Where(point => Sample.IsNotDominated(point, All))
                .Select(point => ParetoFigures.GetName(point).Text));
        Assert.Equal(
            ["two-layer-stackelberg"],
            Sample.Curves.Where(point => Sample.IsNotDominated(point, [0, 1]))
                .Select(point => ParetoFigures.GetName(point).Text));
    }

    [Fact]
    public void Equal_points_do_not_dominate_each_other()
    {
        var figure = Assert.Single(Draw(
            [.. Rows("two-layer", "none", 3, 0.9, 4, 0), .. Rows("flchain", "none", 3, 0.9, 4, 0)]));

        Assert.All(figure.Curves, point => Assert.True(figure.IsNotDominated(point, All)));
    }

    [Fact]
    public void The_ideal_reference_neither_dominates_nor_is_Pareto_optimal()
    {
        var reference = Sample.Curves.Single(point => point.Scheme == "vanilla-ideal");

        Assert.True(IncentiveDecision.IsReference(reference.Scheme));
        Assert.False(Sample.IsNotDominated(reference, All));
    }

    [Fact]
    public void The_accuracy_is_that_of_the_last_episode() =>
        Assert.Equal(0.95, Sample.Curves.Single(point => point.Incentive == "stackelberg").Points[1].Y);

    [Fact]
    public void There_is_no_figure_where_nobody_is_paid_and_nothing_is_compared()
    {
        Assert.Empty(Draw([.. Rows("two-layer", "", 3, 0.9, 4, 0)]));
        Assert.NotEmpty(Draw([.. Rows("two-layer", "", 3, 0.9, 4, 0.1)]));
        Assert.NotEmpty(Draw([.. Rows("two-layer", "none", 3, 0.9, 4, 0)]));
    }

    [Fact]
    public void Runs_of_the_delay_figure_are_not_mixed_in()
    {
        var swept = new SummaryRow(
            "two-layer", [new(ComparisonFigures.DevicesPerMec, "50")], "0", Metrics.Delay, null, Value(99), 5);

        Assert.Equal(
            3,
            Assert.Single(Draw([swept, .. Rows("two-layer", "", 3, 0.9, 4, 0.1)])).Curves[0].Points[0].Y);
    }

    [Fact]
    public void Several_tasks_have_one_figure_with_their_mean_delay_and_total_energy()
    {
        Measurement[] measurements =
        [
            new(Metrics.Completed, 1),
            new(Metrics.Delay, 2, Task: "0"), new(Metrics.Delay, 4, Task: "1"),
            new(Metrics.Energy, 3, Task: "0"), new(Metrics.Energy, 5, Task: "1"), new(Metrics.Energy, 8),
            new(Metrics.Payment, 1, Task: "0"), new(Metrics.Payment, 1, Task: "1"), new(Metrics.Payment, 2),
        ];
        var run = new RunKey("study", "two-layer", [], replication: 0, seed: 1);
        var table = new MetricTable([], measurements.Select(measurement => new MetricRow(run, measurement)));

        var figures = IncentiveAnswer.BuildDetails(table, Summary.Compute(table), Legend.OfSchemes).Figures;

        Assert.Equal([3, 8, 2], Assert.Single(Assert.Single(figures).Curves).Points.Select(point => point.Y));
    }

    [Fact]
    public void Colour_tells_the_scheme_and_the_marker_the_incentive_unless_there_is_one_scheme()
    {
        var (first, second) = (Sample.Curves[0].Style, Sample.Curves[1].Style);
        var one = Assert.Single(Draw(
            [.. Rows("two-layer", "none", 3, 0.9, 4, 0), .. Rows("two-layer", "stackelberg", 3, 0.9, 4, 0.1)]));

        Assert.Equal((first.Color, "Two-layer / No incentive"), (second.Color, first.Label));
        Assert.NotEqual(first.Marker, second.Marker);
        Assert.Equal(["No incentive", "Stackelberg"], one.Curves.Select(point => point.Style.Label));
    }

    [Fact]
    public void The_figure_meets_journal_requirements() =>
        Assert.Equal(string.Empty, SvgRules.Violations(Sample.ToSvg()));

    [Fact]
    public void A_ring_marks_the_points_that_are_not_dominated_in_their_panel()
    {
        // In the panels of accuracy and energy one point, in that of payment two; and one in the legend.
        Assert.Equal(1 + 1 + 2 + 1, Regex.Count(Sample.ToSvg(), "r=\"5\""));
        Assert.Equal(
            ["two-layer-none,two-layer,none", "two-layer-stackelberg,two-layer,stackelberg"],
            Sample.ToTable().ToCsv().Split('\n').Where(line => line.EndsWith(",1,5", StringComparison.Ordinal))
                .Select(line => string.Join(',', line.Split(',').Take(3))));
    }

    [Fact]
    public void The_LaTeX_source_reads_only_columns_of_the_table_beside_it()
    {
        var (tex, columns) = (Sample.ToTex(), Sample.ToTable().Columns.Select(column => column.Name));
        var reads = Regex.Matches(tex, @"(?:x|y|meta)=(\w+)[,\]]|\\thisrow\{(\w+)\}")
            .Select(match => match.Groups[1].Value + match.Groups[2].Value).ToArray();

        Assert.True(reads.Length >= 3 * 7, tex);
        Assert.All(reads, read => Assert.Contains(read, columns));
        Assert.Equal(3, Regex.Count(tex, @"\]\{pareto\.csv\}"));
        Assert.Contains(Pgfplots.TableOptions, tex, StringComparison.Ordinal);
    }

    [Fact]
    public void The_answer_says_what_each_incentive_changes()
    {
        var rows =
            from point in new[] { ("none", 3.0, 0.0), ("stackelberg", 2.0, 0.25) }
            from replication in Enumerable.Range(0, 3)
            let run = new RunKey("study", "two-layer", [new(IncentiveDecision.Key, point.Item1)], replication, 1)
            from measurement in new Measurement[]
            {
                new(Metrics.Completed, 1),
                new(Metrics.Delay, point.Item2 + replication, Task: "0"),
                new(Metrics.Delay, 77, Episode: 1, Task: "0"),
                new(Metrics.Payment, point.Item3, Task: "0"),
            }
            select new MetricRow(run, measurement);
        var table = new MetricTable([IncentiveDecision.Key], rows);

        Assert.Equal(
            [
                "Stackelberg against no incentive in Two-layer: delay −1.00 (the same in each pair) s, payment +0.250 "
                    + "(the same in each "
                    + "pair) token.",
            ],
            IncentiveAnswer.BuildDetails(table, Summary.Compute(table), Legend.OfSchemes).Answer.Details);
    }

    [Fact]
    public void A_failed_option_is_on_no_front_and_dominates_nothing()
    {
        SummaryRow[] rows =
        [
            .. Rows("two-layer", "none", 3, 0.9, 4, 0),
            .. Rows("two-layer", "contract", 1, 0.9, 0, 0).Select(row => row with { Status = DesignStatus.Idle }),
        ];

        var figure = Assert.Single(Draw(rows));

        Assert.Equal("none", Assert.Single(IncentiveDecision.Create(rows, new MetricTable([], []))!.Front).Incentive);
        Assert.Equal("none", Assert.Single(figure.Curves, point => figure.IsNotDominated(point, All)).Incentive);
    }

    private static IReadOnlyList<Figure> Draw(SummaryRow[] summary) =>
        IncentiveAnswer.BuildDetails(new MetricTable([], []), summary, Legend.OfSchemes).Figures;

    private static SummaryRow[] Rows(
        string scheme, string incentive, double delay, double accuracy, double energy, double payment)
    {
        SweptValue[] swept = incentive.Length == 0 ? [] : [new(IncentiveDecision.Key, incentive)];
        SummaryRow Row(Metric metric, int? episode, double value) =>
            new(scheme, swept, "0", metric, episode, Value(value), 5);
        return
        [
            Row(Metrics.Accuracy, 1, 0.1), Row(Metrics.Accuracy, 2, accuracy), Row(Metrics.Delay, null, delay),
            Row(Metrics.Delay, 2, 55), Row(Metrics.Energy, null, energy), Row(Metrics.Payment, null, payment),
        ];
    }

    private static Estimate Value(double mean) => new(5, mean, 0.1, mean - 0.1, mean + 0.1);
}
