using TwoLayerChainSim.Experiments.Measurements;

namespace TwoLayerChainSim.Experiments.Studies;

/// <summary>
/// Checks whether <c>--resume</c> may continue a journal that was written by an unknown build of the simulator. A few
/// of the journal's runs are repeated with this build and must give the same numbers.
/// </summary>
internal static class ResumeCheck
{
    private const int MaximumRepeatedRuns = 8;

    /// <summary>Returns the reason against continuing, as a clause of a sentence; null if there is none.</summary>
    /// <param name="kept">The runs in the journal.</param>
    /// <param name="planned">All runs of the study.</param>
    public static string? FindObjection(
        IReadOnlyList<ReplicationResult> kept, IReadOnlyList<PlannedRun> planned, StudyRunner runner)
    {
        var finished = kept.Where(result => result.IsFinished).ToDictionary(result => result.Run);
        var sample = ChooseSample(planned.Where(run => finished.ContainsKey(run.Key)));
        var repeated = runner.Simulate(planned[0].Scenario, sample);
        var different = repeated.Count(result => !HasSameNumbers(finished[result.Run], result));
        return different > 0 ? $"{different} of {repeated.Length} runs give different numbers when repeated" : null;
    }

    /// <summary>
    /// Chooses a few cheap runs that cover the schemes, at most one per point of the study: first the shortest run of
    /// each scheme, then the second shortest of each, and so on.
    /// </summary>
    private static PlannedRun[] ChooseSample(IEnumerable<PlannedRun> runs)
    {
        var onePerPoint = runs.GroupBy(run => run.Scenario).Select(point => point.MinBy(run => run.Key.Replication)!);
        var rankedWithinScheme = onePerPoint
            .GroupBy(run => run.Key.Scheme)
            .SelectMany(scheme => scheme.OrderBy(run => run.Work).Index());
        return
        [
            .. rankedWithinScheme.OrderBy(ranked => ranked.Index).Take(MaximumRepeatedRuns)
                .Select(ranked => ranked.Item),
        ];
    }

    /// <summary>
    /// Returns true if the repeated run reproduces every number in the journal exactly. It may have further numbers,
    /// because later versions may measure more metrics.
    /// </summary>
    private static bool HasSameNumbers(ReplicationResult kept, ReplicationResult repeated)
    {
        var values = repeated.Measurements.ToDictionary(GetIdentity, measurement => measurement.Value);
        return kept.Measurements.All(
            measurement => values.TryGetValue(GetIdentity(measurement), out var value) && value == measurement.Value);

        static (string Metric, string Task, int? Episode) GetIdentity(Measurement measurement) =>
            (measurement.Metric.Name, measurement.Task, measurement.Episode);
    }
}
