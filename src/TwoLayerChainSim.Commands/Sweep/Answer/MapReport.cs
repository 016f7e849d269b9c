using TwoLayerChainSim.Answers;
using TwoLayerChainSim.Answers.Findings;
using TwoLayerChainSim.Answers.Findings.Caveats;
using TwoLayerChainSim.Answers.Formatting;
using TwoLayerChainSim.Answers.Page;
using TwoLayerChainSim.Answers.Sections;
using TwoLayerChainSim.Model;
using TwoLayerChainSim.Scenarios.Options;
using TwoLayerChainSim.Scenarios.Settings;
using TwoLayerChainSim.Studies.Running;
using TwoLayerChainSim.Studies.Tables;
using static TwoLayerChainSim.Answers.Figures.Data.Swept;

namespace TwoLayerChainSim.Commands.Sweep.Answer;

/// <summary>
/// The report of the command <c>map</c>: the winner in each cell of a grid over two keys, its lead over the runner-up,
/// and the reason for the lead.
/// </summary>
/// <remarks>The rivals are the values of a third key (<see cref="MapStudy.Between"/>), usually the schemes.</remarks>
internal sealed class MapReport
{
    private readonly MapStudy _study;
    private readonly MapAxis _x;
    private readonly MapAxis _y;
    private readonly string[] _rivals;

    /// <summary>The metric that decides, and a phrase for the winner, such as "is fastest".</summary>
    private readonly (Metric Metric, string WinnerPhrase) _goal;

    /// <summary>One entry for each cell that has a winner.</summary>
    private readonly Victory[] _victories;

    /// <summary>The cells in which a rival would lead, but excludes honest devices.</summary>
    private readonly int _discountedCells;

    public MapReport(MetricTable table, MapStudy study, MapGoal goal)
    {
        _study = study;
        _x = CreateAxis(study.X.Key);
        _y = CreateAxis(study.Y.Key);
        _rivals = [.. ListValues(study.Between.Key)];
        _goal = goal switch
        {
            MapGoal.Accuracy => (table.Score.Metric, "is most accurate"),
            MapGoal.Energy => (Metrics.Energy, "needs the least energy"),
            MapGoal.Cost => (Metrics.Payment, "costs least"),
            _ => (Metrics.Delay, "is fastest"),
        };
        var runsByCell = table.Rows.GroupBy(row => row.Run).GroupBy(run => FindCell(run.Key));
        var cells = runsByCell.Select(cell => (Runs: cell, Ranking: Rank(cell))).ToArray();
        _discountedCells = cells.Count(cell => cell.Ranking.DiscountedLeaders.Any());
        _victories =
        [
            .. cells.Select(cell => FindVictory(cell.Runs.Key, [.. cell.Runs], cell.Ranking)).OfType<Victory>()
                .OrderBy(victory => Array.IndexOf(_rivals, victory.Best.Name)).ThenBy(victory => victory.Cell),
        ];
    }

    /// <summary>The map and one sentence per winner. The winner of most cells gives the verdict.</summary>
    public ReportContent Content
    {
        get
        {
            string[] wins =
            [
                .. _victories.GroupBy(victory => victory.Best.Name).OrderByDescending(won => won.Count())
                    .Select(won => DescribeWins([.. won])),
            ];
            var open = CellCount - _victories.Length;
            var certainty = open == 0
                ? "Every winner is certain (95 %, all points together)."
                : $"At {open} of {CellCount} points no winner is certain (95 %, all points together) "
                    + $"and ahead by more than {Ranking.DefaultMargin} %; they are blank.";
            var finding = open == 0
                ? new StudyFinding("certainty", Importance.Detail, certainty)
                : new Caveat(CaveatKind.CloseCall, certainty);
            var answer = new StudyAnswer(wins.FirstOrDefault(certainty))
            {
                Explanation = [.. wins.Skip(1), .. DescribeDiscountedLeads()],
                ShowsExplanation = true,
            };
            return new ReportContent([Figure], answer.With(finding));
        }
    }

    private SweepLabels Labels => field ??= new(_study.Runs, Legend.OfSchemes);

    private int CellCount => _x.Places.Length * _y.Places.Length;

