using TwoLayerChainSim.Experiments.Scenario;
using TwoLayerChainSim.Model.Learning;

namespace TwoLayerChainSim.Experiments.Reports.Figures;

/// <summary>
/// The main figure of a comparison, with four panels: accuracy and delay under the conditions of Feng et al. 2022 in
/// the upper row, and in a measured environment in the lower row.
/// </summary>
internal static class OverviewFigure
{
    /// <summary>The file name of the figure.</summary>
    public const string Id = "overview";

    /// <param name="paperAccuracy">The accuracy under the paper's conditions.</param>
    /// <param name="paperDelay">The episode delay under the paper's conditions.</param>
    /// <param name="accuracyByTime">The accuracy over simulated time in the measured environment.</param>
    /// <param name="delay">
    /// The delay in the measured environment: the time that a blockchain adds to plain federated learning, or the whole
    /// episode delay if the study has no scheme without a blockchain.
    /// </param>
    /// <param name="measured">The settings of the training runs in the measured environment.</param>
    public static Figure Build(
        Figure paperAccuracy, Figure paperDelay, Figure accuracyByTime, Figure delay, ScenarioSettings measured)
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
        Figure[] subplots =
        [
            paperAccuracy with { Title = "(a) Paper's conditions: each design's own defence" },
            paperDelay with { Title = "(b) Paper's conditions: episode delay" },
            accuracyByTime with { Title = $"(c) {environment}: {defence}, {data}" },
            delay with { Title = $"(d) {environment}: {(isAddedTime ? "time that the chain adds" : "episode delay")}" },
        ];

        // All panels share one legend. To fill it, the combined figure gets one curve per scheme, without points.
        var legendCurves = subplots.SelectMany(subplot => subplot.Curves).DistinctBy(curve => curve.Scheme);
        return new Figure
        {
            Id = Id,
            Title = "Accuracy and delay",
            Description = $"Top: the conditions of Feng et al. 2022, Fig. 5. Bottom: {environment}"
                + (isAddedTime ? "; (d) is the delay beyond that of plain federated learning." : ".")
                + " Bands are 95 % confidence intervals.",
            WidthMillimetres = Figure.TwoColumns,
            X = delay.X,
            Y = delay.Y,
            Curves = [.. legendCurves.Select(curve => curve with { Points = [] })],
            Subplots = [.. subplots],
            HasSummaryTable = false,
        };
    }
}
