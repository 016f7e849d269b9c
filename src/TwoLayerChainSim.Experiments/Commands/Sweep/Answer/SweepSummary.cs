using TwoLayerChainSim.Experiments.Measurements;
using TwoLayerChainSim.Model.Schemes;
using static TwoLayerChainSim.Experiments.Reports.PlainNames;
using static TwoLayerChainSim.Experiments.Reports.Swept;

namespace TwoLayerChainSim.Experiments.Reports;

/// <summary>The answer of a sweep with several metrics: one table of all, and a comparison of two designs.</summary>
/// <param name="points">One run of each point, in the order in which the user gave the values.</param>
/// <param name="metrics">The metrics that were measured at some point.</param>
internal sealed class SweepSummary(
    MetricTable table, IReadOnlyList<string> axes, RunKey[] points, Metric[] metrics, SweepLabels labels)
{
    /// <summary>The number of points that fit on one screen. Larger sweeps show the table of one metric.</summary>
    private const int MaxRows = 12;

    /// <summary>The number of metrics whose intervals fit beside their means.</summary>
    private const int MaxMetricsWithIntervals = 2;

    private readonly ILookup<string, MetricRow> _rows = table.Rows.ToLookup(row => GetPoint(row.Run, axes));

    /// <summary>Builds a table with a row per point and a column per metric; null if it would be too long.</summary>
    public ResultTable? BuildTable()
    {
        if (points.Length > MaxRows)
        {
            return null;
        }

        var keyColumns = axes.Select(axis =>
            new Column<RunKey>(Phrases.Capitalise(labels.Name(axis)), point => labels.FormatValue(point, axis)));
        return ResultTable.Of("sweep", DescribeTable(), [.. keyColumns, .. metrics.Select(CreateColumn)], points) with
        {
            KeyColumns = axes.Count,
        };
    }

    /// <summary>Compares two designs at the largest value of the only other axis; null for any other sweep.</summary>
    public StudyAnswer? CompareDesigns()
    {
        string[] otherAxes = [.. axes.Where(axis => axis != Scheme)];
        double? GetPosition(RunKey point) => otherAxes is [var axis] ? CsvNumbers.TryParse(GetValue(point, axis)) : 0;
        if (!axes.Contains(Scheme) || otherAxes.Length > 1 || points.DistinctBy(point => point.Scheme).Count() != 2
            || points.Any(point => GetPosition(point) is null))
        {
            return null;
        }

        // If all runs of a design failed, its missing values must not read as costs that it does not have.
        RunKey[][] pairs =
        [
            .. points.Where(point => metrics.Any(metric => Collect(point, metric) is not null))
                .Where(point => _rows[GetPoint(point, axes)].First().Status == DesignStatus.Worked)
                .GroupBy(GetPosition).OrderBy(pair => pair.Key)
                .Select(pair => pair.ToArray()).Where(pair => pair.Length == 2),
        ];
        if (pairs is not [.., var last])
        {
            return null;
        }

        string Place(RunKey[] pair, string sentence) => Phrases.Capitalise(
            otherAxes is [var axis] ? $"with {labels.Describe(pair[0], axis)}, {sentence}" : sentence);
        var contrasts = Compare(last);
        string[] sentences = [.. Describe(contrasts, GetLabel(last[0]), GetLabel(last[1]))];
        var reversals =
            from pair in pairs
            let reversed = Compare(pair).Where(contrast => contrasts.Any(contrast.Reverses)).ToArray()
            where reversed.Length > 0
            select Place(pair, $"the designs change places in {Phrases.Join(reversed.Select(one => one.Name))}.");
        return new StudyAnswer(Place(last, sentences[0]))
        {
            Explanation = [.. sentences.Skip(1).Select(Phrases.Capitalise)],
            FigureId = contrasts.Where(one => one.HasGap).Select(one => GetFigureId(one.Metric, axes[0]))
                .FirstOrDefault(),
            Findings = [.. Caveat.From(CaveatKind.Reversal, reversals.TakeLast(1))],
        };
    }

    /// <summary>Returns one sentence for each kind of outcome, the confirmed differences in amounts first.</summary>
    private static IEnumerable<string> Describe(Contrast[] contrasts, string first, string second)
    {
        // A ratio would mislead: a chain adds a fixed time, so its ratio depends mainly on the time for training.
        Contrast[] gaps = [.. contrasts.Where(contrast => contrast.HasGap)];
        if (gaps.Length > 0)
        {
            var clauses = gaps.Select(one => $"{one.FormatGap()} {one.Name} ({one.FormatBoth()})");
            yield return $"{first} has {Phrases.Join(clauses)} than {second}.";
        }

        var shared = contrasts.Where(contrast => !contrast.HasGap && !contrast.IsOneSided);
        foreach (var group in shared.GroupBy(one => one.IsConfirmed ? Standing.Better : one.Standing))
        {
            var lead = group.First();
            var clauses = group.Skip(1).Select(one => $"{one.Name} is {one.FormatBoth()}").Prepend(
                $"{lead.Name} is {lead.Format(lead.First)} for {first} and {lead.Format(lead.Second)} for {second}");
            var isSingle = group.Count() == 1;
            var doubt = Phrases.DescribeDoubt(lead.Replications, isSingle ? "the difference" : "these differences");
            yield return string.Join(", ", clauses) + group.Key switch
            {
                Standing.Same => isSingle ? ": no difference." : ": no differences.",
                Standing.Unconfirmed => $"; {doubt}.",
                _ => ".",
            };
        }

        foreach (var group in contrasts.Where(one => one.IsOneSided).GroupBy(one => one.IsOfFirst))
        {
            var clauses = group.Select(one =>
                $"{one.Name} ({one.Format(group.Key ? one.First : one.Second)}{one.Period})");
            yield return $"only {(group.Key ? first : second)} has {Phrases.Join(clauses)}.";
        }
    }

    /// <summary>Compares two points in each metric. The intervals hold for all metrics together.</summary>
    private Contrast[] Compare(RunKey[] pair) =>
    [
        .. from metric in metrics
           let first = Collect(pair[0], metric)
           let second = Collect(pair[1], metric)
           where first is not null || second is not null
           let scale = new RankingScale(IsLessBetter: true, metric.IsShare)
           let standing = first is null || second is null
               ? (Standing?)null
               : new Ranking([first, second], scale, metrics.Length).Compare(first.Id, second.Id)
           select new Contrast(metric, first, second, standing),
    ];

    private string GetLabel(RunKey point) => labels.FormatValue(point, Scheme);

    /// <summary>Returns the values of a point's replications; null if none has a value.</summary>
    private DesignResult? Collect(RunKey point, Metric metric) =>
        SweptRun.CollectPoint(_rows[GetPoint(point, axes)], metric);

    private Column<RunKey> CreateColumn(Metric metric)
    {
        var unit = ReadableUnit.Choose(metric.Unit, points.Max(point => Collect(point, metric)?.Mean) ?? 0);
        return new Column<RunKey>(unit.FormatHeading(NameMetric(metric)), point => Format(Collect(point, metric)));

        string Format(DesignResult? result)
        {
            if (result is null || result.Status.HasFailed())
            {
                return result?.Status.ToWords() ?? CurveTable.Missing;
            }

            var estimate = EstimateMean(result, metric, unit);
            return metrics.Length > MaxMetricsWithIntervals || estimate.HalfWidth == 0
                ? EstimateText.FormatMean(estimate)
                : EstimateText.FormatForTable(estimate);
        }
    }

    private static Estimate EstimateMean(DesignResult result, Metric metric, ReadableUnit unit) =>
        unit.Convert(Estimate.OfMean([.. result.Values.Values]).ClipToRange(metric));

    /// <summary>Says what the table's numbers are: means over episodes, or values of the last one.</summary>
    private string DescribeTable()
    {
        var counts = points.Select(point => metrics.Max(metric => Collect(point, metric)?.Values.Count)).OfType<int>();
        var hasIntervals = metrics.Length <= MaxMetricsWithIntervals && counts.Max() > 1;
        Metric[] final = [.. metrics.Where(metric => metric.Summary == RunSummary.Final)];
        return $"Means of {Phrases.Count(counts, "replication")}"
            + (hasIntervals ? " with 95 % intervals" : "")
            + (metrics.Any(metric => metric.Summary == RunSummary.Mean) ? ", per episode" : "")
            + (final.Length > 0 ? $"; {Phrases.Join(final.Select(NameMetric))} in the last episode" : "");
    }

    /// <summary>The results of two designs in one metric.</summary>
    /// <param name="Standing">Better if the first mean is lower; null if a design has no value.</param>
    private sealed record Contrast(Metric Metric, DesignResult? First, DesignResult? Second, Standing? Standing)
    {
        public string Name => NameMetric(Metric);

        public int Replications => Math.Min(First!.Values.Count, Second!.Values.Count);

        public string Period => IsPerEpisode(Metric) ? " per episode" : "";

        public bool IsConfirmed => Standing is Measurements.Standing.Better or Measurements.Standing.Worse;

        public bool HasGap => IsConfirmed && !Metric.IsShare && First!.Mean > 0 && Second!.Mean > 0;

        public bool IsOneSided => Standing is null || (IsConfirmed && (First!.Mean == 0 || Second!.Mean == 0));

        /// <summary>True if the first design is the one that has a one-sided value.</summary>
        public bool IsOfFirst => Second is null || (First is not null && Second.Mean == 0);

        public bool Reverses(Contrast other) =>
            other.Metric == Metric && IsConfirmed && other.IsConfirmed && other.Standing != Standing;

        public string Format(DesignResult? result)
        {
            var unit = ReadableUnit.Choose(Metric.Unit, result!.Mean);
            var mean = EstimateText.FormatMean(EstimateMean(result, Metric, unit));
            return unit.Symbol == "1" ? mean : $"{mean} {unit.Symbol}";
        }

        public string FormatBoth() => $"{Format(First)} against {Format(Second)}{Period}";

        /// <summary>Formats the difference of the means, such as "2.5 MB more".</summary>
        public string FormatGap()
        {
            var gap = Math.Abs(First!.Mean - Second!.Mean);
            var direction = First.Mean > Second.Mean ? "more" : "less";
            return $"{ReadableUnit.Choose(Metric.Unit, gap).Format(gap)} {direction}";
        }
    }
}
