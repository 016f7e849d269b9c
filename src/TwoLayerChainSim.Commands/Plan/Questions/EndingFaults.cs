using MathNet.Numerics.Statistics;
using TwoLayerChainSim.Commands.Plan.Search;
using TwoLayerChainSim.Model.Consensus.Misbehaviour;
using TwoLayerChainSim.Studies.Storage;

namespace TwoLayerChainSim.Commands.Plan.Questions;

/// <summary>The test of the targets during faults that end, which a long operation dilutes or leaves out.</summary>
/// <param name="episodes">The number of episodes that the user has asked for.</param>
/// <param name="execute">Executes that many episodes without a warm-up, and with a change to each fault.</param>
internal sealed class EndingFaults(
    ResolvedScenario scenario, int episodes, ImmutableArray<PlanTarget> targets,
    Func<Func<FaultSpec, FaultSpec>, ReplicationResult> execute)
{
    /// <summary>The least time that is assumed for an episode, which takes none if all its sites are down.</summary>
    private const double MinPaceSeconds = 0.001;

    /// <summary>Returns a run of the user's episodes if such faults make it worse than the long one.</summary>
    /// <remarks>Faster episodes must not escape a fault, so a further run starts at each onset that is late.</remarks>
    public ReplicationResult ChooseWorst(ReplicationResult longRun)
    {
        // A total load has its own measurement.
        var world = scenario.Settings.World;
        var faults = world.Faults.Faults.RemoveAll(fault => fault.IsNothing);
        if (!faults.Any(fault => fault.Ends) || world.Transactions.Total > 0)
        {
            return longRun;
        }

        var first = execute(fault => fault);
        var (worst, hits) = (ChooseWorse(longRun, first, fault => fault), first.Activity?.Faults ?? []);
        foreach (var (skipped, start) in faults.Select(fault => FindLateOnset(fault, first)).OfType<Onset>().Distinct())
        {
            FaultSpec Skip(FaultSpec fault) => Advance(fault, skipped, start);
            if (faults.Select(Skip).Any(fault => fault is { Ends: true, IsNothing: false, BeginsLater: false }))
            {
                var later = execute(Skip);
                (worst, hits) = (ChooseWorse(worst, later, Skip), AddHits(hits, later, skipped));
            }
        }

        return worst.Activity is { } own
            ? worst with { Activity = own with { Faults = AddHits(hits, longRun) } }
            : worst;
    }

    /// <summary>Returns null if a run has the whole fault, or has it in nearly all episodes.</summary>
    private Onset? FindLateOnset(FaultSpec fault, ReplicationResult run)
    {
        var hit = run.Activity?.Faults?.FirstOrDefault(one => one.Name == fault.Name && one.FirstEpisode > 0);
        if (!fault.BeginsLater || hit?.FirstEpisode <= 2 || hit?.LastEpisode < episodes)
        {
            return null;
        }

        // Faults in episodes and faults in seconds meet as they would at the pace of a typical episode.
        var pace = Math.Max(MinPaceSeconds, run.Delays.DefaultIfEmpty().Median());
        var end = run.Activity?.EndSeconds ?? 0;
        if (fault.Window.Start == SimTime.Zero)
        {
            var seconds = end + ((fault.FirstEpisode - 1 - episodes) * pace);
            var start = SimDuration.FromSeconds(Math.Clamp(seconds, 0, FaultWindow.Never.TotalSeconds));
            return new(fault.FirstEpisode - 1, SimTime.Zero + start);
        }

        var skipped = hit?.FirstEpisode - 1 ?? episodes + ((fault.Window.Start.TotalSeconds - end) / pace);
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
    private static FaultHits[] AddHits(IReadOnlyList<FaultHits> hits, ReplicationResult run, int skipped = 0) =>
    [
        .. hits.Zip(run.Activity?.Faults ?? hits, (known, added) => known.FirstEpisode > 0 || added.FirstEpisode == 0
            ? known
            : added with { FirstEpisode = added.FirstEpisode + skipped, LastEpisode = added.LastEpisode + skipped }),
    ];

    /// <remarks>A few episodes may also be worse by chance, as with the turn of a dead leader.</remarks>
    private ReplicationResult ChooseWorse(
        ReplicationResult worst, ReplicationResult hit, Func<FaultSpec, FaultSpec> change)
    {
        Func<ReplicationResult, double> rate = Score(hit) == Score(worst) ? MeasureSpeed : Score;
        return rate(hit) < rate(worst) && rate(hit) < rate(execute(Spare)) ? hit : worst;

        FaultSpec Spare(FaultSpec fault) => fault.Ends ? fault.TurnOff() : change(fault);

        double Score(ReplicationResult run) => PlanTarget.SumScores(targets, PlanSample.FromResult(run));

        static double MeasureSpeed(ReplicationResult run) => -run.Delays.DefaultIfEmpty().Max();
    }

    /// <summary>The episodes and the time that pass before a fault begins.</summary>
    private sealed record Onset(int Skipped, SimTime Start);
}
