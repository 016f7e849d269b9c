using TwoLayerChainSim.Model.Consensus.Misbehaviour;

namespace TwoLayerChainSim.Studies.Running;

/// <summary>The episodes that stand for a long operation with the lasting faults.</summary>
/// <param name="Faults">The faults of a run that has those episodes.</param>
/// <param name="Onset">The last episode that the onset of a fault can delay.</param>
/// <param name="Rotation">The number of episodes after which the delays recur.</param>
internal sealed record RecoveryWindow(FaultPlan Faults, int Onset, int Rotation)
{
    /// <summary>Returns whether a run has lasting faults that its design can notice.</summary>
    /// <remarks>A total load has its own steady state. Without a committee of sites, only an outage acts.</remarks>
    public static bool IsNeeded(ResolvedScenario scenario, SchemeRun run) =>
        run.World.Options is { Transactions.Total: 0, Faults.Faults.IsEmpty: false }
        && LastingFaults.ListDue(scenario).Any(fault => fault.IsOutage || run.World.MecChains.Count > 0);

    /// <summary>Examines a run with the user's faults; null if a lasting one has not begun, or another ends.</summary>
    public static RecoveryWindow? FindOwn(ResolvedScenario scenario, SchemeRun run, List<EpisodeReport> reports) =>
        LastingFaults.ListDue(scenario).All(fault => FindOnset(fault, reports) is not null)
        && !scenario.Settings.World.Faults.Faults.Any(fault => fault is { Ends: true, IsNothing: false })
            ? Examine(scenario, run, reports)
            : null;

    /// <summary>Runs the lasting faults alone, up to their onset.</summary>
    public static RecoveryWindow Simulate(ResolvedScenario scenario, Func<RunChange, EndedRun> execute)
    {
        var faults = LastingFaults.Settle(scenario);
        var lastOnset = faults.ListLasting(scenario.Settings.World.MecNodes).Max(fault => fault.FirstEpisode);
        var (run, reports, _) = execute(new(Math.Max(1, lastOnset), world => world with { Faults = faults }));
        return Examine(scenario, run, reports);
    }

    public WorldOptions Apply(WorldOptions world) => world with { Faults = Faults };

    private static RecoveryWindow Examine(ResolvedScenario scenario, SchemeRun run, List<EpisodeReport> reports)
    {
        var (world, last) = (run.World, reports[^1]);
        var faults = world.Options.Faults;
        var onset = faults.ListLasting(world.Options.MecNodes).Max(fault => FindOnset(fault, reports)) ?? last.Episode;

        // No leaders take turns in a chain that has stopped.
        var rotation = last.Counts.Aggregated == 0
            ? 1
            : LastingFaults.CountRotation(
                scenario, site => world.Faults.IsDown(site, last.Episode, world.Simulator.Now));
        return new(faults, onset, rotation);
    }

    /// <remarks>A fault that begins after an episode's vote delays the next one.</remarks>
    private static int? FindOnset(FaultSpec fault, List<EpisodeReport> reports) => reports
        .Find(report => report.Episode >= fault.FirstEpisode && report.EndedAt > fault.Window.Start)
        ?.Episode + (fault.Window.Start > SimTime.Zero ? 1 : 0);
}
