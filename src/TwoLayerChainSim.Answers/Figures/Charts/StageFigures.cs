using TwoLayerChainSim.Model;
using TwoLayerChainSim.Model.Schemes.BlockFl;
using TwoLayerChainSim.Model.Schemes.Vanilla;
using TwoLayerChainSim.Studies.Results;
using TwoLayerChainSim.Studies.Statistics;

namespace TwoLayerChainSim.Answers.Figures.Charts;

/// <summary>
/// Stacked bar charts that split each scheme's episode delay into stages, such as training and upload.
/// </summary>
internal static class StageFigures
{
    /// <summary>Minimum share of some scheme's delay for a stage to be shown.</summary>
    private const double MinimumShare = 0.001;

    /// <summary>The stages in the order of their colours, which are the same in every figure.</summary>
    public static readonly ImmutableArray<DelayStage> AllStages =
        [.. DelayStage.All.OrderBy(stage => stage == DelayStage.ToVoters)];

    /// <summary>The cases in which a scheme does other work in a stage than the stage's usual label says.</summary>
    private static readonly SpecialStage[] SpecialStages =
    [
        // The devices are the validators, so each downloads all updates by radio before they agree on a block.
        new(BlockFlBft.Entry.Name, "delay_cross_chain", "download_all", "Download of all updates", "#EE8866"),

        // A single server needs no consensus.
        new(VanillaFl.Ideal.Name, "delay_gmuc", "aggregation", "Aggregation", "#FFAABB"),
        new(VanillaFl.Plain.Name, "delay_gmuc", "aggregation", "Aggregation", "#FFAABB"),
    ];

    /// <summary>The colours of the stages, which differ from those of the schemes (Paul Tol's muted palette).</summary>
    public static ImmutableArray<string> Colors { get; } =
    [
        "#BBBBBB", "#88CCEE", "#44AA99", "#DDCC77", "#882255", "#332288", "#999933", "#CC6677", "#AA4499", "#117733",
        "#6699CC",
    ];

    /// <summary>Builds a chart for the last x value of each delay figure, with one bar per design.</summary>
    /// <param name="delays">Figures of delay against a swept key.</param>
    /// <param name="schemeOfDesign">The scheme of each design. A design that is not listed is itself a scheme.</param>
    public static IEnumerable<Figure> Build(
        IReadOnlyList<Figure> delays, IReadOnlyList<SummaryRow> summary,
        IReadOnlyDictionary<string, string> schemeOfDesign, Legend legend)
    {
        foreach (var delay in delays)
        {
            var (rows, x) = (delay.Rows!, delay.Positions[^1]);
            var points = AllStages
                .SelectMany(stage => FigureRows.GroupIntoPanels(summary, stage.Metric, rows.XKey))
                .Where(panel => panel.Rows.Panel == rows.Panel)
                .SelectMany(panel => panel.Curves, (panel, curve) => (Key: (curve.Scheme, panel.Rows.Metric), curve))
                .ToDictionary(one => one.Key, one => one.curve.At(x));
            var bars =
                from design in delay.Curves
                where design.At(x) is { Y: > 0 }
                select new Bar(
                    design.Scheme, schemeOfDesign.GetValueOrDefault(design.Scheme, design.Scheme),
                    design.At(x)!.Value.Y, stage => points.GetValueOrDefault((design.Scheme, stage)));
            if (Draw($"{delay.Id}-stages", delay.Words!.DescribePlace(x), [.. bars], legend) is { } chart)
            {
                yield return chart;
            }
        }
    }

    public static string NameLongest(PointResult point, string design)
    {
        var stage = AllStages.MaxBy(one => one.Measure(metric => point.FindMean(design, metric)))!;
        return FindSpecialStage(point.GetSettings(design).Scheme, stage.Metric.Name)?.Label ?? stage.Label;
    }

    /// <summary>Builds the chart for the designs of one deployment; null if no stage takes time.</summary>
    public static Figure? Build(PointResult point, Legend legend)
    {
        CurvePoint? Measure(string design, Metric stage) => point.Find(design, stage) is { } result
            ? new CurvePoint(X: 0, Estimate.OfMean([.. result.Values.Values]), Censored: 0) { Status = result.Status }
            : null;
        var bars =
            from run in point.Designs
            let design = run.Key.Scheme
            let total = point.FindMean(design, Metrics.Delay)!.Value
            where total > 0
            select new Bar(design, run.Scenario.Settings.Scheme, total, stage => Measure(design, stage));
        return Draw("stages", $"with {point.DescribeSize()}", [.. bars], legend);
    }

