using TwoLayerChainSim.Experiments.Measurements;
using TwoLayerChainSim.Experiments.Studies;
using TwoLayerChainSim.Experiments.Studies.Planning;
using TwoLayerChainSim.Model.Schemes;

namespace TwoLayerChainSim.Experiments.Reports.Figures;

/// <summary>The figures of the verb plan: how fast candidates are, what is busy in them, and how safe they are.</summary>
internal static class PlanFigures
{
    /// <summary>From the knee on, nothing is faster by more than this factor.</summary>
    private const double MostGain = 1.1;

    /// <param name="table">The numbers of all runs.</param>
    /// <param name="axes">What varies; that with the most values is drawn as x.</param>
    /// <param name="targets">Their quantities are drawn first. The 95th percentile of the delay is always drawn.</param>
    public static ImmutableArray<Figure> Of(
        MetricTable table, ImmutableArray<Axis> axes, ImmutableArray<PlanTarget> targets, ImmutableArray<PlanCandidate> candidates)
    {
        string[] keys = [.. axes.OrderByDescending(axis => axis.Values.Length).Select(axis => axis.Key)];
        Metric[] asked = [.. targets.Select(target => target.Shown).OfType<Metric>().Distinct()];
        var delays = asked.Append(LoadMetrics.DelayOfMost).DistinctBy(metric => metric.Name);
        var speed = Swept(table.Rows, [.. delays, LoadMetrics.Throughput]);
        if (speed.Length < 2)
        {
            return Swept(table.Rows, [Metrics.Delay, LoadMetrics.Throughput]);
        }

        // What was left out has no runs, but is as safe as it is.
        var unsafeOnes =
            from one in candidates
            where one.Verdict == PlanVerdict.LeftOut
            from captured in one.Captures.Zip(LoadMetrics.Captures)
            select new MetricRow(one.Key, new(captured.Second, captured.First));
        ImmutableArray<Figure> beside =
        [
            .. Together(
                "busy", "How busy the busiest station of each kind is", "Busy share",
                Swept(table.Rows, LoadMetrics.Busy), kind => Enum.GetName((StationKind)kind)!),
            .. Together(
                "capture", "Probability that Byzantine MEC nodes capture a chain", "Probability",
                Swept(table.Rows.Concat(unsafeOnes), LoadMetrics.Captures), number => $"{number + 1} Byzantine"),
        ];
        return Knee(speed[0]) is not { } knee ? [.. speed, .. beside] :
        [
            .. speed.Concat(beside).Select(figure => figure with
            {
                Mark = knee,
                Description = figure.Description + " From the knee on, no more than a tenth of the delay is gained.",
            }),
        ];

        ImmutableArray<Figure> Swept(IEnumerable<MetricRow> rows, IEnumerable<Metric> metrics) =>
        [
            .. new SweepReport(new(table.SweptKeys, rows), keys, table.Rows.Select(row => row.Run)).Of(metrics).Figures.Select(InWords),
        ];
    }

    /// <summary>Labels a figure in the words of the question. File names and CSV columns keep the names of keys and metrics.</summary>
    private static Figure InWords(Figure figure)
    {
        var x = PlanWords.Axis(figure.X.Column);
        var (y, meaning) = LoadMetrics.DelayNamed(figure.Y.Column) is { } delay
            ? (figure.Y.Title.Replace("Load delay", "Delay", StringComparison.Ordinal), $"{delay.Meaning} ")
            : (figure.Y.Title, "");
        return figure.Form == FigureForm.Cells ? figure : figure with
        {
            Title = $"{y} by {x.ToLowerInvariant()}",
            Description = $"{meaning}Points are means over runs; bands and whiskers are their 95 % confidence intervals.",
            X = figure.X with { Title = x },
            Y = figure.Y with { Title = y },
        };
    }

    /// <summary>Figures of one curve each as one figure; where they have more, the one that reaches highest.</summary>
    private static IEnumerable<Figure> Together(
        string id, string title, string share, ImmutableArray<Figure> figures, Func<int, string> nameOf)
    {
        var highest = figures.MaxBy(figure => figure.Curves.Max(curve => curve.Points.Max(point => point.Y)));
        if (highest is null)
        {
            yield break;
        }

        var y = new FigureAxis(id, share, "1") { Lowest = 0, Highest = 1 };
        yield return figures.Any(figure => figure.Curves.Count > 1)
            ? highest with { Y = y, Title = $"{title}: {nameOf(figures.IndexOf(highest)).ToLowerInvariant()}" }
            : highest with
            {
                Id = $"{id}-{highest.Id[highest.Id.IndexOf("by-", StringComparison.Ordinal)..]}",
                Title = title,
                Description = $"{title}, by {highest.X.Title.ToLowerInvariant()}.",
                Y = y,
                Curves =
                [
                    .. figures.Select((figure, i) => CurveChart.Curve(
                        nameOf(i), i, (CurveLine)(i % 3), figure.Curves[0].Points.Select(point => (point.X, point.Estimate)))),
                ],
            };
    }

    /// <summary>Where more stops helping; null where it does not, for several curves, or where the positions have no order.</summary>
    private static FigureMark? Knee(Figure delay) =>
        delay.X.Names.IsEmpty && delay.Curves is [{ Points: var points }]
        && points.First(point => point.Y <= MostGain * points.Min(other => other.Y)) is var knee && knee != points[^1]
            ? new(knee.X, "knee")
            : null;
}
