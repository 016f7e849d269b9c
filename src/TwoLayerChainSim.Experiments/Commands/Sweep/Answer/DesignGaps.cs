using TwoLayerChainSim.Experiments.Measurements;
using TwoLayerChainSim.Experiments.Reports;
using TwoLayerChainSim.Experiments.Studies;
using TwoLayerChainSim.Model.Schemes;
using static TwoLayerChainSim.Experiments.Reports.Swept;

namespace TwoLayerChainSim.Experiments.Commands.Sweep.Answer;

/// <summary>The sentences that say why the designs of a comparison with axes differ, or why they do not.</summary>
internal sealed class DesignGaps(SweptPoints points, IReadOnlyList<string> axes, SweepLabels labels)
{
    private readonly string[] _placeAxes = [.. axes.Where(axis => axis != Scheme)];

    /// <summary>Gives the scores without the added check where they are lowest; empty without such runs.</summary>
    public string DescribeAddedCheck(LearningScore score)
    {
        var worst = MeasurePlaces(points.All, score.Metric, AddedCheck.Suffix).MinBy(place => place[0].Mean);
        if (worst is null)
        {
            return string.Empty;
        }

        return AddedCheckText.Describe(
            [.. worst.Select(one => (Label(one.Point), one.Mean))], score, $" with {Locate(worst[0].Point)}");
    }

    /// <summary>Names the stages that take the time where the delays differ most; empty after a failure.</summary>
    public string DescribeStages()
    {
        var widest = MeasurePlaces(points.All.Where(points.HasWorked), Metrics.Delay, suffix: "")
            .MaxBy(place => (place[^1].Mean - place[0].Mean, place[0].Mean));

        // The cause of a failure matters more, and needs the room.
        if (widest is null || points.HasFailures)
        {
            return string.Empty;
        }

        var (fastest, slowest) = (widest[0].Point, widest[^1].Point);
        var longest = DelayStage.All.MaxBy(stage => Measure(fastest, stage))!;
        var sentence = $"With {Locate(fastest)}, the longest stage of {Label(fastest)} is '{longest.Label}' "
            + $"({EstimateText.Seconds(Measure(fastest, longest))})";
        if (widest[^1].Mean <= widest[0].Mean * (1 + (Ranking.DefaultMargin / 100)))
        {
            return $"{sentence}.";
        }

        double MeasureLoss(DelayStage stage) => Measure(slowest, stage) - Measure(fastest, stage);
        var lost = DelayStage.All.MaxBy(MeasureLoss)!;
        return $"{sentence}; {Label(slowest)} loses most in '{lost.Label}' "
            + $"({EstimateText.Seconds(MeasureLoss(lost))} more).";
    }

    /// <summary>Lists the designs' means in each deployment, the lowest first.</summary>
    private IEnumerable<(RunKey Point, double Mean)[]> MeasurePlaces(
        IEnumerable<RunKey> measured, Metric metric, string suffix) =>
        from point in measured
        let result = points.Collect(point, metric, suffix)
        where result is not null
        group (point, result.Mean) by GetPoint(point, _placeAxes) into place
        select place.OrderBy(design => design.Mean).ToArray();

    private double Measure(RunKey point, DelayStage stage) =>
        stage.Measure(metric => points.Collect(point, metric)?.Mean);

    private string Label(RunKey point) => labels.FormatValue(point, Scheme);

    private string Locate(RunKey point) => labels.Describe(point, _placeAxes);
}
