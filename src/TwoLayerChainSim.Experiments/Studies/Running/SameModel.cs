using System.Collections.Concurrent;
using TwoLayerChainSim.Experiments.Measurements;
using TwoLayerChainSim.Experiments.Scenario;

namespace TwoLayerChainSim.Experiments.Studies;

/// <summary>
/// Whether kept runs are those of this build, where nobody knows which build made them: some are made again and must have the same numbers.
/// </summary>
internal static class SameModel
{
    private const int MostRuns = 8;

    /// <summary>What speaks against going on, as a part of a sentence; null when nothing does.</summary>
    /// <param name="kept">The runs that are there.</param>
    /// <param name="planned">All runs of the study.</param>
    public static string? Objection(
        IReadOnlyList<ReplicationResult> kept, IReadOnlyList<PlannedRun> planned,
        IReadOnlyDictionary<ResolvedScenario, RunFactory> factories, int threads, CancellationToken cancellation)
    {
        var numbers = kept.Where(run => run.CensoredBecause is null).ToDictionary(run => run.Run);
        var again = Some([.. planned.Where(run => numbers.ContainsKey(run.Key))]);
        var made = new ConcurrentBag<ReplicationResult>();
        new RunBatch(factories, again, new Progress<ExperimentProgress>()).Execute(_ => false, made.Add, threads, cancellation);
        cancellation.ThrowIfCancellationRequested();
        return made.Count(run => !AreEqual(numbers[run.Run], run)) is > 0 and var others
            ? $"{others} of {made.Count} runs give different numbers when repeated"
            : null;
    }

    /// <summary>One run of each point as far as there are few, those of other schemes first, and of these the shortest.</summary>
    private static PlannedRun[] Some(PlannedRun[] runs) =>
    [
        .. runs.GroupBy(run => run.Scenario).Select(point => point.MinBy(run => run.Key.Replication)!)
            .GroupBy(run => run.Key.Scheme).SelectMany(scheme => scheme.OrderBy(run => run.Work).Index())
            .OrderBy(run => run.Index).Take(MostRuns).Select(run => run.Item),
    ];

    /// <summary>Whether every number that was kept is still the same; later versions may measure more.</summary>
    private static bool AreEqual(ReplicationResult kept, ReplicationResult made)
    {
        var now = made.Measurements.ToDictionary(number => (number.Metric.Name, number.Task, number.Episode), number => number.Value);
        return kept.Measurements.All(number =>
            now.TryGetValue((number.Metric.Name, number.Task, number.Episode), out var value) && value == number.Value);
    }
}
