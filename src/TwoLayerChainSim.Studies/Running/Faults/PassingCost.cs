using TwoLayerChainSim.Model.Consensus.Misbehaviour;
using TwoLayerChainSim.Studies.Measurements;

namespace TwoLayerChainSim.Studies.Running.Faults;

/// <summary>What the passing faults add to the user's episodes: the difference of a run with and one without.</summary>
/// <param name="Ends">The last episodes over which the difference is averaged.</param>
/// <remarks>The means of a run without lasting faults have that cost, and all means must be comparable.</remarks>
internal sealed record PassingCost(EndedRun Hit, EndedRun Spared, IEnumerable<int> Ends)
{
    /// <param name="asked">The episodes of the user's run.</param>
    /// <param name="rotation">The episodes after which the timeouts of the lasting faults recur.</param>
    /// <remarks>
    /// A passing fault shifts the turns, and so may move a lasting timeout across the end of a run. The difference is
    /// therefore the mean over the ends in one rotation.
    /// </remarks>
    public static PassingCost Simulate(
        ResolvedScenario scenario, EpisodeReport[] asked, int rotation, Func<RunChange, EndedRun> execute)
    {
        var (episodes, faults) = (scenario.Settings.Episodes, scenario.Settings.World.Faults);
        var passing = new PassingFaults(scenario, asked);
        EndedRun Execute(Func<FaultSpec, FaultSpec> change, bool isAfterElection) => execute(new(
            episodes + rotation - 1,
            world => world with { Faults = faults.Change(change), StartsAfterElection = isAfterElection }));
        FaultSpec Limit(FaultSpec fault) => rotation > 1 ? passing.Confine(fault) : fault;

        // An election moves the later episodes, so both runs start after it, unless they would then miss a stall.
        var hit = Execute(Limit, isAfterElection: !scenario.RotatesLeaders);
        var missesStall = passing.CountOnVotes(hit.Reports) < passing.CountOnVotes(asked);
        hit = missesStall ? Execute(Limit, isAfterElection: false) : hit;
        var spared = Execute(
            fault => KeepEpisodes(passing.Remove(fault), hit.Reports), hit.Run.World.Options.StartsAfterElection);
        return new(hit, spared, Enumerable.Range(episodes, rotation));
    }

    /// <param name="measure">Returns the amounts of a run up to an episode, per episode of the user's.</param>
    public Measurement[] AddTo(Measurement[] means, Func<EndedRun, int, IEnumerable<Measurement>> measure)
    {
        var costs = (
            from last in Ends
            from cost in measure(Hit, last).Join(
                measure(Spared, last), Identify, Identify, (one, other) => one with { Value = one.Value - other.Value })
            select cost).ToLookup(Identify, cost => cost.Value);
        return
        [
            .. from mean in means
               let cost = costs[Identify(mean)].Average() ?? 0
               select mean.Value is { } value ? mean with { Value = Math.Max(0, value + cost) } : mean,
        ];

        static (string Metric, string Task) Identify(Measurement one) => (one.Metric.Name, one.Task);
    }

    /// <summary>Lists the episodes of <see cref="Hit"/>, each with its share of the global chain's cost.</summary>
    /// <remarks>A lasting timeout may have moved into an episode, so its own difference is only a weight.</remarks>
    public IEnumerable<(EpisodeReport Report, double OwnSeconds, double ShareSeconds)> ShareVotes(PassingFaults passing)
    {
        static double GetVote(EpisodeReport report) => report.Delay.GlobalChain.TotalSeconds;
        var pairs = Hit.Reports.Join(
            Spared.Reports, one => (one.Task, one.Episode), other => (other.Task, other.Episode),
            (one, other) => (Report: one, Added: GetVote(one) - GetVote(other)))
            .Select(pair => (pair.Report, pair.Added, Own: passing.Hit(pair.Report) ? Math.Max(0, pair.Added) : 0));
        return
            from task in pairs.GroupBy(pair => pair.Report.Task)
            let cost = Ends.Average(last => task.Where(pair => pair.Report.Episode <= last).Sum(pair => pair.Added))
            let total = task.Sum(pair => pair.Own)
            from pair in task
            select (pair.Report, pair.Own, total == 0 ? 0 : Math.Max(0, cost) * pair.Own / total);
    }

    /// <summary>Ties a timed lasting fault to the episodes that it has hit, which end sooner without a stall.</summary>
    private static FaultSpec KeepEpisodes(FaultSpec fault, List<EpisodeReport> reports)
    {
        if (fault.Window == FaultWindow.Always)
        {
            return fault;
        }

        // A site that fails in an episode delays that episode already.
        Func<FaultSpec, EpisodeReport, bool> hits = fault.IsOutage ? PassingFaults.Touches : PassingFaults.Covers;
        return reports.Where(report => hits(fault, report)).Min(report => (int?)report.Episode) is { } first
            ? fault with { Window = FaultWindow.Always, FirstEpisode = first }
            : fault.TurnOff();
    }
}
