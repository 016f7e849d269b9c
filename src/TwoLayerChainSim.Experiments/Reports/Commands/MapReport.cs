using TwoLayerChainSim.Experiments.Measurements;
using TwoLayerChainSim.Experiments.Reports.Figures;
using TwoLayerChainSim.Experiments.Scenario;
using TwoLayerChainSim.Experiments.Studies;
using TwoLayerChainSim.Model;
using TwoLayerChainSim.Model.Schemes;
using static TwoLayerChainSim.Experiments.Reports.Swept;

namespace TwoLayerChainSim.Experiments.Reports;

/// <summary>What the verb map shows: who is best at each combination of the values of two keys, by how much, and why.</summary>
internal sealed class MapReport
{
    private readonly MapStudy _study;
    private readonly MapAxis _x;
    private readonly MapAxis _y;
    private readonly string[] _rivals;
    private readonly (Metric Metric, bool IsMoreBetter, string Best) _goal;
    private readonly Victory[] _victories;

    public MapReport(MetricTable table, MapStudy study, MapGoal goal)
    {
        _study = study;
        (_x, _y) = (AxisOf(study.X.Key), AxisOf(study.Y.Key));
        _rivals = [.. PlacesOf(study.Between.Key)];
        _goal = goal switch
        {
            MapGoal.Accuracy => (Metrics.Accuracy, true, "is most accurate"),
            MapGoal.Energy => (Metrics.Energy, false, "needs the least energy"),
            MapGoal.Cost => (Metrics.Payment, false, "costs least"),
            _ => (Metrics.Delay, false, "is fastest"),
        };
        _victories =
        [
            .. table.Rows.GroupBy(row => row.Run)
                .GroupBy(run => (
                    Column: _x.Places.IndexOf(PlaceOf(run.Key, study.X.Key)),
                    Row: _y.Places.IndexOf(PlaceOf(run.Key, study.Y.Key))))
                .Select(cell => VictoryIn(cell.Key, [.. cell])).OfType<Victory>()
                .OrderBy(victory => Array.IndexOf(_rivals, victory.Best.Name)).ThenBy(victory => victory.Cell),
        ];
    }

    public ReportContent Content => new(
        [Figure],
        [
            .. _victories.GroupBy(victory => victory.Best.Name).OrderByDescending(won => won.Count())
                .Select(won => new StudyFinding("winner", Importance.Verdict, Sentence([.. won]))),
            new StudyFinding("certainty", _victories.Length == Cells ? Importance.Detail : Importance.Caveat, Certainty),
        ]);

    private int Cells => _x.Places.Length * _y.Places.Length;

    private string Certainty => _victories.Length == Cells
        ? "Every winner is certain (95 %, all points together)."
        : FormattableString.Invariant($"At {Cells - _victories.Length} of {Cells} points no winner is certain ")
            + "(95 %, all points together); they are blank.";

    private Figure Figure => new()
    {
        Id = $"map-{_goal.Metric.Name}",
        Title = $"Which {Leaf(_study.Between.Key)} {_goal.Best}, by {_x.Name} and {_y.Name}",
        Description = "Colour and marker show the winner of each cell, the number its mean lead over the runner-up. "
            + "Cells without a clear winner stay blank.",
        WidthMillimetres = Figure.TwoColumns,
        Form = FigureForm.Winners,
        X = new(_study.X.Key, _study.X.Key, UnitOf(_study.X.Key)) { Names = _x.Places },
        CurveAxis = new(_study.Y.Key, _study.Y.Key, UnitOf(_study.Y.Key)) { Names = _y.Places },
        Y = new("lead", $"{Title(_goal.Metric)}: lead over the next best", _goal.Metric.Unit),
        Curves =
        [
            .. _victories.GroupBy(victory => (victory.Best.Name, victory.Cell.Row)).Select(row => new Curve(
                row.Key.Name, [.. row.Select(victory => new CurvePoint(victory.Cell.Column + 1, victory.Lead, 0))])
            {
                Place = row.Key.Row + 1,
                Style = StyleOf(row.Key.Name),
            }),
        ],
    };

    private MapAxis AxisOf(string key) => new(Leaf(key), [.. PlacesOf(key)]);

    private IEnumerable<string> PlacesOf(string key) => _study.Runs.Select(run => PlaceOf(run.Key, key)).Distinct();

    /// <summary>The value of an axis without the digits that units leave, such as 0.020000000000000004.</summary>
    private static string PlaceOf(RunKey run, string key) => CsvNumbers.TryParse(ValueOf(run, key)) is { } number
        ? number.ToString("G12", CultureInfo.InvariantCulture)
        : ValueOf(run, key);

