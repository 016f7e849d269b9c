using TwoLayerChainSim.Experiments.Measurements;
using TwoLayerChainSim.Experiments.Reports.Figures;

namespace TwoLayerChainSim.Experiments.Reports;

/// <summary>The ranking of the curves of one figure of a comparison, and the statistics behind it.</summary>
internal sealed class FigureRanking
{
    private readonly Figure _figure;

    /// <summary>The designs in the order of the legend.</summary>
    private readonly Curve[] _curves;

    /// <param name="figures">All figures of the comparison, which may have one for each task.</param>
    public FigureRanking(MetricTable table, Figure figure, IReadOnlyList<Figure> figures)
    {
        _figure = figure;
        _curves = [.. figure.Curves.Where(curve => curve.At(figure.RankedX) is not null)];
        var designs = figure.Rows!.Collect(table, figure.RankedX)
            .OrderBy(design => Array.FindIndex(_curves, curve => curve.Scheme == design.Id));
        Ranking = new Ranking(designs, MetricRanking.GetScale(figure.Rows.Metric));
        var panel = figure.IsAlone(figures) ? string.Empty : figure.Rows.Panel;
        Prefix = panel.Length > 0 ? $"{Phrases.Capitalise(panel)}: " : string.Empty;
    }

    public Ranking Ranking { get; }

    /// <summary>A text such as "Task 1: " if the comparison has several such figures; otherwise empty.</summary>
    public string Prefix { get; }

    public string Place => _figure.DescribePlace(_figure.RankedX);

    /// <summary>Lists the designs from best to worst, such as "A 1.0 s and B 1.1 s, then C 3.0 s".</summary>
    public string DescribeOrder()
    {
        string Format(DesignResult design) =>
            $"{GetLabel(design.Id)} {EstimateText.WithUnit(design.Mean, _figure.Y.Unit)}";
        var best = _figure.Words!.Best;
        return Prefix + Ranking.Tiers switch
        {
            [[var only]] => $"{_figure.Y.Title} {Place}: {EstimateText.WithUnit(only.Mean, _figure.Y.Unit)}.",
            [var all] => $"No clear winner in {_figure.Y.Column} {Place}: {string.Join(", ", all.Select(Format))}.",
            var tiers => $"{Phrases.Capitalise(best)} {Place}: "
                + $"{string.Join(", then ", tiers.Select(tier => string.Join(" and ", tier.Select(Format))))}.",
        };
    }

    /// <summary>Gives the values with their intervals, and compares the first design with each other one.</summary>
    public IEnumerable<string> ListStatistics()
    {
        var (first, last) = (_figure.Positions[0], _figure.Positions[^1]);
        var hasGrowth = _figure.Rows!.XKey is not null && first != last;
        foreach (var x in hasGrowth ? [first, last] : (double[])[last])
        {
            var values = _figure.Curves.Where(curve => curve.At(x) is not null)
                .Select(curve => $"{curve.Style.Label} {EstimateText.Format(curve.At(x)!.Value.Estimate)}");
            yield return $"{Prefix}{_figure.Y.TitleWithUnit} {_figure.DescribePlace(x)}: {string.Join(", ", values)}.";
        }

        if (hasGrowth)
        {
            var factors =
                from curve in _figure.Curves
                let factor = curve.At(last)?.Y / curve.At(first)?.Y
                where factor is not null && curve.At(first) is { Y: > 0 }
                select $"{curve.Style.Label} {EstimateText.Significant(factor.Value, digits: 2)}";
            yield return $"{Prefix}Growth factor between the two: {string.Join(", ", factors)}.";
        }

        foreach (var other in _curves.Skip(1))
        {
            yield return DescribePair(_curves[0].Scheme, other.Scheme);
        }
    }

    private string DescribePair(string id, string otherId)
    {
        var (difference, unpaired) = Ranking.CompareValues(id, otherId);
        var relation = Ranking.Compare(id, otherId) switch
        {
            Standing.Same => "is as good as",
            Standing.Unconfirmed => "cannot be ranked against",
            _ => $"is {(difference.Mean > 0 ? _figure.Words!.More : _figure.Words!.Less)} than",
        };
        return $"{Prefix}{GetLabel(id)} {relation} {GetLabel(otherId)} {Place}: "
            + $"difference {EstimateText.FormatDifference(difference, Ranking.Comparisons)}, "
            + $"{difference.Count} pairs of replications{(unpaired > 0 ? $", without a partner {unpaired}" : "")}.";
    }

    private string GetLabel(string id) => _curves.First(curve => curve.Scheme == id).Style.Label;
}
