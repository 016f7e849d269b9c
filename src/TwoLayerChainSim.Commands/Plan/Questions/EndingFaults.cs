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
    /// <summary>Returns a run of the user's episodes if such faults make it worse than the long one.</summary>
    /// <remarks>Faster episodes must not escape a fault, so a further run starts at each one that they miss.</remarks>
    public ReplicationResult ChooseWorst(ReplicationResult longRun)
    {
        // A total load has its own measurement.
        var world = scenario.Settings.World;
        var ending = world.Faults.Faults.Where(fault => fault is { Ends: true, IsNothing: false }).ToArray();
        if (ending.Length == 0 || world.Transactions.Total > 0)
        {
            return longRun;
        }

        var first = execute(fault => fault);
        var (worst, hits) = (ChooseWorse(longRun, first, fault => fault), first.Activity?.Faults ?? []);
        var end = SimTime.Zero + SimDuration.FromSeconds(first.Activity?.EndSeconds ?? 0);
        foreach (var late in ending.Where(fault => fault.BeginsLater && IsMissed(fault)))
        {
            var (skipped, start) =
                late.Window.Start > SimTime.Zero ? (episodes, late.Window.Start) : (late.FirstEpisode - 1, end);
            FaultSpec Skip(FaultSpec fault) => Advance(fault, skipped, start);
            var later = execute(Skip);
            worst = ChooseWorse(worst, later, Skip);
            hits = AddHits(hits, later, skipped);
        }

        return worst.Activity is { } own
            ? worst with { Activity = own with { Faults = AddHits(hits, longRun) } }
            : worst;

        bool IsMissed(FaultSpec fault) => hits.Any(one => one.Name == fault.Name && one.FirstEpisode == 0);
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

        double Score(ReplicationResult run) => targets.Sum(target => target.Score(PlanSample.FromResult(run)));

        static double MeasureSpeed(ReplicationResult run) => -run.Delays.DefaultIfEmpty().Max();
    }
}
