using TwoLayerChainSim.Model.Consensus.Misbehaviour;
using TwoLayerChainSim.Studies.Measurements;

namespace TwoLayerChainSim.Studies.Running.Faults;

/// <summary>What the faults of sites that end add to the means of the user's episodes.</summary>
/// <remarks>The means of a run without lasting faults have that cost, and all means must be comparable.</remarks>
internal static class PassingCost
{
    /// <summary>Returns whether such a fault may have acted on an episode.</summary>
    public static bool Hits(ResolvedScenario scenario, EpisodeReport report) =>
        LastingFaults.ListPassing(scenario).Any(fault => RecoveryWindow.Touches(fault, report));

    /// <summary>Adds the difference between a run with these faults and one without.</summary>
    /// <param name="asked">The episodes of the user's run.</param>
    /// <param name="rotation">The episodes after which the timeouts of the lasting faults recur.</param>
    /// <param name="measure">Returns the amounts of a run up to an episode, per episode of the user's.</param>
    /// <remarks>
    /// A passing fault shifts the turns, and so may move a lasting timeout across the end of a run. The difference is
    /// therefore the mean over the ends in one rotation.
    /// </remarks>
    public static Measurement[] Add(
        Measurement[] means, ResolvedScenario scenario, EpisodeReport[] asked, int rotation,
        Func<RunChange, EndedRun> execute, Func<EndedRun, int, IEnumerable<Measurement>> measure)
    {
        var passing = LastingFaults.ListPassing(scenario).ToHashSet();
        int CountMet(IEnumerable<EpisodeReport> reports) =>
            passing.Count(fault => reports.Any(report => RecoveryWindow.Touches(fault, report)));
        if (CountMet(asked) == 0)
        {
            return means;
        }

        var (episodes, faults) = (scenario.Settings.Episodes, scenario.Settings.World.Faults);
        EndedRun Execute(Func<FaultSpec, FaultSpec> change, bool isAfterElection) => execute(new(
            episodes + rotation - 1,
            world => world with { Faults = faults.Change(change), StartsAfterElection = isAfterElection }));
        FaultSpec Limit(FaultSpec fault) => rotation > 1 && passing.Contains(fault) ? EndWith(fault, asked) : fault;

        // A stall can hide an election, so both runs start after it, unless they would then end before a fault.
        var hit = Execute(Limit, isAfterElection: !scenario.RotatesLeaders);
        hit = CountMet(hit.Reports) < CountMet(asked) ? Execute(Limit, isAfterElection: false) : hit;
        var spared = Execute(
            fault => passing.Contains(fault) ? fault.TurnOff() : KeepEpisodes(fault, hit.Reports),
            hit.Run.World.Options.StartsAfterElection);
        var costs = (
            from last in Enumerable.Range(episodes, rotation)
            from cost in measure(hit, last).Join(
                measure(spared, last), Identify, Identify, (one, other) => one with { Value = one.Value - other.Value })
            select cost).ToLookup(Identify, cost => cost.Value);
        return
        [
            .. from mean in means
               let cost = costs[Identify(mean)].Average() ?? 0
               select mean.Value is { } value ? mean with { Value = Math.Max(0, value + cost) } : mean,
        ];

        static (string Metric, string Task) Identify(Measurement one) => (one.Metric.Name, one.Task);
    }

    /// <summary>Lets a fault end with the user's episodes at the latest.</summary>
    private static FaultSpec EndWith(FaultSpec fault, EpisodeReport[] asked) => fault.Window == FaultWindow.Always
        ? fault with { LastEpisode = Math.Min(fault.LastEpisode, asked.Max(report => report.Episode)) }
        : fault with { Window = fault.Window with { End = new[] { fault.Window.End, asked[^1].EndedAt }.Min() } };

    /// <summary>Ties a timed fault to the episodes that it has hit, which end sooner without a stall.</summary>
    private static FaultSpec KeepEpisodes(FaultSpec fault, List<EpisodeReport> reports)
    {
        if (fault.Window == FaultWindow.Always)
        {
            return fault;
        }

        // A site that fails in an episode delays that episode already.
        Func<FaultSpec, EpisodeReport, bool> hits = fault.IsOutage ? RecoveryWindow.Touches : RecoveryWindow.Covers;
        int[] episodes = [.. reports.Where(report => hits(fault, report)).Select(report => report.Episode)];
        var last = fault.Ends ? episodes.DefaultIfEmpty().Max() : FaultSpec.MaxEpisode;
        return episodes.Length == 0
            ? fault.TurnOff()
            : fault with { Window = FaultWindow.Always, FirstEpisode = episodes.Min(), LastEpisode = last };
    }
}
