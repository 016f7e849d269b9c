using TwoLayerChainSim.Commands.Compare.Studies;

namespace TwoLayerChainSim.Commands.Compare.Answer.Figures;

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

    public const string Bands = "Bands are 95 % confidence intervals of the mean over replications.";

    /// <summary>The delay models in the order of their figures.</summary>
    public static ImmutableArray<DelayModel> DelayModels { get; } =
    [
        new(Value: "stated", IdSuffix: "", Name: "as Feng et al. count time",
            "Only what they state takes time: propagation, storing a block, and sending in a band without limit."),
        new(Value: "all", IdSuffix: "-edge", Name: "with all delays", "Radio, links and processors take time."),
    ];

    public static CurveLabels Accuracy { get; } = new(
        Metrics.Accuracy, XKey: null, new FigureAxis("episode", "Episode", Unit: "1"),
        FigureAxis.OfScore(LearningScore.Plain),
        new FigureWords("after episode {0}", "more accurate", "less accurate", "most accurate", IsLessBetter: false))
    {
        Id = "fig5a",
        Title = "Accuracy by episode",
        Description = "Share of the test set that the global model classifies correctly, against the episode, "
            + $"one curve per design. {Bands}",
    };

    private static CurveLabels BalancedAccuracy { get; } = Accuracy with
    {
        Metric = Metrics.BalancedAccuracy,
        Y = FigureAxis.OfScore(LearningScore.Balanced),
        Title = "Balanced accuracy by episode",
        Description = $"Mean recall of the classes on the test set, against the episode, one curve per design. {Bands}",
    };

    public static CurveLabels Delay { get; } = new(
        Metrics.Delay, DevicesPerMec, new FigureAxis("devices_per_mec", "Devices per site", Unit: "1"),
        FigureAxis.Of(Metrics.Delay, "Delay of an episode"),
        new FigureWords("with {0} devices per site", "slower", "faster", "fastest", IsLessBetter: true))
    {
        Id = "fig5b",
        Title = "Delay by number of devices",
        Description = DescribeDelay("devices per site"),
    };

    public static CurveLabels GetLabels(LearningScore? score) =>
        score == LearningScore.Balanced ? BalancedAccuracy : Accuracy;

    /// <summary>Returns the labels of a built-in study's curves; null if it has no figure of its own.</summary>
    public static CurveLabels? FindLabels(NamedStudy study, LearningScore? score = null) => study.Kind switch
    {
        StudyKind.Accuracy or StudyKind.OtherShare => GetLabels(score),
        StudyKind.PaperAccuracy => GetLabels(score) with
        {
            Id = "fig5a-paper",
            Title = $"{GetLabels(score).Title}, under the paper's conditions",
            Description = $"{GetLabels(score).Description} Each design uses only its own defence.",
        },
        _ => LabelTimes(study, Delay),
    };

    /// <summary>Returns the labels of a study of delay whose caption counts the devices of all sites.</summary>
    public static CurveLabels LabelByAllDevices(NamedStudy study) =>
        LabelTimes(study, Delay with { Id = "delay-by-devices", Description = DescribeDelay("devices") })!;

    private static string DescribeDelay(string devices) =>
        $"Simulated time of an episode against the number of {devices}, one curve per design. {Bands}";

    private static CurveLabels? LabelTimes(NamedStudy study, CurveLabels delay) =>
        (study.Kind, study.Grid.Base.Settings.Compare) switch
        {
            (StudyKind.StatedDelay, { RepeatsPaper: true }) => LabelDelays(delay, DelayModels[0] with
            {
                Name = "under the paper's conditions",
                Explanation = "Only the delays that Feng et al. state count, nobody attacks, "
                    + "and FLchain sends the decided model again.",
            }),
            (StudyKind.StatedDelay, _) => LabelDelays(delay, DelayModels[0]),
            (StudyKind.Delay, { StatedDelays: false }) => delay,
            (StudyKind.Delay, { RepeatsPaper: true }) =>
                LabelDelays(delay, DelayModels[1] with { Name = $"in {study.Grid.Base.Settings.Environment}" }),
            (StudyKind.Delay, _) => LabelDelays(delay, DelayModels[1]),
            (StudyKind.City, var compare) => delay with
            {
                Id = "city",
                Title = "Delay by the size of the city",
                Description = DescribeDelay("devices in a city that grows by sites"),
                XKey = CityStudy.DevicesColumn,
                X = new(CityStudy.DevicesColumn, $"Devices in the city, {compare.CityDevices} at each site", "1"),
                Words = delay.Words with { At = "with {0} devices in the city" },
            },
            _ => null,
        };

    /// <summary>Draws the delays of a study that varies the setting <c>delays</c>, one figure for each value.</summary>
    public static IEnumerable<Figure> DrawDelayModels(IReadOnlyList<SummaryRow> summary) => DelayModels.SelectMany(
        model => LabelDelays(Delay, model)
            .Draw([.. summary.Where(row => row.GetSweptValue("delays") == model.Value)]));

    private static CurveLabels LabelDelays(CurveLabels delay, DelayModel model) => delay with
    {
        Id = delay.Id + model.IdSuffix,
        Title = $"{delay.Title}, {model.Name}",
        Description = $"{delay.Description} {model.Explanation}",
        Words = delay.Words with { At = $"{delay.Words.At} {model.Name}" },
    };
}
