using TwoLayerChainSim.Answers;
using TwoLayerChainSim.Answers.Formatting;
using TwoLayerChainSim.Answers.Verdicts;

namespace TwoLayerChainSim.Commands.Compare.Answer;

/// <summary>The ranking of one task's designs at one place of a study's axis, and the statistics behind it.</summary>
internal sealed class CurveRanking
{
    private readonly CurveLabels _labels;
    private readonly Legend _legend;

    /// <summary>The means of the designs, in the order of the legend.</summary>
    private readonly Curve[] _curves;
    private readonly double[] _positions;

    private CurveRanking(
        CurveLabels labels, MetricTable table, (FigureRows Rows, IReadOnlyList<Curve> Curves) panel, Legend legend,
        double? focus)
    {
        (_labels, _legend) = (labels, legend);
        _curves = [.. panel.Curves.OrderBy(curve => legend.Rank(curve.Scheme))];
        _positions = [.. _curves.SelectMany(curve => curve.Points).Select(point => point.X).Order()];
        var x = focus is { } own && _positions.Contains(own) ? own : _positions[^1];
        Place = labels.Words.DescribePlace(x);
        Rows = [.. table.GetRows(labels.Metric).Where(row => panel.Rows.IsAt(x, row))];
        var designs = MetricRanking.Collect(Rows, labels.Metric).OrderBy(design => legend.Rank(design.Id));
        Ranking = new Ranking(designs, MetricRanking.GetScale(labels.Metric));
    }

    /// <summary>The ranked value of each run.</summary>
    public MetricRow[] Rows { get; }

    public Ranking Ranking { get; }

    /// <summary>A text such as "Task 1: " if the study has several tasks; otherwise empty.</summary>
    public string Prefix { get; private init; } = string.Empty;

    public string Place { get; }

    /// <summary>Returns one ranking per task.</summary>
    /// <param name="focus">The x value at which to rank if the study has it; otherwise the last one is used.</param>
    public static IEnumerable<CurveRanking> RankTasks(
        CurveLabels labels, MetricTable table, IReadOnlyList<SummaryRow> summary, Legend legend, double? focus = null)
    {
        var panels = FigureRows.GroupIntoPanels(summary, labels.Metric, labels.XKey);
        return panels.Select(panel => new CurveRanking(labels, table, panel, legend, focus)
        {
            Prefix = panels.Count > 1 && panel.Rows.Panel.Length > 0 ? $"{Phrases.Capitalise(panel.Rows.Panel)}: " : "",
        });
    }

    /// <summary>Lists the designs by their means. Only <see cref="GridVerdict"/> names a winner.</summary>
    public string DescribeMeans()
    {
        string Format(DesignResult design) => $"{GetLabel(design.Id)} {ValueCell.FormatResult(design, _labels.Y.Unit)}";
        var means = Ranking.Designs.Length == 1
            ? EstimateText.WithUnit(Ranking.Designs[0].Mean, _labels.Y.Unit)
            : string.Join(", ", Ranking.Designs.Select(Format));
        return $"{Prefix}{_labels.Y.Title} {Place}: {means}.";
    }

    /// <summary>Gives the values with their intervals, and compares the first design with each other one.</summary>
    public IEnumerable<string> ListStatistics()
    {
        var (first, last) = (_positions[0], _positions[^1]);
        var hasGrowth = _labels.XKey is not null && first != last;
        foreach (var x in hasGrowth ? [first, last] : (double[])[last])
        {
            var values = _curves.Where(curve => curve.At(x) is not null)
                .Select(curve => $"{GetLabel(curve.Scheme)} {EstimateText.Format(curve.At(x)!.Value.Estimate)}");
            var place = _labels.Words.DescribePlace(x);
            yield return $"{Prefix}{_labels.Y.TitleWithUnit} {place}: {string.Join(", ", values)}.";
        }

        if (hasGrowth)
        {
            var factors =
                from curve in _curves
                let factor = curve.At(last)?.Y / curve.At(first)?.Y
                where factor is not null && curve.At(first) is { Y: > 0 }
                select $"{GetLabel(curve.Scheme)} {EstimateText.Significant(factor.Value, digits: 2)}";
            yield return $"{Prefix}Growth factor between the two: {string.Join(", ", factors)}.";
        }

        string[] ranked = [.. _curves.Select(curve => curve.Scheme).Intersect(Ranking.Designs.Select(one => one.Id))];
        foreach (var other in ranked.Skip(1))
        {
            yield return DescribePair(ranked[0], other);
        }
    }

    private string DescribePair(string id, string otherId)
    {
        var (difference, unpaired) = Ranking.CompareValues(id, otherId);
        return $"{Prefix}{GetLabel(id)} minus {GetLabel(otherId)} {Place}: "
            + $"{EstimateText.FormatDifference(difference, Ranking.Comparisons)}, "
            + $"{difference.Count} pairs of replications{(unpaired > 0 ? $", without a partner {unpaired}" : "")}.";
    }

    private string GetLabel(string id) => _legend.Label(id);
}
