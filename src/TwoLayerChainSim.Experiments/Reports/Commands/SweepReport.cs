using TwoLayerChainSim.Experiments.Measurements;
using TwoLayerChainSim.Experiments.Reports.Figures;
using TwoLayerChainSim.Model.Schemes;
using static TwoLayerChainSim.Experiments.Reports.Swept;

namespace TwoLayerChainSim.Experiments.Reports;

/// <summary>What the verb sweep shows: a metric over the first axis, with a curve for each combination of the others.</summary>
/// <param name="planned">The runs in the order in which the values of the axes were given.</param>
internal sealed class SweepReport(MetricTable table, IReadOnlyList<string> axes, IEnumerable<RunKey> planned, Legend? names = null)
{
    private readonly Legend _legend = names ?? Legend.OfSchemes;
    private readonly string[] _places = [.. planned.Select(run => ValueOf(run, axes[0])).Distinct()];
    private readonly string[] _points = [.. planned.Select(run => PointOf(run, axes)).Distinct()];

    /// <summary>Whether the first axis has numbers; words stand at 1, 2 and so on.</summary>
    private bool HasNumbers => Array.TrueForAll(_places, place => CsvNumbers.TryParse(place) is not null);

    /// <summary>The figures and the differences between the ends of the first axis.</summary>
    /// <param name="metrics">What is shown as far as it was measured.</param>
    public ReportContent Of(IEnumerable<Metric> metrics)
    {
        var measured = metrics.Select(metric => (Metric: metric, Curves: CurvesOf(metric))).Where(one => one.Curves.Length > 0);
        var differences = measured
            .SelectMany(one => one.Curves.Select(runs => Difference(one.Metric, runs, one.Curves.Length)))
            .OfType<string>();
        return new(
            [
                .. measured.SelectMany(one => IsTable && one.Metric.IsShare
                    ? Maps(one.Metric, one.Curves)
                    : [Figure(one.Metric, [.. one.Curves.Select((runs, i) => Drawn(one.Metric, runs, i))])]),
            ],
            [.. StudyFinding.From("trend", Importance.Verdict, differences)]);
    }

    /// <summary>Whether both first axes have words: what is measured is then a table.</summary>
    private bool IsTable => !HasNumbers && axes.Count > 1
        && table.Rows.Any(row => CsvNumbers.TryParse(ValueOf(row.Run, axes[1])) is null);

    /// <summary>A heat map over the first two axes for each combination of the others.</summary>
    private IEnumerable<Figure> Maps(Metric metric, SweptRun[][] curves) =>
        from map in curves.GroupBy(runs => string.Join(", ", axes.Skip(2).Select(axis => Named(axis, ValueOf(runs[0].Key, axis)))))
        let place = map.Key.Length == 0 ? "" : $", {map.Key}"
        select Figure(metric, [.. map.Reverse().Select((runs, i) =>
        {
            var row = Drawn(metric, runs, i);
            var name = ValueOf(runs[0].Key, axes[1]);
            return row with { Place = i + 1, Style = row.Style with { Label = axes[1] == Scheme ? _legend.Label(name) : name } };
        })]) with
        {
            Id = string.Join(
                '-', [metric.Name.Replace('_', '-'), "map", .. map.Key.Split([' ', ','], StringSplitOptions.RemoveEmptyEntries)]),
            Title = $"{Title(metric)} by {Leaf(axes[0])} and {Leaf(axes[1])}{place}",
            Description = $"{Title(metric)} at the end of a run, mean over replications{place}. Darker means higher.",
            Form = FigureForm.Cells,
            X = new(axes[0], axes[0], "1") { Names = [.. _places] },
            Y = FigureAxis.Of(metric, Title(metric)),
            CurveAxis = new(axes[1], Leaf(axes[1]), "1") { Names = [.. map.Reverse().Select(runs => ValueOf(runs[0].Key, axes[1]))] },
        };

    private SweptRun[][] CurvesOf(Metric metric) =>
    [
        .. table.Rows.GroupBy(row => row.Run).OrderBy(run => Array.IndexOf(_points, PointOf(run.Key, axes)))
            .Select(run => new SweptRun(run.Key, X(run.Key), ValueOf(run, metric)))
            .GroupBy(run => PointOf(run.Key, axes.Skip(1)))
            .Select(curve => curve.ToArray())
            .Where(curve => curve.Any(run => run.Value is not null)),
    ];

