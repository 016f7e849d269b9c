using TwoLayerChainSim.Answers;
using TwoLayerChainSim.Answers.Findings;
using TwoLayerChainSim.Answers.Findings.Caveats;
using TwoLayerChainSim.Answers.Formatting;
using TwoLayerChainSim.Answers.Page;
using TwoLayerChainSim.Answers.Verdicts;
using TwoLayerChainSim.Model.Schemes.World.Transactions;

namespace TwoLayerChainSim.Commands.Sweep.Answer;

/// <summary>The verdict and the table of a <see cref="LoadGrid"/>.</summary>
internal sealed class LoadGridAnswer(
    LoadGrid grid, SweepLabels labels, ImmutableArray<ObservedPoint> observed, TargetAnswer targets)
{
    /// <summary>The most series that get a sentence. The table has all.</summary>
    private const int MaxSentences = 3;

    public ReportContent Build()
    {
        string[] headings =
            ["Offered (1/s)", "Shards", .. grid.OtherAxes.Select(labels.Name).Select(Phrases.Capitalise)];
        var counts = grid.Points.Select(point => point.Collect(point.EpisodeMetric)?.Values.Count).OfType<int>();
        var title = $"By load and shards, after a warm-up: means of {Phrases.Count(counts, "replication")}";
        ValueCell[] cells = [.. grid.Points.SelectMany(ListCells)];
        var verdict = string.Join(' ', ChooseSeries().Select(DescribeSeries));
        var answer = new StudyAnswer(verdict, ValueTable.Build("transactions", title, headings, cells))
        {
            BriefTable = ValueTable.BuildBrief(title: string.Empty, headings, cells),
            Explanation = [.. DescribeEpisodes()],
            Findings =
            [
                .. Caveat.From(CaveatKind.OverloadedChain, DescribeBottlenecks()),
                .. Caveat.From(CaveatKind.Unsettled, DescribeUncertainty()),
                .. TransactionText.ListAssumptions(grid.Points.Select(point => point.Scenario)),
            ],
        };
        return new ReportContent([.. new LoadGridFigure(grid, labels).Draw()], answer);
    }

    private static string CountShards(LoadPoint point) => Phrases.Count([point.Shards], "shard");

    private static double GetCommitted(LoadPoint point) => point.Collect(LoadMetrics.TransactionsCommitted)!.Mean;

    private static string DescribeRange(IEnumerable<LoadPoint> points)
    {
        double[] means = [.. points.Select(point => point.Collect(point.EpisodeMetric)!.Mean).Order()];
        double[] ends = [means[0], means[^1]];
        return $"{string.Join(" to ", ends.Select(mean => EstimateText.Significant(mean, digits: 2)).Distinct())} s";
    }

    /// <summary>Orders the series of one load by their fewest shards and latency, or by what they commit.</summary>
    private static LoadPoint[][] Rank(IEnumerable<LoadPoint[]> series) =>
    [
        .. from points in series
           let fewest = Array.Find(points, point => point.CarriesLoad)
           let committed = points.Where(point => point.IsOverloaded).Select(GetCommitted).DefaultIfEmpty().Max()
           orderby fewest?.Shards ?? int.MaxValue, fewest?.Collect(LoadMetrics.ConfirmationLatency)!.Mean ?? -committed
           select points,
    ];

    /// <summary>Chooses the best series at the highest carried load and at the next, and then the worst.</summary>
    private IEnumerable<LoadPoint[]> ChooseSeries()
    {
        var loads = grid.Series.Where(points => points.Any(point => point.HasWorked))
            .GroupBy(points => points[0].Offered, (_, series) => Rank(series)).ToArray();
        var lastCarried = Array.FindLastIndex(loads, series => series[0].Any(point => point.CarriesLoad));
        var shown = loads.Take(lastCarried + 2).Skip(lastCarried).ToArray();
        var others = shown.Take(1).SelectMany(series => series.Skip(1).Reverse());
        return shown.Select(series => series[0]).Concat(others).Take(MaxSentences);
    }

    private string DescribeSeries(LoadPoint[] series)
    {
        var place = grid.OtherAxes.Length > 0 ? $"With {labels.Describe(series[0].Key, grid.OtherAxes)}, " : "";
        var load = $"{TransactionText.FormatRate(series[0].Offered)} transactions/s";
        var overloaded = series.TakeWhile(point => !point.CarriesLoad).Where(point => point.IsOverloaded)
            .MaxBy(GetCommitted);
        var limit = overloaded is null ? null : $"{TransactionText.FormatRate(GetCommitted(overloaded))}/s";
        if (series.FirstOrDefault(point => point.CarriesLoad) is not { } fewest)
        {
            return overloaded is null
                ? $"{place}{load} were not measured."
                : $"{place}{load} overload {CountShards(overloaded)}: only {limit} are committed.";
        }

        var latency = TransactionText.FormatSeconds(fewest.Collect(LoadMetrics.ConfirmationLatency)!.Mean);
        var carries = fewest.Shards == 1 ? "carries" : "carry";
        var fewer = overloaded is null ? "" : ", and fewer are overloaded";
        return $"{place}{CountShards(fewest)} {carries} {load} at a latency of {latency}{fewer}.";
    }

    /// <summary>Names the limits of the overloaded points. If they differ, each comes with its last point.</summary>
    private IEnumerable<string> DescribeBottlenecks()
    {
        IGrouping<string, LoadPoint>[] limits =
        [
            .. from point in grid.Points
               join runs in observed on point.Key.Point equals runs.Run.Key.Point
               let text = TransactionText.DescribeBottleneck(runs)
               where point.IsOverloaded && text.Length > 0
               group point by text,
        ];
        string Name(LoadPoint point) => CountShards(point)
            + (grid.OtherAxes.Length > 0 ? $" and {labels.Describe(point.Key, grid.OtherAxes)}" : "");
        return limits.Select(same => limits.Length == 1
            ? same.Key
            : $"With {Name(same.Last())}, {char.ToLowerInvariant(same.Key[0])}{same.Key[1..]}");
    }

    private string DescribeUncertainty()
    {
        var points = observed.Select(point => point.Counts.Select(run => run.Transactions).OfType<TransactionReport>());
        return TransactionText.DescribeUncertainty([.. points.Select(runs => runs.ToArray())]);
    }

    private IEnumerable<string> DescribeEpisodes()
    {
        LoadPoint[] carrying = [.. grid.Points.Where(point => point.CarriesLoad)];
        var unloaded = grid.Points.Where(point => point.Offered == 0 && point.HasWorked);
        LoadPoint[] idle = [.. unloaded.IntersectBy(carrying.Select(Locate), Locate)];
        if (idle.Length > 0)
        {
            yield return $"An episode takes {DescribeRange(carrying)} with transactions, and "
                + $"{DescribeRange(idle)} without.";
        }

        (int, string) Locate(LoadPoint point) => (point.Shards, Swept.GetPoint(point.Key, grid.OtherAxes));
    }

    private IEnumerable<ValueCell> ListCells(LoadPoint point)
    {
        var others = grid.OtherAxes.Select(axis => labels.FormatValue(point.Key, axis));
        string[] row = [NumberText.FormatShortest(point.Offered), $"{point.Shards}", .. others];
        ValueCell Create(string column, Metric metric) =>
            ValueCell.Create(row, column, point.Collect(metric), metric, new ReadableUnit(metric.Unit, 1));

        // Under overload, a time says only how long the run or the queue was.
        ValueCell CreateTime(string column, Metric metric) =>
            point.IsOverloaded ? new(row, column, TransactionText.Overloaded) : Create(column, metric);

        yield return Create("Committed (1/s)", LoadMetrics.TransactionsCommitted);
        yield return CreateTime("Latency (s)", LoadMetrics.ConfirmationLatency);
        yield return CreateTime("Episode (s)", point.EpisodeMetric);
        if (point.Collect(grid.Score) is not null)
        {
            yield return Create(Swept.Title(grid.Score), grid.Score);
        }

        foreach (var (heading, text) in targets.ListCells(point.Key))
        {
            yield return new(row, heading, point.IsOverloaded ? TransactionText.Overloaded : text);
        }
    }
}