    private Figure Figure => new()
    {
        Id = $"map-{_goal.Metric.Name}",
        Title = $"Which {GetShortName(_study.Between.Key)} {_goal.WinnerPhrase}, by {_x.Name} and {_y.Name}",
        Description = "Colour and marker show the winner of each cell, the number its mean lead over the runner-up. "
            + string.Join(' ', ["Cells without a clear winner stay blank.", .. DescribeDiscountedLeads()]),
        WidthMillimetres = Figure.TwoColumns,
        Form = FigureForm.Winners,

        X = DrawAxis(_study.X.Key, _x),
        CurveAxis = DrawAxis(_study.Y.Key, _y),
        Y = new("lead", $"{Title(_goal.Metric)}: lead over the next best", _goal.Metric.Unit),

        // Rows and columns count from 1.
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

    /// <summary>Names a gap in accuracy that still closes. The runs of a map by another goal have no curves.</summary>
    public IEnumerable<StudyFinding> DescribeUnsettled(LearningCurves curves)
    {
        var cells = _study.Runs.GroupBy(run => FindCell(run.Key)).Select(cell => curves.Read(cell));
        return UnsettledText.List(
            UnsettledTraining.Find([.. cells]), run => GetStyle(GetValueText(run, _study.Between.Key)).Label,
            opening: "at some points, ");
    }

    private FigureAxis DrawAxis(string key, MapAxis axis) => new(key, Title(key), GetUnit(key))
    {
        Names = axis.Places,
        Labels = key == Flag.Crashed.Key ? [.. axis.Places.Select(place => Labels.FormatWord(key, place))] : [],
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

    private string[] DescribeDiscountedLeads() => _discountedCells == 0
        ? []
        : [$"At {_discountedCells} of {CellCount} points, a lead does not count, because honest devices are excluded."];

    private string GetRival(RunKey run) => GetValueText(run, _study.Between.Key);

    /// <remarks>The winner is chosen after the results are known, so any pair in any cell could be tested.</remarks>
    private Ranking Rank(IEnumerable<IGrouping<RunKey, MetricRow>> runs) => new(
        MetricRanking.Collect(runs.SelectMany(run => run), _goal.Metric, GetRival),
        MetricRanking.GetScale(_goal.Metric), comparisons: CellCount * _rivals.Length * (_rivals.Length - 1) / 2);

    /// <summary>Returns the winner of a cell; null if there is none, or if a replication is missing.</summary>
    private Victory? FindVictory((int Column, int Row) cell, IGrouping<RunKey, MetricRow>[] runs, Ranking ranking)
    {
        if (MetricRanking.Collect(runs.SelectMany(run => run), _goal.Metric, GetRival).Length < _rivals.Length
            || ranking is not { Winner: { } best, Designs: [_, { Id: var next }, ..] }
            || ranking.Designs.Any(other => ranking.CompareValues(best, other.Id).Unpaired > 0))
        {
            return null;
        }

        // A sole survivor has no lead, and the answer opens with the failure of the others.
        if (ranking.Contenders.Length < 2 && !_goal.Metric.IsShare)
        {
            return null;
        }

        Rival Describe(string id) => new(id, [.. runs.Where(run => GetRival(run.Key) == id)]);
        var isLessBetter = MetricRanking.GetScale(_goal.Metric).IsLessBetter;
        var lead = isLessBetter ? ranking.CompareValues(next, best) : ranking.CompareValues(best, next);
        return new Victory(cell, Describe(best), Describe(next), lead.Difference);
    }

    /// <summary>Describes where one rival wins, by how much and why.</summary>
    private string DescribeWins(Victory[] won)
    {
        double[] leads = [.. won.Select(victory => victory.Lead.Mean!.Value)];
        var unit = _goal.Metric.Unit == "1" ? "" : $" {_goal.Metric.Unit}";
        var minimum = EstimateText.Significant(leads.Min(), digits: 2);
        var maximum = EstimateText.Significant(leads.Max(), digits: 2);
        var range = minimum == maximum ? minimum : $"{minimum} to {maximum}";
        var region =
            Region.Describe([.. won.Select(victory => victory.Cell)], WithUnit(_x, _study.X), WithUnit(_y, _study.Y));

        // For example: "Two-layer is fastest where devices is at least 10, by 0.5 to 2.0 s, because ...".
        var winner = GetStyle(won[0].Best.Name).Label;
        return $"{winner} {_goal.WinnerPhrase} {region}, by {range}{unit}{DescribeReason(won)}.";

        MapAxis WithUnit(MapAxis axis, Axis source)
        {
            var unit = GetUnit(source.Key);
            var places = axis.Places.Select(place => CsvNumbers.TryParse(place) is { } value
                ? FormatQuantity(value, unit)
                : Labels.FormatWord(source.Key, place));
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

        var cells = won.GroupBy(victory => victory.Next.Name).MaxBy(sameRunnerUp => sameRunnerUp.Count())!.ToArray();
        double? MeasureLoss(Metric metric) => cells.Average(cell => cell.Next.Mean(metric) - cell.Best.Mean(metric));
        var (stage, seconds) = DelayStage.All.Select(stage => (stage.Label, Seconds: stage.Measure(MeasureLoss)))
            .MaxBy(stage => stage.Seconds);
        var runnerUp = GetStyle(cells[0].Next.Name).Label;
        var role = cells.Length < won.Length ? "mostly the next best" : "the next best";
        return $", because {runnerUp}, {role}, is {EstimateText.Significant(seconds, 2)} s slower in the stage {stage}";
    }

    private sealed record Rival(string Name, IGrouping<RunKey, MetricRow>[] Runs)
    {
        public double Mean(Metric metric) => Runs.Average(run => GetValue(run, metric)) ?? 0;
    }

    /// <summary>A cell with its winner, the runner-up and the winner's lead.</summary>
    private sealed record Victory((int Column, int Row) Cell, Rival Best, Rival Next, Estimate Lead);
}
