using TwoLayerChainSim.Commands.Compare.Decisions;
using TwoLayerChainSim.Commands.Compare.Studies;
using TwoLayerChainSim.Model.Learning;
using TwoLayerChainSim.Scenarios.Settings;

namespace TwoLayerChainSim.Commands.Compare.Answer.Figures;

/// <summary>The main figure of a comparison, whose panels show accuracy and delay.</summary>
internal static class OverviewFigure
{
    /// <summary>The file name of the figure.</summary>
    public const string Id = "overview";

    public const string PaperId = "paper";

    /// <summary>Builds the one figure of a plain comparison from the curves of its studies.</summary>
    /// <param name="panels">Accuracy by episode and delay by devices per MEC node, as far as they ran.</param>
    public static Figure BuildPlain(Figure[] panels, LearningScore score) => panels is [var only]
        ? only with { Id = Id }
        : Combine(
            [.. panels.Select((panel, index) => panel with { Title = $"({(char)('a' + index)}) {panel.Title}" })],
            $"{score.Heading} after each episode, and the time of an episode with fewer and more devices.", score);

    /// <summary>Builds the two curves of Feng et al. 2022, Fig. 5.</summary>
    public static Figure BuildPaper(Figure accuracy, Figure delay, LearningScore score, PaperDecision paper)
    {
        const string Source =
            "Our runs in the setting of Feng et al. 2022, Fig. 5. The paper's own curves are not drawn. Its delays are "
            + "propagation, storage and radio; wired transfers and processors take no time.";
        var check = paper.IsOnlyTwoLayerChecked ? "; only two-layer checks updates" : "";
        accuracy = accuracy with { Title = $"(a) {score.Heading}{check}" };
        delay = delay with { Title = "(b) Only the paper's delays", Y = delay.Y with { IsLogarithmic = false } };
        return Combine([accuracy, delay], Source, score) with { Id = PaperId };
    }

    /// <summary>Builds four panels: the conditions of Feng et al. 2022 above a measured environment.</summary>
    /// <param name="paperAccuracy">The accuracy under the paper's conditions.</param>
    /// <param name="paperDelay">The episode delay under the paper's conditions.</param>
    /// <param name="accuracyByTime">The accuracy over simulated time in the measured environment.</param>
    /// <param name="delay">
    /// The delay in the measured environment: by the size of the city, or else by the devices per MEC node. The latter
    /// is the time that a blockchain adds, if the study has a scheme without one.
    /// </param>
    /// <param name="measured">The settings of the training runs in the measured environment.</param>
    public static Figure Build(
        Figure paperAccuracy, Figure paperDelay, Figure accuracyByTime, Figure delay, ScenarioSettings measured,
        LearningScore score)
    {
        var environment = measured.Environment;

        var defence = measured.Compare.Defence switch
        {
            CompareDefence.Same => "same defence",
            CompareDefence.Own => "own defences",
            _ => "no defence",
        };
        var data = measured.World.Learning.Partition == PartitionKind.Iid ? "IID data" : "non-IID data";
        var isAddedTime = delay.Y.Column == TimeFigures.AddedDelayColumn;
        var (delayTitle, delayNote) = isAddedTime
            ? ("time that the chain adds", "; (d) is the delay beyond that of plain federated learning.")
            : ("episode delay", ".");
        if (delay.X.Column == CityStudy.DevicesColumn)
        {
            delayTitle = "a city that grows by sites";
        }

        Figure[] subplots =
        [
            paperAccuracy with { Title = "(a) Paper's conditions: each design's own defence" },
            paperDelay with { Title = "(b) Paper's conditions: episode delay" },
            accuracyByTime with { Title = $"(c) {environment}: {defence}, {data}" },
            delay with { Title = $"(d) {environment}: {delayTitle}" },
        ];
        return Combine(
            subplots, $"Top: the conditions of Feng et al. 2022, Fig. 5. Bottom: {environment}{delayNote}", score);
    }

    private static Figure Combine(Figure[] subplots, string description, LearningScore score)
    {
        // All panels share one legend. To fill it, the combined figure gets one curve per scheme, without points.
        var legendCurves = subplots.SelectMany(subplot => subplot.Curves).DistinctBy(curve => curve.Scheme);
        return new Figure
        {
            Id = Id,
            Title = $"{score.Heading} and delay",
            Description = $"{description} Bands are 95 % confidence intervals.",
            WidthMillimetres = Figure.TwoColumns,
            X = subplots[^1].X,
            Y = subplots[^1].Y,
            Curves = [.. legendCurves.Select(curve => curve with { Points = [] })],
            Subplots = [.. subplots],
            HasSummaryTable = false,
        };
    }
}