    private Figure Figure(Metric metric, Curve[] curves)
    {
        var points = curves.SelectMany(curve => curve.Points).ToArray();
        var figure = CurveChart.Of(
            $"{metric.Name.Replace('_', '-')}-by-{Leaf(axes[0])}",
            $"{Title(metric)} by {axes[0]}",
            $"{Title(metric)} of a run over {axes[0]}, a curve for each value of the other axes. Bands and whiskers are 95 % "
                + "confidence intervals of the mean over replications.",
            new(axes[0], axes[0], UnitOf(axes[0]), HasNumbers && Ticks.AreWide(points.Select(point => point.X)))
            {
                Names = HasNumbers ? [] : [.. _places.Select(NameOf)],
            },
            FigureAxis.Of(metric, Title(metric)) with { IsLogarithmic = HasNumbers && Ticks.AreWide(points.Select(point => point.Y)) },
            curves) with
        {
            EstimateWords = "mean ± half width of the 95 % confidence interval",
        };
        return HasNumbers ? figure : CurveChart.WithBars(figure);
    }

    private Curve Drawn(Metric metric, SweptRun[] runs, int index)
    {
        const int colors = 5;
        var values = axes.Skip(1).Select(axis => (Axis: axis, Value: ValueOf(runs[0].Key, axis))).ToArray();
        var curve = CurveChart.Curve(Label(runs), index % colors, (CurveLine)(index / colors % 3), Array.Empty<(double, double)>());
        return curve with
        {
            Scheme = !_legend.HasVariants || values is [] ? curve.Scheme : string.Join('-', values.Select(value => value.Value)),
            Style = values is [(Scheme, var scheme)] ? _legend.Style(scheme) : curve.Style,
            Points =
            [
                .. from run in runs
                   group run.Value by run.X into point
                   let known = point.OfType<double>().ToArray()
                   where known.Length > 0
                   orderby point.Key
                   select new CurvePoint(point.Key, Estimate.OfMean(known).CutTo(metric), point.Count() - known.Length),
            ],
        };
    }

    /// <summary>Replications have the same random numbers at both ends, so they are compared in pairs.</summary>
    private string? Difference(Metric metric, SweptRun[] runs, int comparisons)
    {
        var (first, last) = (runs.Min(run => run.X), runs.Max(run => run.X));
        var (before, after) = (At(first), At(last));
        var difference = PairedComparison.Of(after, before, comparisons).Difference;
        var subject = axes is [Scheme] ? Title(metric) : $"With {Label(runs)}, {Title(metric).ToLowerInvariant()}";
        return first == last || difference.Mean is null ? null
            : $"{subject} {EstimateText.OfChange(difference, metric.Unit)} from {(axes[0] == Scheme ? "" : $"{Leaf(axes[0])} ")}"
                + $"{Place(first)} to {Place(last)}{EstimateText.IntervalOfChange(difference)}.";

        Dictionary<int, double> At(double x) => runs.Where(run => run.X == x && run.Value is not null)
            .ToDictionary(run => run.Key.Replication, run => run.Value!.Value);
        string Place(double x) => HasNumbers ? Quantity(x, UnitOf(axes[0])) : NameOf(_places[(int)x - 1]);
    }

    /// <summary>What tells the curve apart: the other axes; without any the scheme, unless that is on the first one.</summary>
    private string Label(SweptRun[] runs) => axes.Count > 1
        ? string.Join(", ", axes.Skip(1).Select(axis => Named(axis, ValueOf(runs[0].Key, axis), _legend)))
        : axes[0] == Scheme ? "every scheme" : Named(Scheme, runs[0].Key.Scheme);

    private string NameOf(string place) => axes[0] == Scheme ? _legend.Label(place) : place;

    private double X(RunKey run) => HasNumbers
        ? CsvNumbers.TryParse(ValueOf(run, axes[0]))!.Value
        : Array.IndexOf(_places, ValueOf(run, axes[0])) + 1;

    /// <summary>A run with its place on the first axis and its value, null where it has none.</summary>
    private sealed record SweptRun(RunKey Key, double X, double? Value);
}
