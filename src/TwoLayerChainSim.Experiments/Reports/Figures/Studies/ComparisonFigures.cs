using TwoLayerChainSim.Experiments.Measurements;
using TwoLayerChainSim.Experiments.Studies;
using TwoLayerChainSim.Model.Schemes;

namespace TwoLayerChainSim.Experiments.Reports.Figures;

/// <summary>One value of the setting <c>delays</c>, with the words that figures use for it.</summary>
/// <param name="Value">The value of the setting.</param>
/// <param name="IdSuffix">The suffix of the figure's file name.</param>
/// <param name="Name">The phrase for titles and sentences.</param>
/// <param name="Explanation">A sentence for the caption that says which delays count.</param>
internal sealed record DelayModel(string Value, string IdSuffix, string Name, string Explanation);

/// <summary>The accuracy and delay figures of the command <c>compare</c> (Feng et al. 2022, Fig. 5a and 5b).</summary>
internal static class ComparisonFigures
{
    public const string DevicesPerMec = "network.devices-per-mec";

    /// <summary>The file name of the figure of the city.</summary>
    public const string CityId = "city";

    /// <summary>The delay models in the order of their figures.</summary>
    public static ImmutableArray<DelayModel> DelayModels { get; } =
    [
        new(Value: "stated", IdSuffix: "", Name: "as Feng et al. count time",
            "Only what they state takes time: propagation, storing a block, and sending in a band without limit."),
        new(Value: "all", IdSuffix: "-edge", Name: "with all delays", "Radio, links and processors take time."),
    ];

    /// <summary>Builds the accuracy and the delay figures.</summary>
    public static IReadOnlyList<Figure> From(IReadOnlyList<SummaryRow> summary) =>
        [.. BuildAccuracy(summary), .. BuildDelays(summary)];

    /// <summary>Builds the figures of accuracy by episode; none if no run trained a model.</summary>
    public static IReadOnlyList<Figure> BuildAccuracy(IReadOnlyList<SummaryRow> summary) => BuildPerPanel(
        FigureRows.GroupIntoPanels(summary, Metrics.Accuracy, xKey: null), // Null puts the episode on the x axis.
        id: "fig5a",
        title: "Accuracy by episode",
        description: "Share of the test set that the global model classifies correctly, against the episode, "
            + "one curve per scheme. Bands are 95 % confidence intervals of the mean over replications.",
        x: new FigureAxis("episode", "Episode", Unit: "1"),
        y: FigureAxis.Of(Metrics.Accuracy, "Test accuracy (fraction)"),
        new FigureWords(
            At: "after episode {0}", More: "more accurate", Less: "less accurate", Best: "most accurate",
            IsLessBetter: false));

    /// <summary>Builds the figures of episode delay by devices per MEC node; none if that key is not swept.</summary>
    /// <param name="edge">
    /// The name of the measured environment that the study compares with the paper's conditions; null if there is none.
    /// It changes only the wording of the figures.
    /// </param>
    public static IReadOnlyList<Figure> BuildDelays(IReadOnlyList<SummaryRow> summary, string? edge = null)
    {
        var panels = FigureRows.GroupIntoPanels(summary, Metrics.Delay, DevicesPerMec);
        var figures = new List<Figure>();
        foreach (var model in edge is null ? DelayModels : NameByEnvironment(edge))
        {
            var setting = $"delays = {model.Value}";
            var matching = panels.Where(panel => panel.Rows.Panel.Contains(setting, StringComparison.Ordinal));
            figures.AddRange(BuildDelay([.. matching], model));
        }

        // No panel names a delay model if the setting "delays" is not swept.
        return figures.Count > 0 ? figures : [.. BuildDelay(panels, model: null)];
    }

    /// <summary>Builds the figure of episode delay by the devices of a city; none if the study has no city.</summary>
    public static IEnumerable<Figure> BuildCity(IReadOnlyList<SummaryRow> summary, int devicesPerSite) => BuildPerPanel(
        FigureRows.GroupIntoPanels(summary, Metrics.Delay, CityStudy.DevicesColumn),
        id: CityId,
        title: "Delay by the size of the city",
        description: "Simulated time of an episode against the number of devices in a city that grows by sites, one "
            + "curve per design. Bands are 95 % confidence intervals of the mean over replications.",
        x: new FigureAxis(CityStudy.DevicesColumn, $"Devices in the city, {devicesPerSite} at each site", Unit: "1"),
        y: FigureAxis.Of(Metrics.Delay, "Delay of an episode"),
        new FigureWords(
            At: "with {0} devices in the city", More: "slower", Less: "faster", Best: "fastest", IsLessBetter: true))
        .Select(UseLogarithmicAxisIfWide);

    /// <summary>
    /// Returns the delay models as they are worded in a study of two environments. There, the runs under the paper's
    /// conditions have <c>delays = stated</c>, and those in the measured environment have <c>delays = all</c>.
    /// </summary>
    private static ImmutableArray<DelayModel> NameByEnvironment(string environment) =>
    [
        DelayModels[0] with
        {
            Name = "under the paper's conditions",

            Explanation = "Only the delays that Feng et al. state count, nobody attacks, "
                + "and FLchain sends the decided model again.",
        },
        DelayModels[1] with { Name = $"in {environment}" },
    ];

    /// <summary>Builds one delay figure for each of the panels.</summary>
    /// <param name="model">The delay model of the panels; null if the setting <c>delays</c> is not swept.</param>
    private static IEnumerable<Figure> BuildDelay(
        IReadOnlyList<(FigureRows Rows, IReadOnlyList<Curve> Curves)> panels, DelayModel? model)
    {
        var position =
            model is null ? "with {0} devices per MEC node" : $"with {{0}} devices per MEC node {model.Name}";
        var figures = BuildPerPanel(
            panels,
            id: $"fig5b{model?.IdSuffix}",
            title: model is null ? "Delay by number of devices" : $"Delay by number of devices, {model.Name}",
            description: "Simulated time of an episode against the number of devices per MEC node, one curve per "
                + "scheme. Bands are 95 % confidence intervals of the mean over replications."
                + (model is null ? "" : $" {model.Explanation}"),
            x: new FigureAxis("devices_per_mec", "Devices per MEC node", Unit: "1"),
            y: FigureAxis.Of(Metrics.Delay, "Delay of an episode"),
            new FigureWords(At: position, More: "slower", Less: "faster", Best: "fastest", IsLessBetter: true));
        return figures.Select(UseLogarithmicAxisIfWide);
    }

    /// <summary>Switches to a logarithmic y axis if the means span too wide a range for a linear one.</summary>
    private static Figure UseLogarithmicAxisIfWide(Figure figure)
    {
        var means = figure.Curves.SelectMany(curve => curve.Points).Select(point => point.Y);
        return !Ticks.AreWide(means) ? figure : figure with
        {
            Description = figure.Description + " The vertical axis is logarithmic.",
            Y = figure.Y with { IsLogarithmic = true },
        };
    }

    private static IReadOnlyList<Figure> BuildPerPanel(
        IReadOnlyList<(FigureRows Rows, IReadOnlyList<Curve> Curves)> panels,
        string id,
        string title,
        string description,
        FigureAxis x,
        FigureAxis y,
        FigureWords words) =>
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
