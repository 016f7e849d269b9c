using TwoLayerChainSim.Answers;
using TwoLayerChainSim.Answers.Formatting;
using TwoLayerChainSim.Answers.Sections;
using TwoLayerChainSim.Answers.Verdicts;
using TwoLayerChainSim.Studies.Results;
using TwoLayerChainSim.Studies.Tables;

namespace TwoLayerChainSim.Commands.Compare.Answer.Tables;

/// <summary>The table of a comparison's short answer, which has a row for each design.</summary>
/// <param name="chosen">The metrics of <c>--metric</c>.</param>
internal sealed class BriefComparison(ComparisonResult results, Metric[] chosen)
{
    /// <summary>The characters up to which designs with equal results share a row.</summary>
    private const int MaxSharedName = 40;

    private LearningScore Score => results.Score;

    private int AskedCount => Math.Max(chosen.Length, AskedMetrics.Resolve(results.Plan.Scenario).Length);

    /// <summary>Creates the column of a metric's means; none if no design has one.</summary>
    public static Column<string>[] CreateColumn(string heading, PointResult? point, Metric metric)
    {
        bool CanHave(DesignResult design) => point.CanHave(design.Id, metric)
            && (metric == Metrics.Delay || metric.IsShare || !point.Baselines.Contains(design.Id));
        var designs = point?.Measure(metric).Where(CanHave).ToDictionary(design => design.Id) ?? [];
        bool IsStopped(DesignResult design) => metric == Metrics.Delay && design.Status == DesignStatus.Stopped;
        var format = ColumnFormat.Choose(metric, designs.Values.Where(one => !IsStopped(one)).Select(one => one.Mean));
        string Format(string id) => designs.GetValueOrDefault(id) switch
        {
            null => CurveTable.Missing,
            var design when IsStopped(design) => design.Status.ToWords(),
            var design => format.Format(design.Mean),
        };
        return designs.Count == 0 ? [] : [new(heading, id => Format(id))];
    }

    /// <param name="rows">The ids of the designs, in the order of the full table.</param>
    public ResultTable Build(PointResult point, IEnumerable<string> rows)
    {
        var recall = TargetedRecall.Find(point);
        var hasOwnRules = point.Designs.Any(run => run.Scenario.Settings.HasOwnRules);
        Column<string>[] asked =
        [
            .. ListTargetColumns(point, rows),
            .. chosen.SelectMany(metric => CreateColumn(Swept.Title(metric), point, metric)),
            .. CreateColumn(Swept.Title(Metrics.BackdoorSuccess), point, Metrics.BackdoorSuccess),
            .. recall is null ? [] : CreateColumn(Phrases.Capitalise(recall.Name), point, recall.Metric),
        ];
        Column<string>[] main =
        [
            new("Design", id => results.Legend.Label(id)),
            .. asked,
            .. CreateColumn("Episode", point, Metrics.Delay),
            .. hasOwnRules ? CreateColumn("Energy", point, Metrics.Energy) : [],
            .. CreateColumn(Score.Heading, point, Score.Metric),
            .. CreateStatusColumn(point, rows),
        ];
        var rates = chosen.Select(AmountRate.Find).OfType<AmountRate>().Where(rate => !rate.IsShareOfTotal)
            .Select(rate => new Column<string>(rate.Heading, id => rate.Format(point, id) ?? CurveTable.Missing));
        var showsBackhaul = asked.Length == 0 || GridTable.NeedsBackhaul(chosen);
        Column<string>[] optional =
        [
            .. showsBackhaul ? CreateColumn(ComparisonTable.BetweenSites, point, Metrics.BytesBetweenSites) : [],
            .. rates,
        ];
        var table = ResultTable.Of<string>(
            "brief", title: string.Empty, [.. main.Concat(optional).DistinctBy(column => column.Name)], rows);
        return table with { OptionalColumns = optional.Length, ListsAskedValues = true };
    }

    /// <summary>Shows the first metric along one list; null if more lists or results need the full table.</summary>
    public ResultTable? BuildForList(Metric metric, string name)
    {
        var grid = results.Grids.Main;
        var targets = new TargetAnswer(grid, Score);
        if (grid.Conditions is not [var condition] || (chosen.Length > 0 && (AskedCount > 1 || targets.HasTimes)))
        {
            return null;
        }

        var heading = GridTable.ChooseUnit(metric, grid).FormatHeading(name);
        GridAxis[] rows = [new("design", run => results.Legend.Label(run.Design), label => label)];
        var hasSeveralTargets = targets.HasTimes && results.Settings.TargetAccuracy.Length > 1;
        var showsBackhaul = GridTable.NeedsBackhaul(chosen);
        var table = new GridTable(
            rows, condition with { Describe = value => value }, namesResults: hasSeveralTargets || showsBackhaul);
        if (targets.HasTimes)
        {
            heading = hasSeveralTargets ? "Time to the target" : targets.FirstHeading;
            targets.AddTo(table);
        }
        else
        {
            table.AddMeans(name, metric, grid, hasIntervals: false);
        }

        if (showsBackhaul)
        {
            table.AddBackhaul(grid, hasIntervals: false);
            heading = $"{Phrases.Capitalise(name)} per episode";
        }

        return JoinEqualRows(table.BuildBrief($"{heading} by {condition.Name}"));
    }

    private static Column<string>[] CreateStatusColumn(PointResult point, IEnumerable<string> rows)
    {
        string Describe(string id)
        {
            var status = point.Find(id, Metrics.Delay)!.Status;
            return status is >= DesignStatus.Untrained and not DesignStatus.Stopped ? status.ToWords() : string.Empty;
        }

        return rows.Any(id => Describe(id).Length > 0) ? [new("Status", id => Describe(id))] : [];
    }

    private static ResultTable JoinEqualRows(ResultTable table)
    {
        var rows =
            from same in table.Rows.GroupBy(row => string.Join('\n', row.Skip(1)))
            let name = string.Join(", ", same.Select(row => row[0]))
            let isJoined = table.KeyColumns == 1 && name.Length <= MaxSharedName
            from row in isJoined ? [same.First().SetItem(0, name)] : same.ToArray()
            select row;
        return table with { Rows = [.. rows] };
    }

    private IEnumerable<Column<string>> ListTargetColumns(PointResult point, IEnumerable<string> rows)
    {
        var targets = new TargetAnswer(results.Grids.Create([point]), Score);
        return
            from id in rows
            from cell in targets.ListCells(point.GetRun(id).Key)
            group (Id: id, cell.Text) by cell.Heading into column
            let texts = column.ToDictionary(cell => cell.Id, cell => cell.Text)
            select new Column<string>(column.Key, id => texts.GetValueOrDefault(id, CurveTable.Missing));
    }
}
