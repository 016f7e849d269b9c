using TwoLayerChainSim.Engine.Numerics;
using TwoLayerChainSim.Model.Consensus.Misbehaviour;

namespace TwoLayerChainSim.Studies.Running.Faults;

/// <summary>The episodes that stand for a long operation with the lasting faults.</summary>
/// <param name="Faults">The faults of a run that has those episodes.</param>
/// <param name="Onset">The last episode that the onset of a fault can delay.</param>
/// <param name="Rotation">The number of episodes after which the delays recur.</param>
internal sealed record RecoveryWindow(FaultPlan Faults, int Onset, int Rotation)
{
    /// <summary>The episodes before the first timed one.</summary>
    public int WarmUp { get; init; }

    public int LastEpisode { get; init; }

    /// <summary>The rule of leaders in a run that starts after their election; null for the scenario's run.</summary>
    private LeaderOrder? SettledLeaders { get; init; }

    /// <summary>Returns whether a run has lasting faults that its design can notice, and has not stopped.</summary>
    /// <remarks>A total load has its own steady state.</remarks>
    public static bool IsNeeded(ResolvedScenario scenario, EndedRun own) =>
        own.Run.World.Options is { Transactions.Total: 0, Faults.Faults.IsEmpty: false }
        && LastingFaults.AreNoticed(scenario) && !IsAtStandstill(own);

    /// <summary>Examines the user's run; null unless it has a whole rotation of the long operation.</summary>
    public static RecoveryWindow? FindOwn(ResolvedScenario scenario, EndedRun own, int warmUpEpisodes = 0)
    {
        var (reports, episodes) = (own.Reports, scenario.Settings.Episodes);
        if (LastingFaults.List(scenario).Any(fault => FindOnset(fault, reports) is null)
            || new PassingFaults(scenario, reports).AreMet)
        {
            return null;
        }

        var window = Examine(scenario, own);
        var timed = (episodes - Math.Max(window.Onset, warmUpEpisodes)) / window.Rotation * window.Rotation;
        return timed > 0 ? window with { WarmUp = episodes - timed, LastEpisode = episodes } : null;
    }

    /// <summary>Returns whether the devices have traces, so that an episode's time depends on its date.</summary>
    public static bool HasTraces(SchemeRun run) =>
        (run.World.Options.DeviceTraces ?? run.World.Options.MeasuredRates) is not null;

    /// <summary>Lays out the user's episodes under the lasting faults, with a working site as the leader.</summary>
    /// <remarks>Timeouts would move the clock of each protocol to other traces and other timed faults.</remarks>
    /// <param name="keepsOnsets">False to give every episode all lasting faults.</param>
    public static RecoveryWindow AvoidTimeouts(
        ResolvedScenario scenario, PassingFaults passing, bool keepsOnsets = false)
    {
        var (episodes, leaders) = (scenario.Settings.Episodes, scenario.Settings.World.Chain.Leader);
        return new(LastingFaults.SpareVotes(scenario, beginAtOnce: !keepsOnsets, passing.Remove), Onset: 0, episodes)
        {
            LastEpisode = episodes,
            SettledLeaders = HasRecurringTimeouts(scenario) ? LeaderOrder.Elected : leaders,
        };
    }

    /// <summary>Returns whether a faulty site may be the first to propose more than once.</summary>
    public static bool HasRecurringTimeouts(ResolvedScenario scenario) => LastingFaults.ListOfSites(scenario).Any()
        && (scenario.RotatesLeaders || scenario.Settings.World.Chain.Leader == LeaderOrder.First);

    /// <summary>Finds the onset and the rotation of a further run by a short one.</summary>
    public static RecoveryWindow Simulate(
        ResolvedScenario scenario, PassingFaults passing, Func<RunChange, EndedRun> execute)
    {
        var alone = LastingFaults.Settle(scenario, keep: fault => fault.TurnOff());
        var lastOnset = alone.ListLasting(scenario.Settings.World.MecNodes).Max(fault => fault.FirstEpisode);
        var window = Examine(scenario, execute(new(lastOnset, world => world with { Faults = alone })));
        return window with { Faults = LastingFaults.Settle(scenario, passing.Remove) };
    }

    /// <summary>Rounds a number of episodes up to whole rotations.</summary>
    public int RoundUp(int episodes) => Rotation * Rounding.Up((double)episodes / Rotation);

    public WorldOptions Apply(WorldOptions world) => SettledLeaders is { } leaders
        ? world with { Faults = Faults, StartsAfterElection = true, Chain = world.Chain with { Leader = leaders } }
        : world with { Faults = Faults };

    private static RecoveryWindow Examine(ResolvedScenario scenario, EndedRun ended)
    {
        var (world, last) = (ended.Run.World, ended.Reports[^1]);
        var faults = world.Options.Faults;
        var onset = faults.ListLasting(world.Options.MecNodes).Max(fault => FindOnset(fault, ended.Reports));

        // No leaders take turns in a chain that has stopped.
        var rotation = IsAtStandstill(ended)
            ? 1
            : LastingFaults.CountRotation(
                scenario, site => world.Faults.IsDown(site, last.Episode, world.Simulator.Now));
        var window = new RecoveryWindow(faults, onset ?? last.Episode, rotation);

        // The blocks of concurrent tasks take their turns in a pattern that one rotation does not cover.
        return rotation > 1 && world.Options.Tasks > 1
            ? window with { Rotation = window.RoundUp(LastingFaults.MinConcurrentEpisodes) }
            : window;
    }

    /// <remarks>The last episode of a chain that goes on may have lost its block by chance.</remarks>
    private static bool IsAtStandstill(EndedRun ended) =>
        ended.Reports[^1].Counts is { Aggregated: 0 } counts && (counts.Lost == 0 || ended.HasStopped);

    /// <remarks>A fault that begins after an episode's vote delays the next one.</remarks>
    private static int? FindOnset(FaultSpec fault, List<EpisodeReport> reports) => reports
        .Find(report => report.Episode >= fault.FirstEpisode && report.EndedAt > fault.Window.Start)
        ?.Episode + (fault.Window.Start > SimTime.Zero ? 1 : 0);
}
