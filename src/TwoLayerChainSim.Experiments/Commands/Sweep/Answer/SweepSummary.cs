using TwoLayerChainSim.Experiments.Measurements;
using TwoLayerChainSim.Experiments.Reports;
using TwoLayerChainSim.Model.Schemes;
using static TwoLayerChainSim.Experiments.Reports.PlainNames;
using static TwoLayerChainSim.Experiments.Reports.Swept;

namespace TwoLayerChainSim.Experiments.Commands.Sweep.Answer;

/// <summary>The verdict of a sweep with two designs and several metrics.</summary>
/// <param name="metrics">The metrics that were measured at some point.</param>
internal sealed class SweepSummary(SweptPoints swept, IReadOnlyList<string> axes, Metric[] metrics, SweepLabels labels)
{
    /// <summary>Compares two designs at the largest value of the only other axis; null for any other sweep.</summary>
    public StudyAnswer? CompareDesigns()
    {
        string[] otherAxes = [.. axes.Where(axis => axis != Scheme)];
        double? GetPosition(RunKey point) => otherAxes is [var axis] ? CsvNumbers.TryParse(GetValue(point, axis)) : 0;
        if (!axes.Contains(Scheme) || otherAxes.Length > 1 || swept.CountValues(Scheme) != 2
            || swept.All.Any(point => GetPosition(point) is null))
        {
            return null;
        }

        // If all runs of a design failed, its missing values must not read as costs that it does not have.
        RunKey[][] pairs =
        [
            .. swept.All.Where(point => metrics.Any(metric => swept.Collect(point, metric) is not null))
                .Where(swept.HasWorked)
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
           let first = swept.Collect(pair[0], metric)
           let second = swept.Collect(pair[1], metric)
           where first is not null || second is not null
           let scale = new RankingScale(IsLessBetter: true, metric.IsShare)
           let standing = first is null || second is null
               ? (Standing?)null
               : new Ranking([first, second], scale, metrics.Length).Compare(first.Id, second.Id)
           select new Contrast(metric, first, second, standing),
    ];

    private string GetLabel(RunKey point) => labels.FormatValue(point, Scheme);

    private static Estimate EstimateMean(DesignResult result, Metric metric, ReadableUnit unit) =>
        unit.Convert(Estimate.OfMean([.. result.Values.Values]).ClipToRange(metric));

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