    private PlotStyle StyleOf(string rival) => _study.Between.Key == Scheme
        ? new Legend(_study.Between.Variants).Style(rival)
        : CurveChart.Curve(
            CsvNumbers.TryParse(rival) is null ? rival : Named(_study.Between.Key, rival),
            Array.IndexOf(_rivals, rival) % SchemeStyle.Colors.Count, CurveLine.Solid,
            Array.Empty<(double, double)>()).Style;

    /// <summary>Who is best in a cell; null where it is not certain that one is better than every other.</summary>
    private Victory? VictoryIn((int Column, int Row) cell, IGrouping<RunKey, MetricRow>[] runs)
    {
        Rival[] ordered =
        [
            .. runs.GroupBy(run => PlaceOf(run.Key, _study.Between.Key))
                .Select(rival => new Rival(rival.Key, [.. rival], LossesOf(rival))).Where(rival => rival.Losses.Count > 0)
                .OrderBy(rival => rival.Losses.Values.Average()),
        ];
        if (ordered.Length < _rivals.Length)
        {
            return null;
        }

        // The best is known only after the runs, so the intervals of all pairs of all cells hold together.
        var comparisons = Cells * _rivals.Length * (_rivals.Length - 1) / 2;
        PairedComparison[] leads =
            [.. ordered.Skip(1).Select(other => PairedComparison.Of(other.Losses, ordered[0].Losses, comparisons))];
        return Array.TrueForAll(leads, lead => lead is { Unpaired: 0, Difference.Low: > 0 })
            ? new(cell, ordered[0], ordered[1], leads[0].Difference)
            : null;
    }

    /// <summary>What each replication measured, so that less is better.</summary>
    private Dictionary<int, double> LossesOf(IEnumerable<IGrouping<RunKey, MetricRow>> runs) => runs
        .Select(run => (run.Key.Replication, Value: ValueOf(run, _goal.Metric))).Where(run => run.Value is not null)
        .ToDictionary(run => run.Replication, run => _goal.IsMoreBetter ? -run.Value!.Value : run.Value!.Value);

    /// <summary>Where one of them is best, by how much, and for delays the stage in which the next best loses most.</summary>
    private string Sentence(Victory[] won)
    {
        double[] leads = [.. won.Select(victory => victory.Lead.Mean!.Value)];
        var unit = _goal.Metric.Unit == "1" ? "" : $" {_goal.Metric.Unit}";
        var (least, most) = (EstimateText.Significant(leads.Min(), 2), EstimateText.Significant(leads.Max(), 2));
        var range = least == most ? least : $"{least} to {most}";
        var region = Region.Of([.. won.Select(victory => victory.Cell)], WithUnit(_x, _study.X), WithUnit(_y, _study.Y));
        return $"{StyleOf(won[0].Best.Name).Label} {_goal.Best} {region}, by {range}{unit}{Reason(won)}.";

        static MapAxis WithUnit(MapAxis axis, Axis of) => axis with
        {
            Places = [.. axis.Places.Select(place => CsvNumbers.TryParse(place) is { } value ? Quantity(value, UnitOf(of.Key)) : place)],
        };
    }

    private string Reason(Victory[] won)
    {
        if (_goal.Metric != Metrics.Delay)
        {
            return "";
        }

        var next = won.GroupBy(victory => victory.Next.Name).MaxBy(behind => behind.Count())!.ToArray();
        var (stage, seconds) = MetricCatalog.OfEpisodes.Where(metric => metric.Stage.Length > 0)
            .Select(metric => (metric.Stage, next.Average(victory => victory.Next.Mean(metric) - victory.Best.Mean(metric))))
            .MaxBy(stage => stage.Item2);
        var mostly = next.Length < won.Length ? "mostly " : "";
        return $", because {StyleOf(next[0].Next.Name).Label}, {mostly}the next best, "
            + $"is {EstimateText.Significant(seconds, 2)} s slower in the stage {stage}";
    }

    /// <summary>One of those who compete in a cell.</summary>
    private sealed record Rival(string Name, IGrouping<RunKey, MetricRow>[] Runs, IReadOnlyDictionary<int, double> Losses)
    {
        public double Mean(Metric metric) => Runs.Average(run => ValueOf(run, metric)) ?? 0;
    }

    private sealed record Victory((int Column, int Row) Cell, Rival Best, Rival Next, Estimate Lead);
}
