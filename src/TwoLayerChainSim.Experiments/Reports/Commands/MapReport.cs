using TwoLayerChainSim.Experiments.Measurements;
using TwoLayerChainSim.Experiments.Reports.Figures;
using TwoLayerChainSim.Experiments.Scenario;
using TwoLayerChainSim.Experiments.Studies;
using TwoLayerChainSim.Model;
using TwoLayerChainSim.Model.Schemes;
using static TwoLayerChainSim.Experiments.Reports.Swept;

namespace TwoLayerChainSim.Experiments.Reports;

/// <summary>
/// The report of the command <c>map</c>: the winner in each cell of a grid over two keys, its lead over the runner-up,
/// and the reason for the lead.
/// </summary>
/// <remarks>
/// A cell is one pair of values of the two keys, not a radio cell. Each axis lists its values, as texts, in
/// <c>Places</c>. The competitors, called rivals, are the values of a third key (<see cref="MapStudy.Between"/>),
/// usually the schemes. A cell has a winner only if one rival is significantly better than every other.
/// </remarks>
internal sealed class MapReport
{
    private readonly MapStudy _study;
    private readonly MapAxis _x;
    private readonly MapAxis _y;
    private readonly string[] _rivals;

    /// <summary>
    /// The metric that decides, whether a larger value is better, and a phrase for the winner, such as "is fastest".
    /// </summary>
    private readonly (Metric Metric, bool IsMoreBetter, string WinnerPhrase) _goal;

    /// <summary>One entry for each cell that has a winner.</summary>
    private readonly Victory[] _victories;

    public MapReport(MetricTable table, MapStudy study, MapGoal goal)
    {
        _study = study;
        _x = CreateAxis(study.X.Key);
        _y = CreateAxis(study.Y.Key);
        _rivals = [.. ListValues(study.Between.Key)];
        _goal = goal switch
        {
            MapGoal.Accuracy => (Metrics.Accuracy, IsMoreBetter: true, "is most accurate"),
            MapGoal.Energy => (Metrics.Energy, IsMoreBetter: false, "needs the least energy"),
            MapGoal.Cost => (Metrics.Payment, IsMoreBetter: false, "costs least"),
            _ => (Metrics.Delay, IsMoreBetter: false, "is fastest"),
        };
        var runsByCell = table.Rows.GroupBy(row => row.Run).GroupBy(run => FindCell(run.Key));
        _victories =
        [
            .. runsByCell
                .Select(cell => FindVictory(cell.Key, [.. cell])).OfType<Victory>()
                .OrderBy(victory => Array.IndexOf(_rivals, victory.Best.Name)).ThenBy(victory => victory.Cell),
        ];
    }

    /// <summary>The map and one finding per winner, the winner of most cells first.</summary>
    public ReportContent Content => new(
        [Figure],
        [
            .. _victories.GroupBy(victory => victory.Best.Name).OrderByDescending(won => won.Count())
                .Select(won => new StudyFinding("winner", Importance.Verdict, DescribeWins([.. won]))),
            new StudyFinding(
                "certainty", _victories.Length == CellCount ? Importance.Detail : Importance.Caveat, Certainty),
        ]);

    private int CellCount => _x.Places.Length * _y.Places.Length;

    /// <summary>
    /// A sentence on the cells ("points") without a winner. The 95 % confidence holds for all cells at once.
    /// </summary>
    private string Certainty => _victories.Length == CellCount
        ? "Every winner is certain (95 %, all points together)."
        : FormattableString.Invariant($"At {CellCount - _victories.Length} of {CellCount} points no winner is certain ")
            + "(95 %, all points together); they are blank.";

