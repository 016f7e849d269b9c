using TwoLayerChainSim.Model.Consensus.Misbehaviour;

namespace TwoLayerChainSim.Studies.Running;

/// <summary>The episodes that stand for a long operation with the lasting faults.</summary>
/// <param name="Faults">The faults of a run that has those episodes.</param>
/// <param name="Onset">The last episode that the onset of a fault can delay.</param>
/// <param name="Rotation">The number of episodes after which the delays recur.</param>
internal sealed record RecoveryWindow(FaultPlan Faults, int Onset, int Rotation)
{
    /// <summary>Returns whether a run has lasting faults that its design can notice, and has not stopped.</summary>
    /// <remarks>A total load has its own steady state.</remarks>
    public static bool IsNeeded(ResolvedScenario scenario, SchemeRun run, List<EpisodeReport> reports) =>
        run.World.Options is { Transactions.Total: 0, Faults.Faults.IsEmpty: false }
        && LastingFaults.AreNoticed(scenario) && reports[^1].Counts.Aggregated > 0;

    /// <summary>Examines the user's run; null unless it has a whole rotation of the long operation.</summary>
    public static RecoveryWindow? FindOwn(
        ResolvedScenario scenario, SchemeRun run, List<EpisodeReport> reports, int warmUpEpisodes = 0)
    {
        var isSettled = scenario.Settings.World.Faults.Faults.All(
            fault => LastingFaults.Stays(scenario, fault, reports[^1]) == FindOnset(fault, reports).HasValue);
        var window = isSettled ? Examine(scenario, run, reports) : null;
        return window?.CountTimed(scenario, warmUpEpisodes) > 0 ? window : null;
    }

    /// <summary>Runs the faults of the long operation alone, up to their onset.</summary>
    /// <param name="last">The last episode of the user's run.</param>
    public static RecoveryWindow Simulate(
        ResolvedScenario scenario, EpisodeReport last, Func<RunChange, EndedRun> execute)
    {
        var faults = LastingFaults.Settle(scenario, last);
        var lastOnset = faults.Faults.Where(fault => !fault.IsNothing).Max(fault => fault.FirstEpisode);
        var (run, reports, _) = execute(new(lastOnset, world => world with { Faults = faults }));
        return Examine(scenario, run, reports);
    }

    /// <summary>Counts the user's last episodes that make whole rotations after the onset.</summary>
    public int CountTimed(ResolvedScenario scenario, int warmUpEpisodes) =>
        (scenario.Settings.Episodes - Math.Max(Onset, warmUpEpisodes)) / Rotation * Rotation;

    public WorldOptions Apply(WorldOptions world) => world with { Faults = Faults };

    private static RecoveryWindow Examine(ResolvedScenario scenario, SchemeRun run, List<EpisodeReport> reports)
    {
        var (world, last) = (run.World, reports[^1]);
        var faults = world.Options.Faults;
        var onset = faults.Faults.Max(fault => FindOnset(fault, reports)) ?? last.Episode;

        // No leaders take turns in a chain that has stopped.
        var rotation = last.Counts.Aggregated == 0
            ? 1
            : LastingFaults.CountRotation(
                scenario, site => world.Faults.IsDown(site, last.Episode, world.Simulator.Now));
        return new(faults, onset, rotation);
    }

    /// <remarks>A fault that begins after an episode's vote delays the next one.</remarks>
    private static int? FindOnset(FaultSpec fault, List<EpisodeReport> reports) => reports
        .Find(report => !fault.IsNothing && report.Episode >= fault.FirstEpisode && report.EndedAt > fault.Window.Start)
        ?.Episode + (fault.Window.Start > SimTime.Zero ? 1 : 0);
}
