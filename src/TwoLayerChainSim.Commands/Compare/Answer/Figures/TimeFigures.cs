using TwoLayerChainSim.Answers.Figures.Drawing;

namespace TwoLayerChainSim.Commands.Compare.Answer.Figures;

/// <summary>
/// Figures that combine a comparison's curves with the delays of single runs: accuracy by simulated time, and the time
/// that a blockchain adds to plain federated learning.
/// </summary>
internal static class TimeFigures
{
    /// <summary>The CSV column of the delay that a blockchain adds.</summary>
    public const string AddedDelayColumn = "added_delay";

    /// <summary>Redraws a figure of accuracy by episode with the mean end time of each episode on the x axis.</summary>
    /// <param name="panels">The number of such figures in the report, one per task.</param>
    /// <returns>The figure; null if no episode took time.</returns>
    public static Figure? BuildAccuracyByTime(Figure byEpisode, MetricTable table, int panels)
    {
        var rows = byEpisode.Rows!;
        var delays = table.GetRows(Metrics.Delay)
            .Where(row => row.Measurement is { Episode: not null, Value: not null })
            .Where(row => FigureRows.GetPanel(xKey: null, row.Run.Swept, row.Measurement.Task) == rows.Panel)
            .ToLookup(row => row.Run.Scheme, row => row.Measurement);
        Curve[] curves =
        [
            .. byEpisode.Curves.Select(curve => MoveToEndTimes(curve, delays[curve.Scheme]))
                .Where(curve => curve.Points.Count > 0),
        ];
        if (curves.Length == 0)
        {
            return null;
        }

        var isLogarithmic = Ticks.AreWide(curves.SelectMany(curve => curve.Points).Select(point => point.X));
        return new Figure
        {
            Id = rows.FileName("accuracy-by-time", panels),
            Title = rows.Title($"{table.Score.Heading} by simulated time", panels),
            Description = $"{table.Score.Heading} after each episode, at the mean time at which the episode ends. "
                + $"Bands are 95 % confidence intervals of the {table.Score.Name}."
                + (isLogarithmic ? " The time axis is logarithmic." : string.Empty),
            X = new FigureAxis("time", "Simulated time", "s", isLogarithmic),
            Y = byEpisode.Y,
            Curves = curves,
            Targets = byEpisode.Targets,

            // Each curve has its own x values, so the curves cannot share the rows of a table.
            HasSummaryTable = false,
        };
    }

    /// <summary>Subtracts the delay of a design without a chain from the others, replication by replication.</summary>
    /// <param name="delay">A figure of episode delay by devices per MEC node.</param>
    /// <param name="plainDesigns">
    /// The ids of the designs without a chain. The baseline is the one with the lowest delay at the end of its curve.
    /// </param>
    /// <param name="panels">The number of such figures in the report, one per task.</param>
    /// <returns>The figure; null unless there are designs both with and without a chain.</returns>
    public static Figure? BuildAddedDelay(
        Figure delay, MetricTable table, IReadOnlySet<string> plainDesigns, int panels)
    {
        var rows = delay.Rows!;
        var baseline = delay.Curves.Where(curve => plainDesigns.Contains(curve.Scheme))
            .MinBy(curve => curve.Points[^1].Y);
        if (baseline is null || delay.Curves.All(curve => plainDesigns.Contains(curve.Scheme)))
        {
            return null;
        }

        var baselineRuns = delay.Positions.ToDictionary(x => x, x => rows.GetValues(table, x, baseline.Scheme));
        var differences = delay.Curves.Where(curve => curve.Scheme != baseline.Scheme).Select(curve => curve with
        {
            Points = [.. curve.Points.Select(point => Subtract(curve, point)).Where(HasMean)],
        });
        Curve[] curves = [.. differences.Where(curve => curve.Points.Count > 0)];
        if (curves.Length == 0)
        {
            return null;
        }

        var linearLimit = ChooseLinearLimit(curves);
        var scale = linearLimit is { } limit
            ? $" The vertical axis is logarithmic beyond ±{FigureText.FormatTick(limit)} s."
            : string.Empty;
        return new Figure
        {
            Id = rows.FileName("added-delay", panels),
            Title = rows.Title("Time that the chain adds", panels),
            Description = $"Episode delay minus that of {baseline.Style.Label}, which has no chain, against the "
                + "devices per site. Bands are 95 % confidence intervals of the paired difference."
                + scale,
            X = delay.X,
            Y = new FigureAxis(AddedDelayColumn, "Added time per episode", "s") { LinearLimit = linearLimit },
            Curves = curves,
            HasSummaryTable = false,
        };

        CurvePoint Subtract(Curve curve, CurvePoint point)
        {
            var runs = rows.GetValues(table, point.X, curve.Scheme);
            return point with { Estimate = PairedComparison.Compute(runs, baselineRuns[point.X]).Difference };
        }

        static bool HasMean(CurvePoint point) => point.Estimate.Mean is not null;
    }

    /// <summary>Returns the <see cref="FigureAxis.LinearLimit"/>; null if a linear axis is enough.</summary>
    /// <remarks>
    /// Such an axis keeps small added times readable beside large ones. A plain logarithmic axis would not do, because
    /// an added time can be negative.
    /// </remarks>
    private static double? ChooseLinearLimit(Curve[] curves)
    {
        const int logarithmicDecades = 2;
        double[] peaks =
            [.. curves.Select(curve => curve.Points.Max(point => Math.Abs(point.Y))).Where(peak => peak > 0)];

        // The limit lies two decades below the largest power of ten that the highest curve reaches.
        return peaks.Length > 0 && Ticks.AreWide(peaks)
            ? Math.Pow(10, Math.Floor(Math.Log10(peaks.Max())) - logarithmicDecades)
            : null;
    }

    /// <summary>Replaces each episode number by the sum of the mean delays up to that episode.</summary>
    private static Curve MoveToEndTimes(Curve curve, IEnumerable<Measurement> delays)
    {
        var accuracies = curve.Points.ToDictionary(point => point.X);
        var points = new List<CurvePoint>();
        var time = 0.0;
        foreach (var episode in delays.GroupBy(delay => delay.Episode!.Value).OrderBy(episode => episode.Key))
        {
            var delay = episode.Average(run => run.Value!.Value);
            time += delay;
            if (delay > 0 && accuracies.TryGetValue(episode.Key, out var point))
            {
                points.Add(point with { X = time });
            }
        }

        return curve with { Points = points };
    }
}
