using TwoLayerChainSim.Engine.Numerics;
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
        var isSettled = LastingFaults.List(scenario).All(fault => FindOnset(fault, reports) is not null)
            && LastingFaults.ListPassing(scenario).All(fault => FindOnset(fault, reports) is null);
        var window = isSettled ? Examine(scenario, run, reports) : null;
        return window?.CountTimed(scenario, warmUpEpisodes) > 0 ? window : null;
    }

    /// <summary>Runs the lasting faults alone, up to their onset.</summary>
    public static RecoveryWindow Simulate(ResolvedScenario scenario, Func<RunChange, EndedRun> execute)
    {
        var faults = LastingFaults.Settle(scenario);
        var lastOnset = faults.ListLasting(scenario.Settings.World.MecNodes).Max(fault => fault.FirstEpisode);
        var (run, reports, _) = execute(new(lastOnset, world => world with { Faults = faults }));
        return Examine(scenario, run, reports);
    }

    /// <summary>Returns whether a fault was on when an episode began.</summary>
    public static bool IsOn(FaultSpec fault, EpisodeReport report) =>
        fault.MayBeOn(report.Episode, report.EndedAt - report.Delay.Total, report.EndedAt - report.Delay.Total);

    /// <summary>Adds the faults that hit no sites, in the same share of the episodes as in the user's run.</summary>
    /// <remarks>A longer rotation would otherwise dilute them, and so favour its protocol.</remarks>
    /// <param name="asked">The episodes of that run.</param>
    public RecoveryWindow AddOtherFaults(
        ResolvedScenario scenario, IReadOnlyList<EpisodeReport> asked, int warmUp, int timed)
    {
        var (world, episodes) = (scenario.Settings.World, scenario.Settings.Episodes);
        var skipped = Math.Min(Onset, episodes - 1);
        return this with { Faults = new([.. world.Faults.Faults.Zip(Faults.Faults, Stretch)]) };

        int Scale(int episode) => warmUp + Rounding.Nearest((double)timed * (episode - skipped) / (episodes - skipped));

        FaultSpec Stretch(FaultSpec typed, FaultSpec settled)
        {
            int[] hit = [.. from one in asked where one.Episode > skipped && IsOn(typed, one) select one.Episode];
            return hit.Length == 0 || typed.HitsSites(world.MecNodes) ? settled : typed with
            {
                Window = FaultWindow.Always,
                FirstEpisode = hit.Min() == skipped + 1 ? 1 : Scale(hit.Min() - 1) + 1,
                LastEpisode = hit.Max() >= episodes ? FaultSpec.MaxEpisode : Scale(hit.Max()),
            };
        }
    }

    /// <summary>Counts the user's last episodes that make whole rotations after the onset.</summary>
    public int CountTimed(ResolvedScenario scenario, int warmUpEpisodes) =>
        (scenario.Settings.Episodes - Math.Max(Onset, warmUpEpisodes)) / Rotation * Rotation;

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
