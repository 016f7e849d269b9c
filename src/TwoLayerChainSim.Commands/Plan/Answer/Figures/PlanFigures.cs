using TwoLayerChainSim.Answers.Findings;
using TwoLayerChainSim.Answers.Formatting;
using TwoLayerChainSim.Commands.Plan.Questions;
using TwoLayerChainSim.Commands.Plan.Search;
using TwoLayerChainSim.Commands.Sweep.Answer;

namespace TwoLayerChainSim.Commands.Plan.Answer.Figures;

/// <summary>
/// The figures of the command <c>plan</c>: delay and throughput of the candidate deployments, utilisation of their
/// stations, and the probability that Byzantine nodes capture a chain.
/// </summary>
internal static class PlanFigures
{
    private const string CaptureTitle = "Probability that compromised sites capture a chain";

    private static readonly Metric AskedRisk = new("capture_risk", "1", "The risk for the plan's compromised sites.");

    /// <summary>Builds the figures, the most important first.</summary>
    /// <param name="table">The metrics of all runs.</param>
    /// <remarks>The key with the most values is the x axis. The metrics of the targets are drawn first.</remarks>
    public static ImmutableArray<Figure> Build(
        MetricTable table, PlanStudy study, ImmutableArray<PlanCandidate> candidates)
    {
        var (axes, targets) = (study.Axes, study.Targets);
        string[] keys = [.. axes.OrderByDescending(axis => axis.Values.Length).Select(axis => axis.Key)];

        Metric[] targetMetrics = [.. targets.Select(target => target.Shown).OfType<Metric>().Distinct()];
        var delays = targetMetrics.Append(LoadMetrics.DelayOfMost).DistinctBy(metric => metric.Name);
        var speedFigures = DrawSweep(table.Rows, [.. delays, LoadMetrics.Throughput]);

        // Percentiles are measured only when tasks share the MEC nodes. Fewer than two figures means that there is no
        // percentile figure beside that of the throughput, so draw the mean delay instead.
        if (speedFigures.Length < 2)
        {
            return [.. DrawSweep(table.Rows, [Metrics.Delay, LoadMetrics.Throughput]).Select(UseBarsForOnePoint)];
        }

        // The planner leaves out some candidates without a run, but a formula still gives their capture probabilities.
        var leftOutCaptures =
            from candidate in candidates
            where candidate is { Verdict: PlanVerdict.LeftOut, Samples.Count: 0 }
            from capture in candidate.Captures.Zip(
                LoadMetrics.Captures, (value, metric) => new Measurement(metric, value))
            select new MetricRow(candidate.Key, capture);
        ImmutableArray<Figure> supporting =
        [
            .. Merge(
                id: "busy", title: "How busy the busiest station of each kind is", yTitle: "Busy share",
                DrawSweep(table.Rows, LoadMetrics.Busy),
                nameCurve: index => new($"{(StationKind)index}", Label: $"{(StationKind)index}")),
            .. Merge(
                id: "capture", CaptureTitle, yTitle: "Probability",
                DrawSweep(table.Rows.Concat(leftOutCaptures), LoadMetrics.Captures),
                nameCurve: index => new($"{index + 1}-byzantine", $"{index + 1} Byzantine")).Select(DrawAskedRisk),
        ];
        if (FindKnee(speedFigures[0]) is not { } knee)
        {
            return [.. speedFigures.Concat(supporting).Select(UseBarsForOnePoint)];
        }

        return
        [
            .. speedFigures.Concat(supporting).Select(figure => figure with
            {
                Mark = knee,
                Description = figure.Description + " From the knee on, no more than a tenth of the delay is gained.",
            }),
        ];

        Figure DrawAskedRisk(Figure fewNodes)
        {
            PlanCandidate[] known = [.. candidates.Where(one => study.HasAttackers && one.Safety is not null)];
            var rows = known.Select(one => new MetricRow(one.Key, new(AskedRisk, one.Safety!.Risk.Probability)));
            if (known.Length == 0)
            {
                return fewNodes;
            }

            ChainSafety[] safeties = [.. known.Select(one => one.Safety!)];
            var name = Phrases.Count(safeties.Select(safety => safety.Compromised), "compromised-site");
            var words = new CurveWords(name, PlanWords.CountFaultySites(safeties));
            var yTitle = safeties.Any(safety => safety.Risk.IsUpperBound) ? "Probability, at most" : "Probability";
            var asked = Merge("risk", CaptureTitle, yTitle, DrawSweep(rows, [AskedRisk]), _ => words).First();
            return asked with { Id = fewNodes.Id };
        }

        ImmutableArray<Figure> DrawSweep(IEnumerable<MetricRow> rows, IEnumerable<Metric> metrics)
        {
            var labels = new SweepLabels(runs: [], Legend.OfLastVariant(study.Scenario));
            var sweep = new SweepFigures(
                new MetricTable(table.SweptKeys, rows), keys, table.Rows.Select(row => row.Run), labels);

            // Targets and the knee are in the units of the result files.
            var figures = metrics.Distinct().SelectMany(sweep.Draw).Select(figure => figure.InStoredUnits ?? figure);
            return [.. figures.Select(Relabel).Select(figure => AddTargets(figure, targets))];
        }
    }

