using TwoLayerChainSim.Engine.Numerics;
using TwoLayerChainSim.Model.Learning;
using TwoLayerChainSim.Studies.Statistics;

namespace TwoLayerChainSim.Answers.Findings.Caveats;

/// <summary>The caveat that a defence has more clean samples than an operator is likely to have.</summary>
internal static class ReferenceDataCaveat
{
    /// <summary>The sites' clean samples, as a share of the devices' samples, above which answers name them.</summary>
    private const double MaxShare = 0.11;

    /// <summary>The share that the caveat proposes to try.</summary>
    private const double ModestShare = 0.03;

    /// <param name="points">The points whose verdict is about withstanding attackers.</param>
    public static IEnumerable<StudyFinding> List(IEnumerable<ObservedPoint> points)
    {
        var richest = points.Where(UsesCleanSamples).MaxBy(MeasureShare);
        if (richest is null || MeasureShare(richest) <= MaxShare)
        {
            return [];
        }

        var modest = Math.Max(1, Rounding.Nearest(ModestShare * CountSamplesPerSite(richest)));
        var change = KeyAdvice.Format("learning.validation-samples", modest, richest.Run.Scenario);
        var text = $"The defence rests on clean samples at the sites, {100 * MeasureShare(richest):0} % as many as the "
            + $"devices have. Test it with fewer: {change}.";
        return Caveat.From(CaveatKind.ReferenceData, text);
    }

    private static bool UsesCleanSamples(ObservedPoint point) => point.Run.ReportsScores && !point.Status.HasFailed()
        && point.Settings.HasReferenceDefence && point.Counts.Any(run => run.Samples > 0);

    private static double MeasureShare(ObservedPoint point)
    {
        var learning = point.Settings.World.Learning;
        var share = learning.ValidationSamples / CountSamplesPerSite(point);
        return learning.CopiesValidationSamples ? Math.Min(share, GetLargestCopiedShare(point)) : share;
    }

    private static double GetLargestCopiedShare(ObservedPoint point) =>
        point.Settings.World.Learning.ValidationSource == ValidationSource.Device
            ? 1.0 / point.Settings.World.DevicesPerMec
            : 1;

    private static double CountSamplesPerSite(ObservedPoint point)
    {
        var sites = FederatedTask.CellsOfTasks(point.Settings.World).Sum(cells => cells.Length);
        return point.Counts.Average(run => run.Samples) / sites;
    }
}
