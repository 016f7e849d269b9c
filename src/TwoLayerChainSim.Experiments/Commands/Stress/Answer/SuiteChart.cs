using TwoLayerChainSim.Experiments.Commands.Stress.Suite;
using TwoLayerChainSim.Experiments.Measurements;
using TwoLayerChainSim.Experiments.Reports.Figures;

namespace TwoLayerChainSim.Experiments.Commands.Stress.Answer;

/// <summary>
/// The chart of the attack suite: the breaking points, with a row per design and a column per attack.
/// </summary>
/// <remarks>Version 1 colours a cell by its outcome. Version 2 shades it by its share, to rank the designs.</remarks>
internal sealed class SuiteChart(SuitePlan suite, SuiteDecision decision, Legend legend, LearningScore score)
{
    public const string Id = "breaking-points";

    private const string UnattackedSymbol = "n";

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

    /// <summary>The colours of breaking points below each percentage. The darkest is the worst.</summary>
    private static readonly (int Below, string Color)[] Shades =
        [(10, "#E8743B"), (20, "#F29A5E"), (30, "#F8BC87"), (50, "#FCD9B3"), (int.MaxValue, "#FEEEDB")];

    private string DoubtMark => suite.EstimatesProbabilities ? SuiteWords.UncertainMark : "*";

    /// <param name="data">The table of breaking points, which becomes the chart's CSV file.</param>
    public Figure Build(ResultTable data)
    {
        var pointsByCase = decision.Points.ToDictionary(point => point.Case);
        MatrixRow BuildRow(string design, SuiteSection section)
        {
            var cases = section.Attacks.Select(attack => new SuiteCase(design, section.Partition, attack));
            return new MatrixRow(
                SchemeStyle.Display(legend.Label(design)), [.. cases.Select(one => BuildCell(pointsByCase[one]))]);
        }

        var blocks = SuiteSection.List(suite).Select(section => new MatrixBlock(
            section.Heading,
            [.. section.Attacks.Select(attack => attack.Label)],
            [.. suite.Designs.Select(design => BuildRow(design, section))]));
        var (title, description) = suite.EstimatesProbabilities
            ? ("Smallest share of attackers that breaks most runs",
                "The smallest share of attackers that broke more than half of the runs, and how. Poisoners vote "
                + "honestly. Attackers are drawn at random unless they are placed. ")
            : ("Smallest share of attackers that breaks the design",
                "The smallest share of attackers that broke the design in any replication, and how. ");
        return new Figure
        {
            Id = Id,
            Title = "Breaking points",
            Description = description + SuiteWords.DescribeThresholds(suite.Settings, score),
            WidthMillimetres = Figure.TwoColumns,

            X = new FigureAxis("attack", "Attack", "1"),
            Y = new FigureAxis("breaks_at", title, "%"),
            Curves = [],
            HasSummaryTable = false,
            Matrix = new TextMatrix([.. blocks], [.. BuildLegend()], data),
        };
    }

    private MatrixCell BuildCell(BreakingPoint point)
    {
        if (!decision.IsAttacked(point.Case.Design))
        {
            return new MatrixCell(UnattackedSymbol, SchemeStyle.White);
        }

        var result = point.Result;
        var (symbol, color) = Styles[result.Outcome];
        var text = result.IsBroken ? $"{result.Percent} {symbol}" : symbol;
        var hasMark = point.IsUncertain && !text.EndsWith(DoubtMark, StringComparison.Ordinal);
        var isShaded = suite.EstimatesProbabilities && result.IsBroken;
        return new MatrixCell(
            hasMark ? text + DoubtMark : text,
            isShaded ? Shades.First(shade => result.Percent < shade.Below).Color : color);
    }

    /// <summary>Lists the outcomes that occur, and the mark of doubt if any cell has it.</summary>
    private IEnumerable<MatrixCell> BuildLegend()
    {
        var points = decision.AttackedPoints;
        if (points.Length < decision.Points.Length)
        {
            yield return new MatrixCell($"{UnattackedSymbol} {DesignStatus.Unattacked.ToWords()}", SchemeStyle.White);
        }

        foreach (var result in points.Select(point => point.Result).DistinctBy(result => result.Outcome)
            .OrderBy(result => result.Outcome))
        {
            var (symbol, color) = Styles[result.Outcome];
            var isShaded = suite.EstimatesProbabilities && result.IsBroken;
            yield return new MatrixCell(
                $"{symbol} {SuiteWords.GetName(result.Outcome)}", isShaded ? SchemeStyle.White : color);
        }

        if (points.Any(point => point.IsUncertain))
        {
            var meaning = suite.EstimatesProbabilities ? "uncertain" : "replications disagree";
            yield return new MatrixCell($"{DoubtMark} {meaning}", SchemeStyle.White);
        }
    }
}