    private Figure Figure => new()
    {
        Id = $"map-{_goal.Metric.Name}",
        Title = $"Which {GetShortName(_study.Between.Key)} {_goal.WinnerPhrase}, by {_x.Name} and {_y.Name}",
        Description = "Colour and marker show the winner of each cell, the number its mean lead over the runner-up. "
            + "Cells without a clear winner stay blank.",
        WidthMillimetres = Figure.TwoColumns,
        Form = FigureForm.Winners,

        // X gives the grid's columns and CurveAxis its rows. Y describes the number that is shown in each cell.
        X = new(_study.X.Key, _study.X.Key, GetUnit(_study.X.Key)) { Names = _x.Places },
        CurveAxis = new(_study.Y.Key, _study.Y.Key, GetUnit(_study.Y.Key)) { Names = _y.Places },
        Y = new("lead", $"{Title(_goal.Metric)}: lead over the next best", _goal.Metric.Unit),

        // A curve holds the cells that one rival wins in one row of the grid. Its Place is the row, and the x value of
        // each of its points is the column. Both count from 1. Censored counts the replications without a value.
        Curves =
        [
            .. _victories.GroupBy(victory => (victory.Best.Name, victory.Cell.Row)).Select(row => new Curve(
                row.Key.Name,
                [.. row.Select(victory => new CurvePoint(victory.Cell.Column + 1, victory.Lead, Censored: 0))])
            {
                Place = row.Key.Row + 1,
                Style = GetStyle(row.Key.Name),
            }),
        ],
    };

    private MapAxis CreateAxis(string key) => new(GetShortName(key), Places: [.. ListValues(key)]);

    private (int Column, int Row) FindCell(RunKey run) => (
        Column: _x.Places.IndexOf(GetValueText(run, _study.X.Key)),
        Row: _y.Places.IndexOf(GetValueText(run, _study.Y.Key)));

    private IEnumerable<string> ListValues(string key) =>
        _study.Runs.Select(run => GetValueText(run.Key, key)).Distinct();

    /// <summary>
    /// Returns a run's value on an axis, rounded to hide conversion noise such as 0.020000000000000004.
    /// </summary>
    private static string GetValueText(RunKey run, string key) => CsvNumbers.TryParse(GetValue(run, key)) is { } number
        ? number.ToString("G12", CultureInfo.InvariantCulture)
        : GetValue(run, key);

    /// <summary>Returns a scheme's or variant's usual style. Any other rival gets a colour by its index.</summary>
    private PlotStyle GetStyle(string rival)
    {
        if (_study.Between.Key == Swept.Scheme)
        {
            return new Legend(_study.Between.Variants).Style(rival);
        }

        // A number is labelled with its key, as in "shards 4". The empty curve is built only for its style.
        var label = CsvNumbers.TryParse(rival) is null ? rival : DescribeValue(_study.Between.Key, rival);
        var color = Array.IndexOf(_rivals, rival) % SchemeStyle.Colors.Count;
        return CurveChart.Curve(label, color, CurveLine.Solid, Array.Empty<(double, double)>()).Style;
    }

    /// <summary>Returns the winner of a cell; null unless one rival is significantly better than every other.</summary>
    private Victory? FindVictory((int Column, int Row) cell, IGrouping<RunKey, MetricRow>[] runs)
    {
        Rival[] ordered =
        [
            .. runs.GroupBy(run => GetValueText(run.Key, _study.Between.Key))
                .Select(rival => new Rival(rival.Key, [.. rival], GetScores(rival)))
                .Where(rival => rival.Scores.Count > 0)
                .OrderBy(rival => rival.Scores.Values.Average()),
        ];
        if (ordered.Length < _rivals.Length)
        {
            // A rival has no results in this cell.
            return null;
        }

        // The winner is chosen after the results are known, so any pair of rivals in any cell could be the one that is
        // tested. The confidence intervals are therefore widened for all these pairs (Bonferroni).
        var comparisons = CellCount * _rivals.Length * (_rivals.Length - 1) / 2;
        PairedComparison[] leads =
            [
                .. ordered.Skip(1)
                    .Select(other => PairedComparison.Compute(other.Scores, ordered[0].Scores, comparisons)),
            ];

        // Each lead must be significant, and no replication may be missing on either side.
        return Array.TrueForAll(leads, lead => lead is { Unpaired: 0, Difference.Low: > 0 })
            ? new Victory(cell, Best: ordered[0], Next: ordered[1], leads[0].Difference)
            : null;
    }

