using TwoLayerChainSim.Experiments.Measurements;
using TwoLayerChainSim.Experiments.Reports.Figures;
using TwoLayerChainSim.Experiments.Studies;

namespace TwoLayerChainSim.Experiments.Reports;

/// <summary>
/// The chart of the attack suite: the breaking points, with a row per design and a column per attack.
/// </summary>
internal static class SuiteChart
{
    public const string Id = "breaking-points";

    private const string DisputedMark = "*";

    /// <summary>The symbol and colour of each outcome. The symbols keep the chart readable in greyscale.</summary>
    private static readonly Dictionary<AttackOutcome, (string Symbol, string Color)> Styles = new()
    {
        [AttackOutcome.Holds] = ("-", "#EFEFEF"),
        [AttackOutcome.Inaccurate] = ("i", "#F6DC7D"),
        [AttackOutcome.Backdoored] = ("b", "#DFA9CB"),
        [AttackOutcome.Stalled] = ("s", "#9CCDEE"),
        [AttackOutcome.Unsafe] = ("u", "#F0925E"),
        [AttackOutcome.Unknown] = ("?", "#BDBDBD"),
    };

    /// <summary>Builds the chart, with one block of rows for each partition of the data.</summary>
    /// <param name="data">The table of breaking points, which becomes the chart's CSV file.</param>
    public static Figure Build(SuitePlan suite, ImmutableArray<BreakingPoint> points, Legend legend, ResultTable data)
    {
        var pointsByCase = points.ToDictionary(point => point.Case);
        MatrixRow BuildRow(string design, string partition)
        {
            var cells = suite.Attacks.Select(attack => pointsByCase[new SuiteCase(design, partition, attack)]);
            return new MatrixRow(legend.Label(design), [.. cells.Select(BuildCell)]);
        }

        var blocks = suite.Partitions.Select(partition => new MatrixBlock(
            SuiteWords.DescribePartition(partition), [.. suite.Designs.Select(design => BuildRow(design, partition))]));
        var columns = suite.Attacks.Select(attack => attack.Label);
        return new Figure
        {
            Id = Id,
            Title = "Breaking points",
            Description = "The smallest share of attackers that broke the design in any replication, and how. "
                + SuiteWords.DescribeThresholds(suite.Settings),
            WidthMillimetres = Figure.TwoColumns,

            X = new FigureAxis("attack", "Attack", "1"),
            Y = new FigureAxis("breaks_at", "Smallest share of attackers that breaks the design", "%"),
            Curves = [],
            HasSummaryTable = false,
            Matrix = new TextMatrix([.. columns], [.. blocks], [.. BuildLegend(points)], data),
        };
    }

    private static MatrixCell BuildCell(BreakingPoint point)
    {
        var (symbol, color) = Styles[point.Worst.Outcome];
        var text = point.Worst.IsBroken ? $"{point.Worst.Percent} {symbol}" : symbol;
        return new MatrixCell(point.IsDisputed ? text + DisputedMark : text, color);
    }

    /// <summary>Lists the outcomes that occur, and the mark for disagreement if any cell has it.</summary>
    private static IEnumerable<MatrixCell> BuildLegend(ImmutableArray<BreakingPoint> points)
    {
        foreach (var outcome in points.Select(point => point.Worst.Outcome).Distinct().Order())
        {
            var (symbol, color) = Styles[outcome];
            yield return new MatrixCell($"{symbol} {SuiteWords.GetName(outcome)}", color);
        }

        if (points.Any(point => point.IsDisputed))
        {
            yield return new MatrixCell($"{DisputedMark} replications disagree", SchemeStyle.White);
        }
    }
}
