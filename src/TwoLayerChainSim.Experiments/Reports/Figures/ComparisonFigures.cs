using TwoLayerChainSim.Experiments.Measurements;
using TwoLayerChainSim.Model.Schemes;

namespace TwoLayerChainSim.Experiments.Reports.Figures;

/// <summary>What a word of the key <c>delays</c> means in the figure of delay.</summary>
/// <param name="Ending">The end of the figure's name.</param>
/// <param name="Name">What titles and sentences call it.</param>
/// <param name="Explanation">What takes time, in a sentence.</param>
internal sealed record DelayReading(string Word, string Ending, string Name, string Explanation);

/// <summary>The figures of the verb compare (Feng et al. 2022, Fig. 5), as far as summary.csv has their rows.</summary>
internal static class ComparisonFigures
{
    public const string DevicesPerMec = "network.devices-per-mec";

    /// <summary>The readings in the order of their figures.</summary>
    public static ImmutableArray<DelayReading> DelayReadings { get; } =
    [
        new("stated", "", "as Feng et al. count time",
            "Only what they state takes time: propagation, storing a block, and sending in a band without limit."),
        new("all", "-edge", "with all delays", "Radio, links and processors take time."),
    ];

    /// <summary>Both, for each task and each point of the other swept keys.</summary>
    public static IReadOnlyList<Figure> From(IReadOnlyList<SummaryRow> summary) => [.. Accuracy(summary), .. Delay(summary)];

    /// <summary>Accuracy of the global model against the episode; none when nothing was learned.</summary>
    public static IReadOnlyList<Figure> Accuracy(IReadOnlyList<SummaryRow> summary) => Of(
        FigureRows.Panels(summary, Metrics.Accuracy, xKey: null), "fig5a", "Accuracy by episode",
        "Share of the test set that the global model classifies correctly, against the episode, one curve per scheme. Bands are 95 % "
            + "confidence intervals of the mean over replications.",
        new("episode", "Episode", "1"),
        FigureAxis.Of(Metrics.Accuracy, "Test accuracy (fraction)"),
        new("after episode {0}", "more accurate", "less accurate", "most accurate", IsLessBetter: false));

    /// <summary>Delay of an episode against the number of devices per MEC node; none when that is not swept.</summary>
    public static IReadOnlyList<Figure> Delay(IReadOnlyList<SummaryRow> summary, string? edge = null)
    {
        var panels = FigureRows.Panels(summary, Metrics.Delay, DevicesPerMec);
        var readings =
            from reading in edge is null ? DelayReadings : Beside(edge)
            let read = panels.Where(panel => panel.Rows.Panel.Contains($"delays = {reading.Word}", StringComparison.Ordinal)).ToArray()
            where read.Length > 0
            from figure in Delay(read, reading)
            select figure;
        return readings.ToArray() is { Length: > 0 } figures ? figures : [.. Delay(panels, null)];
    }

    /// <summary>The paper's conditions beside a measured environment.</summary>
    private static ImmutableArray<DelayReading> Beside(string edge) =>
    [
        DelayReadings[0] with
        {
            Name = "under the paper's conditions",
            Explanation = "Only the delays that Feng et al. state count, nobody attacks, and FLchain sends the decided model again.",
        },
        DelayReadings[1] with { Name = $"in {edge}" },
    ];

    private static IEnumerable<Figure> Delay(
        IReadOnlyList<(FigureRows Rows, IReadOnlyList<Curve> Curves)> panels, DelayReading? reading) => Of(
            panels, $"fig5b{reading?.Ending}", $"Delay by number of devices{(reading is null ? "" : $", {reading.Name}")}",
            "Simulated time of an episode against the number of devices per MEC node, one curve per scheme. Bands are 95 % confidence "
                + $"intervals of the mean over replications.{(reading is null ? "" : $" {reading.Explanation}")}",
            new("devices_per_mec", "Devices per MEC node", "1"),
            FigureAxis.Of(Metrics.Delay, "Delay of an episode"),
            new(
                $"with {{0}} devices per MEC node{(reading is null ? "" : $" {reading.Name}")}",
                "slower", "faster", "fastest", IsLessBetter: true))
            .Select(figure => Ticks.AreWide(figure.Curves.SelectMany(curve => curve.Points).Select(point => point.Y))
                ? figure with
                {
                    Description = figure.Description + " The vertical axis is logarithmic.",
                    Y = figure.Y with { IsLogarithmic = true },
                }
                : figure);

    private static IReadOnlyList<Figure> Of(
        IReadOnlyList<(FigureRows Rows, IReadOnlyList<Curve> Curves)> panels, string id, string title, string description,
        FigureAxis x, FigureAxis y, FigureWords words) =>
    [
        .. panels.Select(panel => new Figure
        {
            Id = panel.Rows.FileName(id, panels.Count),
            Title = panel.Rows.Title(title, panels.Count),
            Description = description,
            Rows = panel.Rows,
            X = x,
            Y = y,
            Words = words,
            Curves = panel.Curves,
        }),
    ];
}
