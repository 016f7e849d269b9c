using MathNet.Numerics.Statistics;
using TwoLayerChainSim.Commands.Plan.Search;
using TwoLayerChainSim.Engine.Numerics;
using TwoLayerChainSim.Model.Consensus.Misbehaviour;
using TwoLayerChainSim.Studies.Running;
using TwoLayerChainSim.Studies.Running.Faults;
using TwoLayerChainSim.Studies.Storage;

namespace TwoLayerChainSim.Commands.Plan.Questions;

/// <summary>The test of the targets during faults that end, which a long operation dilutes or leaves out.</summary>
/// <param name="episodes">The number of episodes that the user has asked for.</param>
/// <param name="execute">Executes that many episodes without a warm-up, and with a change to each fault.</param>
/// <param name="measure">Measures a run in the episodes of a period; null stands for all.</param>
internal sealed class EndingFaults(
    ResolvedScenario scenario, int episodes, ImmutableArray<PlanTarget> targets,
    Func<Func<FaultSpec, FaultSpec>, EndedRun> execute, Func<EndedRun, List<EpisodeReport>?, ReplicationResult> measure)
{
    /// <remarks>Without a target, a total load asks only for its steady state.</remarks>
    public static bool AreTested(ResolvedScenario scenario, ImmutableArray<PlanTarget> targets) =>
        (scenario.Settings.World.Transactions.Total == 0 || !targets.IsEmpty)
        && scenario.Settings.World.Faults.Faults.Any(fault => fault is { Ends: true, IsNothing: false });

    /// <summary>Returns a period of the user's episodes if such faults make it worse than the long run.</summary>
    /// <remarks>Faster episodes must not escape a fault, so a further run starts at each onset that is late.</remarks>
    public ReplicationResult ChooseWorst(ReplicationResult longRun)
    {
        if (!AreTested(scenario, targets))
        {
            return longRun;
        }

        var faults = scenario.Settings.World.Faults.Faults.RemoveAll(fault => fault.IsNothing);
        var worst = longRun;
        var first = Test(fault => fault);
        var hits = ListHits(first) ?? [];
        foreach (var (skipped, start) in faults.Select(fault => FindLateOnset(fault, first)).OfType<Onset>().Distinct())
        {
            FaultSpec Skip(FaultSpec fault) => Advance(fault, skipped, start);
            if (faults.Select(Skip).Any(fault => fault is { Ends: true, IsNothing: false, BeginsLater: false }))
            {
                hits = AddHits(hits, ListHits(Test(Skip)), skipped);
            }
        }

        var hasLoad = scenario.Settings.World.HasSingleTransactions && !ReferenceEquals(worst, longRun);
        worst = hasLoad ? KeepLoad(worst, longRun) : worst;
        return worst.Activity is { } own
            ? worst with { Activity = own with { Faults = AddHits(hits, longRun.Activity?.Faults) } }
            : worst;

        IReadOnlyList<FaultHits>? ListHits(EndedRun ended) => measure(ended, null).Activity?.Faults;

        EndedRun Test(Func<FaultSpec, FaultSpec> change)
        {
            var hit = execute(change);
            var spared = new Lazy<EndedRun>(() => execute(fault => fault.Ends ? fault.TurnOff() : change(fault)));
            worst = ListPeriods(hit).Aggregate(
                worst, (sofar, period) => ChooseWorse(sofar, hit, period, spared, longRun.Delays.Length));
            return hit;
        }
    }

    /// <summary>Gives a period the transactions' results of the long run, which alone has a steady state.</summary>
    private static ReplicationResult KeepLoad(ReplicationResult period, ReplicationResult longRun)
    {
        var ofLoad = LoadMetrics.All.Except(LoadMetrics.OfDelays).ToHashSet<Metric>();
        return period.WithMeasurements(
        [
            .. period.Measurements.Where(one => !ofLoad.Contains(one.Metric)),
            .. longRun.Measurements.Where(one => ofLoad.Contains(one.Metric)),
        ]) with
        {
            Loads = longRun.Loads,
            Activity = period.Activity! with { Transactions = longRun.Activity!.Transactions },
        };
    }

    /// <summary>Groups the episodes by their faults. Any others would dilute a stall, which is one episode.</summary>
    private static IEnumerable<EpisodeReport[]> ListPeriods(EndedRun ended) =>
        from report in ListEpisodes(ended)
        let active = ended.Run.World.Options.Faults.Faults.Index()
            .Where(fault => PassingFaults.Touches(fault.Item, report)).Select(fault => fault.Index)
        group report by string.Join(',', active) into period
        select period.ToArray();

    private static IEnumerable<EpisodeReport> ListEpisodes(EndedRun ended) =>
        ended.Run.Load is { TimedEpisodes: [_, ..] } load
            ? load.TimedEpisodes.Concat(load.LaterEpisodes)
            : ended.Reports;

    /// <summary>Returns null if a run has the whole fault, or has it in nearly all episodes.</summary>
    private Onset? FindLateOnset(FaultSpec fault, EndedRun run)
    {
        int?[] hit = [.. from report in run.Reports where PassingFaults.Touches(fault, report) select report.Episode];
        if (!fault.BeginsLater || hit.Min() <= 2 || hit.Max() < episodes)
        {
            return null;
        }

        // Faults in episodes and faults in seconds meet as they would at the pace of a typical episode.
        var pace = Math.Max(
            PlanSample.MinPaceSeconds, ListEpisodes(run).Select(report => report.Delay.Total.TotalSeconds).Median());
        var end = run.Reports[^1].EndedAt.TotalSeconds;
        if (fault.Window.Start == SimTime.Zero)
        {
            var seconds = end + ((fault.FirstEpisode - 1 - episodes) * pace);
            var start = SimDuration.FromSeconds(Math.Clamp(seconds, 0, FaultWindow.Never.TotalSeconds));
            return new(fault.FirstEpisode - 1, SimTime.Zero + start);
        }

        var skipped = hit.Min() - 1 ?? episodes + ((fault.Window.Start.TotalSeconds - end) / pace);
        return new((int)Math.Clamp(skipped, 0, FaultSpec.MaxEpisode), fault.Window.Start);
    }

    /// <summary>Returns a fault as a run meets it that begins after some episodes, and at a later time.</summary>
    private static FaultSpec Advance(FaultSpec fault, int skipped, SimTime start)
    {
        return fault with
        {
            FirstEpisode = Math.Max(1, fault.FirstEpisode - skipped),
            LastEpisode = fault.LastEpisode - (fault.LastEpisode < FaultSpec.MaxEpisode ? skipped : 0),
            Window = new(Move(fault.Window.Start), Move(fault.Window.End)),
        };

        SimTime Move(SimTime time) =>
            time == FaultWindow.Never ? time : SimTime.Zero + (SimTime.Max(time, start) - start);
    }

    /// <summary>Adds the hits of the faults that only a further run has met.</summary>
    private static FaultHits[] AddHits(
        IReadOnlyList<FaultHits> hits, IReadOnlyList<FaultHits>? further, int skipped = 0) =>
    [
        .. hits.Zip(further ?? hits, (known, added) => known.FirstEpisode > 0 || added.FirstEpisode == 0
            ? known
            : added with { FirstEpisode = added.FirstEpisode + skipped, LastEpisode = added.LastEpisode + skipped }),
    ];

    /// <param name="weight">The long run's episodes. A period is repeated to weigh as much in a percentile.</param>
    /// <remarks>A few episodes may also be worse by chance, as with the turn of a dead leader.</remarks>
    private ReplicationResult ChooseWorse(
        ReplicationResult worst, EndedRun ended, EpisodeReport[] period, Lazy<EndedRun> spared, int weight)
    {
        var repeats = Math.Max(1, Rounding.Nearest((double)weight / period.Length));
        var hit = measure(ended, [.. Enumerable.Repeat(period, repeats).SelectMany(once => once)]);
        Func<ReplicationResult, double> rate = Score(hit) == Score(worst) ? MeasureSpeed : Score;
        return rate(hit) < rate(worst) && rate(hit) < rate(MeasureSpared()) ? hit : worst;

        ReplicationResult MeasureSpared()
        {
            var same = ListEpisodes(spared.Value).IntersectBy(period.Select(Identify), Identify).ToList();
            return measure(spared.Value, same.Count > 0 ? same : null);
        }

        static (int Task, int Episode) Identify(EpisodeReport report) => (report.Task, report.Episode);

        double Score(ReplicationResult run) => PlanTarget.SumScores(targets, PlanSample.FromResult(run));

        static double MeasureSpeed(ReplicationResult run) => -run.Delays.DefaultIfEmpty().Max();
    }

    /// <summary>The episodes and the time that pass before a fault begins.</summary>
    private sealed record Onset(int Skipped, SimTime Start);
}