    /// <summary>Draws the copying to the voters above the rest of the upload.</summary>
    /// <param name="chart">A chart with a curve for each visible metric of <see cref="AllStages"/>.</param>
    public static Figure SplitUpload(Figure chart)
    {
        Curve? Find(DelayStage stage) => chart.Curves.FirstOrDefault(curve => curve.Style.Label == stage.Label);
        if (Find(DelayStage.ToVoters) is not { } copying || Find(DelayStage.Upload) is not { } upload)
        {
            return chart;
        }

        var rest = upload.Points.Zip(copying.Points, (whole, part) =>
            part.Y == 0 ? whole : CreateExactPoint(whole.X, whole.Y - part.Y) with { Status = whole.Status });
        Curve[] parts = [upload with { Scheme = $"{upload.Scheme}_rest", Points = [.. rest] }, copying];
        var curves = chart.Curves.Except([copying]).SelectMany(curve => curve == upload ? parts : [curve]);
        return chart with { Curves = [.. curves] };
    }

    private static Figure? Draw(string id, string place, Bar[] bars, Legend legend)
    {
        double[] totals = [.. bars.Select(bar => bar.TotalSeconds)];
        string[] schemes = [.. bars.Select(bar => bar.Scheme)];
        var stages = BuildStages(bars).SelectMany(stage => SplitByLabel(stage, schemes));
        var chart = new Figure
        {
            Id = id,
            Title = $"Stages of the delay {place}",
            Description = "Mean time of each stage of an episode, one bar per design. "
                + "Each stage is counted from the end of the previous one.",
            WidthMillimetres = Figure.TwoColumns, // The width of two text columns of a printed paper.
            Form = FigureForm.Stacks,
            X = legend.CreateAxis("scheme", [.. bars.Select(bar => bar.Design)]),
            Y = new FigureAxis("time", "Time", Unit: "s") { Lowest = 0 },
            Curves = [.. stages.Where(stage => IsVisible(stage, totals))],
        };
        return chart.Curves.Count > 0 ? SplitUpload(chart) : null;
    }

    /// <summary>
    /// Builds one curve per stage. Its points are the stage's seconds in the designs, at x = 1, 2 and so on.
    /// </summary>
    private static IEnumerable<Curve> BuildStages(Bar[] bars)
    {
        foreach (var (index, (metric, label)) in AllStages.Index())
        {
            var points = bars.Select((bar, i) => bar.FindSeconds(metric) is { Y: > 0 } seconds
                ? seconds with { X = i + 1 }
                : CreateExactPoint(i + 1, y: 0));
            var style = new PlotStyle(label, Colors[index % Colors.Length], Dash: "", Marker.Square, IsOpen: false);
            yield return new Curve(metric.Name, [.. points]) { Style = style };
        }
    }

    /// <summary>Splits a stage into one curve for each label that it has in the given schemes.</summary>
    /// <param name="schemes">The scheme of each point.</param>
    private static IEnumerable<Curve> SplitByLabel(Curve stage, string[] schemes)
    {
        // BuildStages stored the name of the stage's metric in Curve.Scheme, which is the id of a series.
        var metric = stage.Scheme;
        var parts = stage.Points
            .Zip(schemes, (point, scheme) => (Point: point, Special: FindSpecialStage(scheme, metric)))
            .GroupBy(pair => pair.Special?.Name);

        // The part with the usual label has the key null and comes first.
        foreach (var part in parts.OrderBy(part => part.Key is not null))
        {
            // A stacked series needs a value in every bar.
            var kept = part.Select(pair => pair.Point).ToHashSet();
            var points = stage.Points.Select(point => kept.Contains(point) ? point : CreateExactPoint(point.X, y: 0));
            var curve = stage with { Points = [.. points] };
            if (part.First().Special is { } special)
            {
                curve = curve with
                {
                    Scheme = special.Name,
                    Style = stage.Style with { Label = special.Label, Color = special.Color },
                };
            }

            yield return curve;
        }
    }

    private static SpecialStage? FindSpecialStage(string scheme, string metric) =>
        Array.Find(SpecialStages, special => special.Scheme == scheme && special.Metric == metric);

    /// <param name="totals">The whole delay of each design.</param>
    private static bool IsVisible(Curve stage, double[] totals) =>
        stage.Points.Zip(totals, (point, total) => point.Y / total).Any(share => share >= MinimumShare);

    private static CurvePoint CreateExactPoint(double x, double y) =>
        new(x, new Estimate(Count: 1, Mean: y, StandardDeviation: null, Low: null, High: null), Censored: 0);

    /// <summary>The delay of one design, and the lookup of its stages.</summary>
    private sealed record Bar(string Design, string Scheme, double TotalSeconds, Func<Metric, CurvePoint?> FindSeconds);

    /// <summary>The name in files, the label and the colour that a stage's metric has in one scheme.</summary>
    private sealed record SpecialStage(string Scheme, string Metric, string Name, string Label, string Color);
}