    /// <summary>Returns the goal metric of each replication, negated if necessary so that less is better.</summary>
    /// <remarks>For a metric, <c>GetValue</c> returns a run's result, averaged over its tasks.</remarks>
    private Dictionary<int, double> GetScores(IEnumerable<IGrouping<RunKey, MetricRow>> runs) => runs
        .Select(run => (run.Key.Replication, Value: Swept.GetValue(run, _goal.Metric)))
        .Where(run => run.Value is not null)
        .ToDictionary(run => run.Replication, run => _goal.IsMoreBetter ? -run.Value!.Value : run.Value!.Value);

    /// <summary>Describes where one rival wins, by how much and why.</summary>
    private string DescribeWins(Victory[] won)
    {
        double[] leads = [.. won.Select(victory => victory.Lead.Mean!.Value)];
        var unit = _goal.Metric.Unit == "1" ? "" : $" {_goal.Metric.Unit}"; // The unit "1" means dimensionless.
        var minimum = EstimateText.Significant(leads.Min(), digits: 2);
        var maximum = EstimateText.Significant(leads.Max(), digits: 2);
        var range = minimum == maximum ? minimum : $"{minimum} to {maximum}";
        var region =
            Region.Describe([.. won.Select(victory => victory.Cell)], WithUnit(_x, _study.X), WithUnit(_y, _study.Y));

        // For example: "Two-layer is fastest where devices is at least 10, by 0.5 to 2.0 s, because ...".
        var winner = GetStyle(won[0].Best.Name).Label;
        return $"{winner} {_goal.WinnerPhrase} {region}, by {range}{unit}{DescribeReason(won)}.";

        static MapAxis WithUnit(MapAxis axis, Axis source)
        {
            var unit = GetUnit(source.Key);
            var places = axis.Places.Select(
                place => CsvNumbers.TryParse(place) is { } value ? FormatQuantity(value, unit) : place);
            return axis with { Places = [.. places] };
        }
    }

    /// <summary>
    /// Returns a "because" clause that names the stage of an episode in which the most frequent runner-up loses the
    /// most time to the winner. Returns an empty text unless the goal is delay.
    /// </summary>
    private string DescribeReason(Victory[] won)
    {
        if (_goal.Metric != Metrics.Delay)
        {
            return "";
        }

        // Keep the cells that have the most frequent runner-up.
        var cells = won.GroupBy(victory => victory.Next.Name).MaxBy(sameRunnerUp => sameRunnerUp.Count())!.ToArray();
        var stageMetrics = MetricCatalog.EpisodeMetrics.Where(metric => metric.Stage.Length > 0);
        var (stage, seconds) = stageMetrics
            .Select(metric => (
                metric.Stage, Seconds: cells.Average(victory => victory.Next.Mean(metric) - victory.Best.Mean(metric))))
            .MaxBy(stage => stage.Seconds);
        var runnerUp = GetStyle(cells[0].Next.Name).Label;
        var role = cells.Length < won.Length ? "mostly the next best" : "the next best";
        return $", because {runnerUp}, {role}, is {EstimateText.Significant(seconds, 2)} s slower in the stage {stage}";
    }

    /// <summary>
    /// A competitor in one cell, with its runs and its score in each replication. A lower score is better.
    /// </summary>
    private sealed record Rival(
        string Name, IGrouping<RunKey, MetricRow>[] Runs, IReadOnlyDictionary<int, double> Scores)
    {
        public double Mean(Metric metric) => Runs.Average(run => GetValue(run, metric)) ?? 0;
    }

    /// <summary>A cell with its winner, the runner-up and the winner's lead.</summary>
    private sealed record Victory((int Column, int Row) Cell, Rival Best, Rival Next, Estimate Lead);
}
