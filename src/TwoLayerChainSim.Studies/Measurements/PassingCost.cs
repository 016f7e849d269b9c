using TwoLayerChainSim.Model.Consensus.Misbehaviour;
using TwoLayerChainSim.Studies.Running;

namespace TwoLayerChainSim.Studies.Measurements;

/// <summary>What the faults of sites that end add to the means of the user's episodes.</summary>
/// <remarks>The means of a run without lasting faults have that cost, and all means must be comparable.</remarks>
internal static class PassingCost
{
    /// <summary>Returns whether such a fault may have acted on an episode.</summary>
    public static bool Hits(ResolvedScenario scenario, EpisodeReport report) =>
        LastingFaults.ListPassing(scenario).Any(fault => RecoveryWindow.Touches(fault, report));

    /// <summary>Adds the difference between a run with these faults and one without.</summary>
    /// <param name="asked">The episodes of the user's run.</param>
    /// <param name="execute">Executes as many episodes in a changed world.</param>
    /// <param name="measure">Returns the means of a run.</param>
    public static Measurement[] Add(
        Measurement[] means, ResolvedScenario scenario, EpisodeReport[] asked,
        Func<Func<WorldOptions, WorldOptions>, EndedRun> execute, Func<EndedRun, IEnumerable<Measurement>> measure)
    {
        var passing = LastingFaults.ListPassing(scenario).ToHashSet();
        int CountMet(IEnumerable<EpisodeReport> reports) =>
            passing.Count(fault => reports.Any(report => RecoveryWindow.Touches(fault, report)));
        if (CountMet(asked) == 0)
        {
            return means;
        }

        // A stall can hide an election, so both runs start after it, unless they would then end before a fault.
        var hit = execute(world => world with { StartsAfterElection = true });
        hit = CountMet(hit.Reports) < CountMet(asked) ? execute(world => world) : hit;
        var others = ImmutableArray.CreateRange(
            scenario.Settings.World.Faults.Faults,
            fault => passing.Contains(fault) ? fault.TurnOff() : KeepEpisodes(fault, hit.Reports));
        var spared = execute(world =>
            world with { Faults = new(others), StartsAfterElection = hit.Run.World.Options.StartsAfterElection });
        var costs = measure(hit)
            .Join(measure(spared), Identify, Identify, (with, without) => (Identify(with), with.Value - without.Value))
            .ToDictionary();
        return
        [
            .. from mean in means
               let cost = costs.GetValueOrDefault(Identify(mean)) ?? 0
               select mean.Value is { } value ? mean with { Value = Math.Max(0, value + cost) } : mean,
        ];

        static (string Metric, string Task) Identify(Measurement one) => (one.Metric.Name, one.Task);
    }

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
