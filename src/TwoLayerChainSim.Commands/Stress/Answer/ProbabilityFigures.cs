using TwoLayerChainSim.Commands.Stress.Suite;
using TwoLayerChainSim.Scenarios.Settings;

namespace TwoLayerChainSim.Commands.Stress.Answer;

/// <summary>The figures of the probability of breaking, with a panel per design and a curve per attack.</summary>
internal static class ProbabilityFigures
{
    private static readonly FigureAxis Attackers = new("attackers", "Attackers", "%");

    private static readonly FigureAxis Probability =
        new("break_probability", "Probability of breaking", "1") { Lowest = 0, Highest = 1, Includes = [0, 1] };

    /// <summary>Builds one figure for each section of the chart that has a result.</summary>
    public static IEnumerable<Figure> Build(SuitePlan suite, BreakingPoint[] points, Legend legend) =>
        from section in SuiteSection.List(suite)
        let sampled = points.Where(point => section.Contains(point) && !point.Samples.IsEmpty).ToArray()
        where sampled.Length > 0
        select BuildFigure(section, sampled, legend);

    private static Figure BuildFigure(SuiteSection section, BreakingPoint[] points, Legend legend)
    {
        var styles = new Legend([.. section.Attacks.Select(attack => new Variant(attack.Name, attack.Label, []))]);
        Curve BuildCurve(SuiteAttack attack, ImmutableArray<ShareSample> samples)
        {
            // The bands of several curves at zero would add up and hide the others.
            var hasBreak = samples.Any(sample => sample.Breaks.Successes > 0);
            return new(attack.Name, [.. samples.Select(sample => ToPoint(sample, hasBreak))])
            {
                Style = styles.Style(attack.Name) with
                {
                    Color = SchemeStyle.Colors[styles.Rank(attack.Name) % SchemeStyle.Colors.Count],
                },
            };
        }

        var figure = new Figure
        {
            Id = $"break-probability-{section.Id}",
            Title = $"Probability of breaking: {section.Heading}",
            Description = "The share of runs that broke, at each share of attackers that the search tried. Bands are "
                + $"exact 95 % intervals between points with at least {ShareSample.MinimumClearRuns} runs, for attacks "
                + "that broke a run. break-probabilities.csv has all intervals.",
            WidthMillimetres = Figure.TwoColumns,
            X = Attackers,
            Y = Probability,
            Curves = [.. section.Attacks.Select(attack => BuildCurve(attack, samples: []))],
            HasSummaryTable = false,
        };
        var panels = points.GroupBy(point => point.Case.Design).Select((design, index) => figure with
        {
            Title = $"({(char)('a' + index)}) {legend.Label(design.Key)}",
            Curves = [.. design.Select(point => BuildCurve(point.Case.Attack, point.Samples))],
        });
        return figure with { Subplots = [.. panels] };
    }

    private static CurvePoint ToPoint(ShareSample sample, bool mayHaveBand)
    {
        var estimate = sample.Breaks.ToEstimate();
        var hasBand = mayHaveBand && estimate.Count >= ShareSample.MinimumClearRuns;
        return new(sample.Percent, hasBand ? estimate : estimate with { Low = null, High = null }, Censored: 0);
    }
}
