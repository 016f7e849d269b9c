using TwoLayerChainSim.Model.Consensus;

namespace TwoLayerChainSim.Commands.Swarm.Twins;

/// <summary>The totals of a Twins campaign.</summary>
/// <param name="Events">Number of simulation events executed in all schedules.</param>
/// <param name="AllDecided">Number of schedules in which all three correct replicas decided.</param>
/// <param name="SomeDecided">Number of schedules in which only one or two of them decided.</param>
/// <param name="Broken">Number of schedules in which a checker found a violation.</param>
/// <param name="FirstBroken">
/// The lowest-numbered schedule with a violation, and its result; null if there is none.
/// </param>
internal sealed record TwinsReport(
    long Schedules, long Events, long AllDecided, long SomeDecided, long Broken,
    (int Schedule, TwinsResult Result)? FirstBroken);

/// <summary>
/// An exhaustive Twins test of a protocol (Bano et al., OPODIS 2021), in which one of four replicas runs as two nodes
/// with one identity. It runs all schedules of leaders and partitions, or an evenly spaced sample of them, in parallel.
/// </summary>
/// <param name="judge">
/// The protocol whose quorum size the checkers require; null for <paramref name="protocol"/>. To test a protocol with a
/// planted bug, pass its correct version here.
/// </param>
internal sealed class TwinsCampaign(CommitteeProtocol protocol, CommitteeProtocol? judge = null)
{
    /// <summary>Runs the schedules. After a cancellation, the report covers the completed ones.</summary>
    /// <param name="views">
    /// Number of views for which a schedule fixes the leader and the partition, from 1 to 4.
    /// </param>
    /// <param name="every">The sampling interval; 1 runs every schedule.</param>
    /// <param name="threads">Number of schedules run in parallel; it does not affect results.</param>
    public TwinsReport Run(
        int views, int every, int threads, IProgress<long>? progress = null, CancellationToken stop = default)
    {
        ImmutableArray<int> schedules = [.. TwinsSpace.EnumerateSchedules(views).Where((_, i) => i % every == 0)];
        var total =
            new TwinsReport(Schedules: 0, Events: 0, AllDecided: 0, SomeDecided: 0, Broken: 0, FirstBroken: null);
        var totalLock = new Lock();

        Chunks.ForEach(schedules.Length, threads, (first, end) =>
        {
            var chunk = schedules[(int)first..(int)end].Select(schedule => RunSchedule(schedule, views)).Aggregate(Sum);
            lock (totalLock)
            {
                total = Sum(total, chunk);
            }

            progress?.Report(chunk.Schedules);
        }, stop);
        return total;
    }

    private TwinsReport RunSchedule(int schedule, int views)
    {
        var result = new TwinsRun(schedule, views).Run(protocol, judge);

        // The replica that runs as two nodes is the only faulty one.
        const int correctReplicas = TwinsSpace.Identities - 1;
        return new TwinsReport(
            Schedules: 1,
            Events: result.Events,
            AllDecided: result.Decisions == correctReplicas ? 1 : 0,
            SomeDecided: result.Decisions is > 0 and < correctReplicas ? 1 : 0,
            Broken: result.Violations.IsEmpty ? 0 : 1,
            FirstBroken: result.Violations.IsEmpty ? null : (schedule, result));
    }

    /// <summary>Adds the totals of two reports, and keeps the lower-numbered first violation.</summary>
    private static TwinsReport Sum(TwinsReport a, TwinsReport b)
    {
        var isFirstBrokenInB = a.FirstBroken is null
            || (b.FirstBroken is not null && b.FirstBroken.Value.Schedule < a.FirstBroken.Value.Schedule);
        return new TwinsReport(
            a.Schedules + b.Schedules,
            a.Events + b.Events,
            a.AllDecided + b.AllDecided,
            a.SomeDecided + b.SomeDecided,
            a.Broken + b.Broken,
            isFirstBrokenInB ? b.FirstBroken : a.FirstBroken);
    }
}
