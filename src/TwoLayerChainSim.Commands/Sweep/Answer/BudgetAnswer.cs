using TwoLayerChainSim.Answers;
using TwoLayerChainSim.Answers.Findings;
using TwoLayerChainSim.Answers.Formatting;
using TwoLayerChainSim.Answers.Page;
using TwoLayerChainSim.Answers.Verdicts;
using TwoLayerChainSim.Engine.Numerics;
using TwoLayerChainSim.Model.Incentives;
using TwoLayerChainSim.Scenarios.Options;
using TwoLayerChainSim.Studies.Results;
using TwoLayerChainSim.Studies.Tables;

namespace TwoLayerChainSim.Commands.Sweep.Answer;

/// <summary>The verdict, the table and the figure of a list of budgets: devices, bill, time and accuracy.</summary>
internal sealed class BudgetAnswer(
    SweptGrid swept, ResultGrid grid, Metric score, ImmutableArray<ObservedPoint> observed, TargetAnswer targets)
{
    private const string Name = "budget";

    /// <summary>The most series that the verdict describes. The table has all.</summary>
    private const int MaxDescribed = 2;

    private static readonly Metric Hired = MetricCatalog.Find("devices_selected");

    private readonly string[] _otherAxes =
        [.. swept.Keys.Where(axis => axis != Flag.Budget.Key && swept.CountValues(axis) > 1)];

    private (string Heading, Metric Metric)[] Columns => field ??=
    [
        ("Devices hired", Hired), ("Bill", Metrics.Payment), ("Time", Metrics.Delay),
        .. swept.Points.Any(point => grid.Collect(point, score) is not null)
            ? [(Swept.Title(score), score)]
            : Array.Empty<(string, Metric)>(),
    ];

    /// <summary>The points by rising budget, grouped by all else.</summary>
    private RunKey[][] Series => field ??=
    [
        .. swept.Points.OrderBy(point => CsvNumbers.TryParse(GetBudget(point)) ?? double.PositiveInfinity)
            .GroupBy(point => Swept.GetPoint(point, _otherAxes), (_, same) => same.ToArray()),
    ];

    /// <summary>Replaces the ranking of a sweep, because a budget is a condition and has no winner.</summary>
    public ReportContent Extend(ReportContent sweep)
    {
        RunKey[][] paying =
        [
            .. from series in Series
               let paid = series.Where(point => grid.Collect(point, Metrics.Payment)?.Mean > 0).ToArray()
               where paid.Length > 0
               select paid,
        ];
        if (paying.Length == 0)
        {
            return sweep;
        }

        var (full, brief) = BuildTables();
        var answer = sweep.Answer with
        {
            Verdict = Describe(paying[0]),
            Explanation = [.. paying.Take(MaxDescribed).Skip(1).Select(Describe)],
            Table = full,
            BriefTable = brief,
            FigureId = Name,
        };
        return sweep with { Answer = answer, Figures = [Draw(), .. sweep.Figures] };
    }

    private static string GetBudget(RunKey point) => Swept.GetValue(point, Flag.Budget.Key);

    /// <summary>The value 0 leaves each incentive its own budgets.</summary>
    private static string LabelBudget(RunKey point) => GetBudget(point) == "0" ? "own" : GetBudget(point);

    private string Describe(RunKey[] series)
    {
        RunKey[] ends = [.. series.Take(1).Union(series.TakeLast(1))];
        var perTask = observed.Any(point => point.Settings.World.Tasks > 1) ? " per task" : string.Empty;
        var hires =
            from point in ends
            let budget = LabelBudget(point) switch
            {
                "own" => "the incentive's own budget",
                var label => char.IsAsciiDigit(label[0]) ? $"a budget of {label}" : "an unlimited budget",
            }
            select $"{budget}{perTask} hires {Phrases.CountMean(grid.Collect(point, Hired)!.Mean, "device")}";
        var place = _otherAxes.Length > 0 ? $"with {swept.Labels.Describe(series[0], _otherAxes)}, " : string.Empty;
        var verdict = Phrases.Capitalise($"{place}{string.Join(", and ", hires)}.");
        if (ends.Length < 2 || ends.Any(point => grid.Collect(point, score) is null))
        {
            return verdict;
        }

        DesignResult Read(int end) => grid.Collect(ends[end], score)!.IgnoreStatus() with { Id = $"{end}" };
        var effect = new Ranking([Read(0), Read(1)], RankingScale.Accuracy).Compare("1", "0") switch
        {
            Standing.Better => "raises the",
            Standing.Worse => "lowers the",
            Standing.Same => "does not change the",
            _ => "has no clear effect on the",
        };
        return $"{verdict} The larger budget {effect} {PlainNames.NameMetric(score)}.";
    }

    private (ResultTable Full, ResultTable Brief) BuildTables()
    {
        RunKey[] points = [.. Series.SelectMany(series => series)];
        var cells =
            from point in points
            let row = LabelRow(point)
            from column in Columns
            let unit = new ReadableUnit(column.Metric.Unit, 1)
            let result = grid.Collect(point, column.Metric)
            select ValueCell.Create(row, unit.FormatHeading(column.Heading), result, column.Metric, unit);
        var ofBlocks =
            from point in points
            let share = FindShareOfBlocks(point)
            where share > 0
            select new ValueCell(LabelRow(point), "Block rewards (% of bill)", $"{Rounding.Nearest(100 * share)}");
        var ofTargets =
            from point in points
            from cell in targets.ListCells(point)
            select new ValueCell(LabelRow(point), cell.Heading, cell.Text);
        string[] headings = [.. _otherAxes.Select(swept.Labels.Name).Select(Phrases.Capitalise), "Budget"];
        var counts = swept.Points.Select(point => grid.Collect(point, Hired)?.Values.Count).OfType<int>();
        var title = $"Per episode: means of {Phrases.Count(counts, "replication")}";
        ValueCell[] all = [.. cells, .. ofBlocks, .. ofTargets];
        var brief = ValueTable.BuildBrief("Per episode", headings, [.. cells, .. ofTargets]);
        return (ValueTable.Build(Name, title, headings, all), brief);
    }

    private string[] LabelRow(RunKey point) =>
        [.. _otherAxes.Select(axis => swept.Labels.FormatValue(point, axis)), LabelBudget(point)];

    /// <summary>Returns the share of the bill that rewards local blocks; 0 without such rewards.</summary>
    private double FindShareOfBlocks(RunKey point)
    {
        var found = observed.FirstOrDefault(other => other.Run.Key.Point == point.Point);
        if (found is null || !IncentiveCatalog.HasContract(found.Settings.Incentive))
        {
            return 0;
        }

        var rewards = found.Counts.Sum(run => run.Pay?.RewardedBlocks ?? 0)
            * found.Settings.Incentives.Contract.BlockReward;
        var bill = found.Counts.Sum(run => run.Pay?.Paid + run.Pay?.PaidByDesign ?? 0);
        return bill > 0 ? rewards / bill : 0;
    }

    private Figure Draw()
    {
        Figure[] panels = [.. Columns.Select(DrawPanel).Where(panel => panel.Curves.Count > 0)];
        return panels[0] with
        {
            Title = "What a budget buys",
            Description = "Means over the replications, with 95 % confidence intervals.",
            Curves = [],
            Subplots = [.. panels],
            HasSummaryTable = false,
        };
    }

    private Figure DrawPanel((string Heading, Metric Metric) column, int index)
    {
        var x = new FigureAxis(Name, "Budget in tokens", Unit: "1") { Names = [.. Series[0].Select(LabelBudget)] };
        var y = FigureAxis.Of(column.Metric, column.Heading) with { Lowest = 0, Includes = [0] };
        var curves = Series.Select((series, number) => DrawCurve(series, number, column.Metric));
        return CurveChart.Create(Name, $"({(char)('a' + index)}) {column.Heading}", string.Empty, x, y, curves);
    }

    private Curve DrawCurve(RunKey[] series, int number, Metric metric)
    {
        var estimates =
            from point in series.Index()
            let result = grid.Collect(point.Item, metric)
            where result is not null
            where metric != Metrics.Delay || result.Status.HasEpisodes()
            select (point.Index + 1.0, Estimate.OfMean([.. result.Values.Values]).ClipToRange(metric));
        var label = swept.Labels.Describe(series[0], _otherAxes.Length > 0 ? _otherAxes : [Swept.Scheme]);
        return CurveChart.NumberedCurve(label, number, estimates);
    }
}
