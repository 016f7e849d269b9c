using TwoLayerChainSim.Answers.Figures.Drawing;
using TwoLayerChainSim.Answers.Findings;
using TwoLayerChainSim.Answers.Formatting;
using TwoLayerChainSim.Model;
using TwoLayerChainSim.Studies.Tables;
using static TwoLayerChainSim.Answers.Figures.Data.Swept;

namespace TwoLayerChainSim.Commands.Sweep.Answer;

/// <summary>The figures of a sweep: a metric over the first axis, with a curve for each value of the others.</summary>
/// <param name="table">The rows of metrics.csv.</param>
/// <param name="axes">The swept keys, the horizontal axis first.</param>
/// <param name="planned">The runs, in the order in which the user gave the values.</param>
internal sealed class SweepFigures(
    MetricTable table, IReadOnlyList<string> axes, IEnumerable<RunKey> planned, SweepLabels labels)
{
    /// <summary>
    /// If the first axis is the scheme, each scheme's bars are drawn in shades of its colour. This is done only for up
    /// to this number of bars per scheme.
    /// </summary>
    private const int MaxShadedSeries = 4;

    /// <summary>The dash patterns (lengths of dashes and gaps) that tell apart the curves of one scheme.</summary>
    private static readonly string[] DashPatterns = ["", "6 2.5", "1.5 2.5", "6 2 1.5 2"];

    private readonly Legend _legend = labels.Legend;
    private readonly SweepColumns _columns = new(axes);

    /// <summary>The values of the first axis, as text. Each is one place on the x axis.</summary>
    private readonly string[] _places = [.. planned.Select(run => GetValue(run, axes[0])).Distinct()];

    /// <summary>The combinations of values on all axes, as text.</summary>
    private readonly string[] _points = [.. planned.Select(run => GetPoint(run, axes)).Distinct()];

    /// <summary>The axes in which the curves differ.</summary>
    private readonly string[] _curveAxes =
        [.. axes.Skip(1).Where(axis => planned.DistinctBy(run => GetValue(run, axis)).Count() > 1)];

    /// <summary>True if the first axis is numeric. Otherwise its values are drawn at x = 1, 2 and so on.</summary>
    private bool IsNumeric => Array.TrueForAll(_places, place => CsvNumbers.TryParse(place) is not null);

    /// <summary>Draws a metric; nothing if no run measured it.</summary>
    public IEnumerable<Figure> Draw(Metric metric)
    {
        var curves = GroupIntoCurves(metric);
        if (curves.Length == 0)
        {
            return [];
        }

        if (HasCategoricalAxes && metric.IsShare)
        {
            return DrawHeatMaps(metric, curves);
        }

        var figure = DrawFigure(metric, [.. curves.Select((runs, i) => DrawCurve(metric, runs, i))]);
        return [labels.Present(figure, metric, curves.Select(LabelCurve))];
    }

    /// <summary>Returns the label in the legend, which leaves out what all curves share.</summary>
    private string LabelCurve(SweptRun[] runs) => _curveAxes is []
        ? DescribeCurve(runs, labels.Describe)
        : string.Join(", ", _curveAxes.Select(axis => labels.Describe(runs[0].Key, axis)));

    /// <summary>Names a run's value on one axis by its key, such as <c>rate 1 Gbit/s</c>.</summary>
    private string DescribeWithUnit(RunKey run, string axis) =>
        DescribeValue(axis, GetValueWithUnit(run, axis), _legend);

    /// <summary>True if the first two axes are both categorical, so that shares are drawn as heat maps.</summary>
    private bool HasCategoricalAxes => !IsNumeric && axes.Count > 1
        && table.Rows.Any(row => CsvNumbers.TryParse(GetValue(row.Run, axes[1])) is null);

    /// <summary>Draws a heat map over the first two axes for each combination of the remaining axes.</summary>
    private IEnumerable<Figure> DrawHeatMaps(Metric metric, SweptRun[][] curves) => curves
        .GroupBy(runs => _columns.NameHeatMap(runs[0].Key))
        .Select(map => DrawHeatMap(metric, map.Key, [.. map.Reverse()]));

    /// <param name="otherValues">The values of the third and further axes; empty if there are none.</param>
    /// <param name="rows">The runs of each row, from the bottom up.</param>
    private Figure DrawHeatMap(Metric metric, string otherValues, SweptRun[][] rows)
    {
        string[] rowNames = [.. rows.Select(runs => GetValue(runs[0].Key, axes[1]))];
        var curves = rows.Select((runs, i) =>
        {
            var row = DrawCurve(metric, runs, i);
            var label = axes[1] == Scheme ? _legend.Label(rowNames[i]) : labels.FormatWord(axes[1], rowNames[i]);
            return row with { Place = i + 1, Style = row.Style with { Label = label } };
        });
        var suffix = string.Concat(axes.Skip(2).Select(axis => $", {labels.Describe(rows[0][0].Key, axis)}"));
        var idParts = otherValues.Split([' ', ','], StringSplitOptions.RemoveEmptyEntries);

        return DrawFigure(metric, [.. curves]) with
        {
            Id = string.Join('-', [metric.Name.Replace('_', '-'), "map", .. idParts]),
            Title = $"{Title(metric)} by {labels.Name(axes[0])} and {labels.Name(axes[1])}{suffix}",
            Description = $"{TitleSummary(metric)}, mean over replications{suffix}. Darker is worse.",
            Form = FigureForm.Cells,
            X = CreateAxis(axes[0], _places),
            Y = FigureAxis.Of(metric, Title(metric)) with { IsBetterMore = MetricRanking.IsLessBetter(metric) != true },
            CurveAxis = CreateAxis(axes[1], rowNames),
        };

        FigureAxis CreateAxis(string axis, string[] names) => new(axis, Phrases.Capitalise(labels.Name(axis)), "1")
        {
            Names = [.. names],
            Labels = [.. names.Select(name => labels.FormatWord(axis, name))],
        };
    }

    /// <summary>Groups the runs into curves, one for each combination of values on the other axes.</summary>
    private SweptRun[][] GroupIntoCurves(Metric metric) =>
    [
        .. table.Rows.GroupBy(row => row.Run).OrderBy(run => Array.IndexOf(_points, GetPoint(run.Key, axes)))
            .Select(run => new SweptRun(run.Key, GetX(run.Key), GetValue(run, metric), Judge(run.First(), metric)))
            .GroupBy(run => GetPoint(run.Key, axes.Skip(1)))
            .Select(curve => curve.ToArray())
            .Where(curve => curve.Any(run => run.Value is not null)),
    ];

    /// <summary>Draws a figure in the units and with the column names of the result files.</summary>
    private Figure DrawFigure(Metric metric, Curve[] curves)
    {
        var points = curves.SelectMany(curve => curve.Points).ToArray();

        var isLogarithmicX = IsNumeric && Ticks.AreWide(points.Select(point => point.X));
        var isLogarithmicY = IsNumeric && !metric.IsShare && Ticks.AreWide(points.Select(point => point.Y));
        var figure = CurveChart.Create(
            GetFigureId(metric, axes[0]),
            Title(metric),
            metric.Meaning,
            new FigureAxis(axes[0], Title(axes[0]), GetUnit(axes[0]), isLogarithmicX)
            {
                Names = IsNumeric ? [] : [.. _places],
                Labels = axes[0] == Scheme && !IsNumeric ? [.. _places.Select(_legend.Label)] : [],
            },
            FigureAxis.Of(metric, Title(metric)) with { IsLogarithmic = isLogarithmicY },
            curves) with
        {
            EstimateWords = "mean ± half width of the 95 % confidence interval",
        };
        if (axes[0] == Scheme && curves.Length <= MaxShadedSeries)
        {
            figure = figure with { BarColors = [.. _places.Select(design => _legend.Style(design).Color)] };
        }

        return IsNumeric ? figure : CurveChart.WithBars(figure);
    }

    private Curve DrawCurve(Metric metric, SweptRun[] runs, int index)
    {
        // The colours repeat, each time with the next line style.
        const int colors = 5;
        const int lineStyles = 3;
        var line = (CurveLine)(index / colors % lineStyles);

        var label = DescribeCurve(runs, DescribeWithUnit);
        var curve = CurveChart.Curve(label, index % colors, line, Array.Empty<(double, double)>());
        return _columns.NameCurve(curve, runs[0].Key) with
        {
            Style = ChooseStyle(runs[0].Key, curve.Style),
            Points =
            [
                .. from run in runs
                   group run.Value by (run.X, run.Status) into point
                   let known = point.OfType<double>().ToArray()
                   where known.Length > 0
                   orderby point.Key.X
                   let mean = Estimate.OfMean(known).ClipToRange(metric)
                   select new CurvePoint(point.Key.X, mean, point.Count() - known.Length) { Status = point.Key.Status },
            ],
        };
    }

    /// <summary>Returns a curve's style. Where possible, the curve has the colour of its scheme or variant.</summary>
    /// <param name="run">Any run of the curve.</param>
    /// <param name="byIndex">The style that the curve has by its position among the curves.</param>
    private PlotStyle ChooseStyle(RunKey run, PlotStyle byIndex)
    {
        string[] otherAxes = [.. axes.Skip(1).Where(axis => axis != Scheme)];
        var schemeStyle = _legend.Style(run.Scheme);
        var mixesSchemes = axes[0] == Scheme;
        var allCurvesShareScheme = otherAxes.Length > 0 && !_curveAxes.Contains(Scheme);
        if (mixesSchemes || allCurvesShareScheme)
        {
            return byIndex;
        }

        if (otherAxes.Length == 0)
        {
            return schemeStyle with { Label = byIndex.Label };
        }

        // The curves of one scheme share its colour and differ in their dashes. That works only for lines, not for
        // bars, and only if there are enough dash patterns.
        var combinations = table.Rows.Select(row => GetPoint(row.Run, otherAxes)).Distinct().ToList();
        var index = combinations.IndexOf(GetPoint(run, otherAxes));
        var hasHollowMarker = index % 2 == 1;
        return IsNumeric && combinations.Count <= DashPatterns.Length
            ? schemeStyle with { Label = byIndex.Label, Dash = DashPatterns[index], IsOpen = hasHollowMarker }
            : byIndex;
    }

    /// <summary>Returns a curve's label: its values on the other axes, or else its scheme.</summary>
    /// <param name="describe">Names a run's value on one axis.</param>
    private string DescribeCurve(SweptRun[] runs, Func<RunKey, string, string> describe)
    {
        if (axes.Count > 1)
        {
            return string.Join(", ", axes.Skip(1).Select(axis => describe(runs[0].Key, axis)));
        }

        return axes[0] == Scheme ? "every design" : DescribeValue(Scheme, runs[0].Key.Scheme, _legend);
    }

    private double GetX(RunKey run) => IsNumeric
        ? CsvNumbers.TryParse(GetValue(run, axes[0]))!.Value
        : Array.IndexOf(_places, GetValue(run, axes[0])) + 1;

    /// <summary>A run with its value of one metric, which is null if it was not measured.</summary>
    /// <param name="X">The position on the first axis.</param>
    /// <param name="Status">The status that voids the value.</param>
    private sealed record SweptRun(RunKey Key, double X, double? Value, DesignStatus Status);
}