    /// <summary>Turns curves at a single count, such as one shard, into bars, which also show the intervals.</summary>
    private static Figure UseBarsForOnePoint(Figure figure) =>
        figure is { Form: FigureForm.Lines, X.Unit: "1", Positions: [var x] } && double.IsInteger(x)
            && figure.Curves.Any(curve => curve.Points[0].Y > 0) // Bars of height 0 would leave the plot empty.
            ? CurveChart.WithBars(figure with { Y = figure.Y with { IsLogarithmic = false } })
            : figure;

    /// <summary>Marks the limits of the targets that concern the figure's metric with horizontal lines.</summary>
    private static Figure AddTargets(Figure figure, ImmutableArray<PlanTarget> targets) =>
        figure with { Targets = [.. targets.Select(target => FindLimit(target, figure.Y.Column)).OfType<double>()] };

    /// <summary>Returns a target's limit on a metric; null if the target does not limit that metric.</summary>
    private static double? FindLimit(PlanTarget target, string metric)
    {
        if (target.Shown?.Name == metric || (target.IsMean && metric == Metrics.Delay.Name))
        {
            return target.LimitSeconds;
        }

        // A throughput target does not depend on the number of tasks, so 1 serves for all candidates.
        var isThroughputTarget = target.Reason == PlanReason.TooLittleThroughput;
        return isThroughputTarget && metric == LoadMetrics.Throughput.Name ? target.EpisodesPerSecond(1) : null;
    }

    /// <summary>
    /// Replaces a figure's technical titles by plain ones, such as "Delay by number of shards". Heat maps stay as
    /// they are. File names and CSV columns keep the names of keys and metrics.
    /// </summary>
    private static Figure Relabel(Figure figure)
    {
        var x = PlanWords.Axis(figure.X.Column);

        var (y, meaning) = LoadMetrics.DelayNamed(figure.Y.Column) is { } delay
            ? (figure.Y.Title.Replace("Load delay", "Delay", StringComparison.Ordinal), $"{delay.Meaning} ")
            : (figure.Y.Title, "");

        return figure.Form == FigureForm.Cells ? figure : figure with
        {
            Title = $"{y} by {x}",
            Description =
                $"{meaning}Points are means over runs; bands and whiskers are their 95 % confidence intervals.",
            X = figure.X with { Title = Phrases.Capitalise(x) },
            Y = figure.Y with { Title = y },
        };
    }

    /// <summary>
    /// Merges figures of one curve each into one figure. If any has several curves, returns only the figure with the
    /// largest value.
    /// </summary>
    /// <param name="nameCurve">Returns the words for the figure with the given index.</param>
    private static IEnumerable<Figure> Merge(
        string id, string title, string yTitle, ImmutableArray<Figure> figures, Func<int, CurveWords> nameCurve)
    {
        var highest = figures.MaxBy(figure => figure.Curves.Max(curve => curve.Points.Max(point => point.Y)));
        if (highest is null)
        {
            yield break;
        }

        var y = new FigureAxis(id, yTitle, Unit: "1") { Lowest = 0, Highest = 1 };
        var highestLabel = nameCurve(figures.IndexOf(highest)).Label;
        yield return figures.Any(figure => figure.Curves.Count > 1)
            ? highest with { Y = y, Title = $"{title}: {highestLabel.ToLowerInvariant()}" }
            : highest with
            {
                // Keep the end of the id, from "by-" on, which names the x axis.
                Id = $"{id}-{highest.Id[highest.Id.IndexOf("by-", StringComparison.Ordinal)..]}",
                Title = title,
                Description = $"{title}, by {highest.X.Title.ToLowerInvariant()}.",
                Y = y,
                Curves = [.. figures.Select(CreateCurve)],
            };

        Curve CreateCurve(Figure figure, int index)
        {
            var words = nameCurve(index);
            var points = figure.Curves[0].Points.Select(point => (point.X, point.Estimate));
            var curve = CurveChart.Curve(words.Name, color: index, (CurveLine)(index % 3), points);
            return curve.WithLabel(words.Label);
        }
    }

    /// <summary>Finds the knee; null for a categorical axis, several curves, or a knee at the last point.</summary>
    private static FigureMark? FindKnee(Figure delay)
    {
        if (!delay.X.Names.IsEmpty || delay.Curves is not [{ Points: var points }])
        {
            return null;
        }

        var minimum = points.Min(point => point.Y);
        var knee = points.First(point => point.Y <= SurveyDecision.SimilarDelayRatio * minimum);
        return knee == points[^1] ? null : new FigureMark(knee.X, "knee");
    }

    /// <summary>A curve's name in files, and its label.</summary>
    private sealed record CurveWords(string Name, string Label);
}
