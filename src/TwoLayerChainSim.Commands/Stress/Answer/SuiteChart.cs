using TwoLayerChainSim.Answers.Figures.Drawing;
using TwoLayerChainSim.Commands.Stress.Suite;
using TwoLayerChainSim.Studies.Tables;

namespace TwoLayerChainSim.Commands.Stress.Answer;

/// <summary>
/// The chart of the attack suite: the breaking points, with a row per design and a column per attack.
/// </summary>
/// <remarks>The cell of a break is shaded by its share, to rank the designs.</remarks>
internal sealed class SuiteChart(SuitePlan suite, SuiteDecision decision, Legend legend, LearningScore score)
{
    public const string Id = "breaking-points";

    private const string UnattackedSymbol = "n";

    /// <summary>The symbol of each outcome. The symbols keep the chart readable in greyscale.</summary>
    private static readonly Dictionary<AttackOutcome, string> Symbols = new()
    {
        [AttackOutcome.Holds] = "-",
        [AttackOutcome.Inaccurate] = "i",
        [AttackOutcome.Backdoored] = "b",
        [AttackOutcome.Stalled] = "s",
        [AttackOutcome.Unsafe] = "u",
        [AttackOutcome.Unknown] = "?",
    };

    /// <summary>The colours of breaking points below each percentage. The darkest is the worst.</summary>
    private static readonly (int Below, string Color)[] Shades =
        [(10, "#E8743B"), (20, "#F29A5E"), (30, "#F8BC87"), (50, "#FCD9B3"), (int.MaxValue, "#FEEEDB")];

    /// <param name="data">The table of breaking points, which becomes the chart's CSV file.</param>
    public Figure Build(ResultTable data)
    {
        var pointsByCase = decision.Points.ToDictionary(point => point.Case);
        MatrixRow BuildRow(string design, SuiteSection section)
        {
            var cases = section.Attacks.Select(attack => new SuiteCase(design, section.Partition, attack));
            return new MatrixRow(
                legend.Label(design), [.. cases.Select(one => BuildCell(pointsByCase[one]))]);
        }

        var blocks = SuiteSection.List(suite).Select(section => new MatrixBlock(
            section.Heading,
            [.. section.Attacks.Select(attack => attack.Label)],
            [.. suite.Designs.Select(design => BuildRow(design, section))]));
        return new Figure
        {
            Id = Id,
            Title = "Breaking points",
            Description = "The smallest share of attackers that broke more than half of the runs, and how. Poisoners "
                + "vote honestly. Attackers are drawn at random unless they are placed. "
                + SuiteWords.DescribeThresholds(suite.Settings, score),
            WidthMillimetres = Figure.TwoColumns,

            X = new FigureAxis("attack", "Attack", "1"),
            Y = new FigureAxis("breaks_at", "Smallest share of attackers that breaks most runs", "%"),
            Curves = [],
            HasSummaryTable = false,
            Matrix = new TextMatrix([.. blocks], [.. BuildLegend()], data),
        };
    }

    private static string GetColorWithoutBreak(SeriesResult result) =>
        result.Outcome == AttackOutcome.Holds ? "#EFEFEF" : "#BDBDBD";

    private MatrixCell BuildCell(BreakingPoint point)
    {
        if (!decision.IsAttacked(point.Case.Design))
        {
            return new MatrixCell(UnattackedSymbol, SchemeStyle.White);
        }

        var result = point.Result;
        var symbol = Symbols[result.Outcome];
        var text = result.IsBroken ? $"{result.Percent} {symbol}" : symbol;
        var hasMark = point.IsUncertain && !text.EndsWith(SuiteWords.UncertainMark, StringComparison.Ordinal);
        return new MatrixCell(
            hasMark ? text + SuiteWords.UncertainMark : text,
            result.IsBroken ? Shades.First(shade => result.Percent < shade.Below).Color : GetColorWithoutBreak(result));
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
            var color = result.IsBroken ? SchemeStyle.White : GetColorWithoutBreak(result);
            yield return new MatrixCell($"{Symbols[result.Outcome]} {SuiteWords.GetName(result.Outcome)}", color);
        }

        if (points.Any(point => point.IsUncertain))
        {
            yield return new MatrixCell($"{SuiteWords.UncertainMark} uncertain", SchemeStyle.White);
        }
    }
}
