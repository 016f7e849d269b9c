using TwoLayerChainSim.Model.Learning.Privacy;
using TwoLayerChainSim.Model.Schemes.Episodes.Privacy;
using TwoLayerChainSim.Scenarios.Keys;
using TwoLayerChainSim.Scenarios.Validation;
using TwoLayerChainSim.Studies.Storage;

namespace TwoLayerChainSim.Answers.Findings.Caveats;

/// <summary>The statements on what secure aggregation failed to hide or to deliver, each for the worst point.</summary>
internal static class MaskingCaveats
{
    /// <summary>The share of the groups from which their loss is worth a caveat.</summary>
    private const double NotableLoss = 0.1;

    public static IEnumerable<StudyFinding> List(
        IEnumerable<ObservedPoint> points, IEnumerable<ReplicationResult> results)
    {
        var runs = results.Where(result => result.IsFinished).ToLookup(result => result.Run.Point);
        IEnumerable<double> Read(ObservedPoint point, Metric metric) =>
            from run in runs[point.Run.Key.Point]
            from one in run.Measurements
            where one is { Episode: > 0, Value: not null } && one.Metric.Name == metric.Name
            select one.Value!.Value;

        ObservedPoint[] masked = [.. points.Where(point => point.Settings.World.Privacy.Group > 0)];
        var leaks =
            from point in masked
            let share = Read(point, PrivacyMetrics.SmallestSum).Average(size => (double?)(size == 1 ? 1 : 0))
            where share > 0
            orderby share descending
            select $"{Name(point)}, a sum had a single honest device in {100 * share:0} % of the episodes. Attackers "
                + "who collude with the collector see its update; use larger groups.";
        var losses =
            from point in masked
            let world = point.Settings.World
            let lost = world.Tasks * Read(point, PrivacyMetrics.GroupsLost).DefaultIfEmpty().Average()
            let lostDevices = lost * SecureSumConflicts.EstimateGroupSize(point.Settings)
            where lostDevices >= NotableLoss * world.DeviceCount
            let deadline = world.Learning.Deadline.TotalSeconds > 0 ? ", learning.deadline" : ""
            orderby lostDevices descending
            select $"{Name(point)}, {lost:0.#} groups per episode are lost for lack of members (movement.churn "
                + $"{world.Movement.Churn}, collection.drop-out {world.Collection.DropOut}{deadline}).";
        var clippings =
            from point in masked
            let count = Read(point, PrivacyMetrics.ValuesClipped).Sum()
            where count > 0
            let perRun = Math.Ceiling(count / runs[point.Run.Key.Point].Count())
            let largest = Read(point, PrivacyMetrics.LargestChange).DefaultIfEmpty().Max()
            let privacy = point.Settings.World.Privacy
            orderby largest descending
            select $"In {point.Label}, secure aggregation cut {perRun:#,0} of a run's update values to "
                + $"±{privacy.Clip}, which can cost accuracy. {AdviseOnClipping(point, largest)}";
        return
        [
            .. Caveat.From(CaveatKind.ValuesClipped, clippings.Take(1)),
            .. Caveat.From(CaveatKind.LoneUpdate, leaks.Take(1)),
            .. Caveat.From(CaveatKind.GroupsLost, losses.Take(1)),
        ];
    }

    private static string AdviseOnClipping(ObservedPoint point, double largestChange)
    {
        var privacy = point.Settings.World.Privacy;
        if (privacy.Noise != PrivacyNoise.None)
        {
            return "The noise causes this, and grows with privacy.clip; raise privacy.epsilon or set privacy.group=0.";
        }

        var maximum = double.Parse(ScenarioKeys.Get("privacy.clip").Maximum, CultureInfo.InvariantCulture);
        if (largestChange >= maximum)
        {
            return "No privacy.clip is large enough; scale the data, or set privacy.group=0.";
        }

        // Training takes another course without clipping, so the limit has a margin. More would coarsen the rounding.
        var needed = 2 * Math.Max(largestChange, privacy.Clip);
        var powerOfTen = Math.Pow(10, Math.Floor(Math.Log10(needed)));
        var rounded = Math.Ceiling(needed / powerOfTen) * powerOfTen;
        var clip = $"{Math.Min(rounded, maximum):0.######}";
        return $"Try {KeyAdvice.Format("privacy.clip", clip, point.Run.Scenario)}.";
    }

    private static string Name(ObservedPoint point) =>
        $"In {point.Label} with groups of {SecureSumConflicts.EstimateGroupSize(point.Settings)}";
}
