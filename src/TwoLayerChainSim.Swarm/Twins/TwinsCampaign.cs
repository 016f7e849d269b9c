using TwoLayerChainSim.Model.Consensus;

namespace TwoLayerChainSim.Swarm.Twins;

/// <summary>What the schedules of twins gave.</summary>
/// <param name="AllDecided">Schedules in which all three correct replicas decided.</param>
/// <param name="Broken">Schedules in which a checker noticed a violation.</param>
/// <param name="FirstBroken">The first of them in the order of enumeration, with what was noticed; null when there is none.</param>
internal sealed record TwinsReport(
    long Schedules, long Events, long AllDecided, long SomeDecided, long Broken, (int Schedule, TwinsResult Result)? FirstBroken);

/// <summary>Runs all schedules of twins, or every so-manieth of them, on all processors.</summary>
/// <param name="judge">By whose quorums it is judged; the protocol itself unless a bug is planted.</param>
internal sealed class TwinsCampaign(CommitteeProtocol protocol, CommitteeProtocol? judge = null)
{
    /// <summary>Runs the schedules; when it is cancelled, what is done is kept.</summary>
    /// <param name="views">Number of views, from 1 to 4.</param>
    /// <param name="every">One schedule of so many is run.</param>
    /// <param name="threads">Schedules at the same time; does not affect results.</param>
    public TwinsReport Run(
        int views, int every, int threads, IProgress<long>? progress = null, CancellationToken stop = default)
    {
        ImmutableArray<int> schedules = [.. TwinsSpace.Schedules(views).Where((_, i) => i % every == 0)];
        var total = new TwinsReport(0, 0, 0, 0, 0, null);
        var sum = new Lock();
        Chunks.ForEach(schedules.Length, threads, (first, end) =>
        {
            var chunk = schedules[(int)first..(int)end].Select(schedule => Report(schedule, views)).Aggregate(Sum);
            lock (sum)
            {
                total = Sum(total, chunk);
            }

            progress?.Report(chunk.Schedules);
        }, stop);
        return total;
    }

    private TwinsReport Report(int schedule, int views)
    {
        var result = new TwinsRun(schedule, views).Run(protocol, judge);
        return new(
            1, result.Events, result.Decisions == TwinsSpace.Identities - 1 ? 1 : 0,
            result.Decisions is > 0 and < TwinsSpace.Identities - 1 ? 1 : 0,
            result.Violations.IsEmpty ? 0 : 1,
            result.Violations.IsEmpty ? null : (schedule, result));
    }

    private static TwinsReport Sum(TwinsReport a, TwinsReport b) => new(
        a.Schedules + b.Schedules, a.Events + b.Events, a.AllDecided + b.AllDecided, a.SomeDecided + b.SomeDecided,
        a.Broken + b.Broken,
        a.FirstBroken is null || b.FirstBroken?.Schedule < a.FirstBroken?.Schedule ? b.FirstBroken : a.FirstBroken);
}
