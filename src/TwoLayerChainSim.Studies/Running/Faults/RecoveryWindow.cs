using MathNet.Numerics;
using TwoLayerChainSim.Engine.Numerics;
using TwoLayerChainSim.Model.Consensus.Misbehaviour;

namespace TwoLayerChainSim.Studies.Running.Faults;

/// <summary>The episodes that stand for a long operation with the lasting faults.</summary>
/// <param name="Faults">The faults of a run that has those episodes.</param>
/// <param name="Onset">The last episode that the onset of a fault can delay.</param>
/// <param name="Rotation">The number of episodes after which the delays recur.</param>
internal sealed record RecoveryWindow(FaultPlan Faults, int Onset, int Rotation)
{
    /// <summary>The parts of the window, in order. A new one begins when another fault comes or goes.</summary>
    public ImmutableArray<Phase> Phases { get; private init; } = [];

    /// <summary>The episodes before the first timed one.</summary>
    public int WarmUp => Phases[0].Timed.After;

    public int LastEpisode => Phases[^1].Timed.Last;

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
        var isSettled = LastingFaults.List(scenario).All(fault => FindOnset(fault, reports) is not null)
            && LastingFaults.ListPassing(scenario).All(fault => FindOnset(fault, reports) is null)
            && LastingFaults.ListOthers(scenario).All(
                fault => reports.All(one => Covers(fault, one)) || !reports.Any(one => Touches(fault, one)));
        if (!isSettled)
        {
            return null;
        }

        var window = Examine(scenario, own);
        var timed = (episodes - Math.Max(window.Onset, warmUpEpisodes)) / window.Rotation * window.Rotation;
        var phase = new Phase(Asked: new(warmUpEpisodes, episodes), Timed: new(episodes - timed, episodes));
        return timed > 0 ? window with { Phases = [phase] } : null;
    }

    /// <summary>Returns whether the devices have traces, so that an episode's time depends on its date.</summary>
    public static bool HasTraces(SchemeRun run) =>
        (run.World.Options.DeviceTraces ?? run.World.Options.MeasuredRates) is not null;

    /// <summary>Lays out the user's episodes under the lasting faults, with a working site as the leader.</summary>
    /// <remarks>Timeouts would move the clock of each protocol to other traces and other timed faults.</remarks>
    /// <param name="keepsOnsets">False to give every episode all lasting faults.</param>
    public static RecoveryWindow AvoidTimeouts(ResolvedScenario scenario, bool keepsOnsets = false)
    {
        var (all, leaders) = (new Episodes(0, scenario.Settings.Episodes), scenario.Settings.World.Chain.Leader);
        return new(LastingFaults.SpareVotes(scenario, beginAtOnce: !keepsOnsets), Onset: 0, Rotation: all.Count)
        {
            Phases = [new(Asked: all, Timed: all)],
            SettledLeaders = HasRecurringTimeouts(scenario) ? LeaderOrder.Elected : leaders,
        };
    }

    /// <summary>Returns whether a faulty site may be the first to propose more than once.</summary>
    public static bool HasRecurringTimeouts(ResolvedScenario scenario) => LastingFaults.ListOfSites(scenario).Any()
        && (scenario.RotatesLeaders || scenario.Settings.World.Chain.Leader == LeaderOrder.First);

    /// <summary>Lays out a further run, after a short one that shows the onset and the rotation.</summary>
    /// <param name="asked">The episodes of the user's run.</param>
    /// <param name="schedule">Returns the warm-up, and the timed episodes for phases of the given lengths.</param>
    public static RecoveryWindow Simulate(
        ResolvedScenario scenario, IReadOnlyList<EpisodeReport> asked, Func<RunChange, EndedRun> execute,
        Func<RecoveryWindow, int[], (int WarmUp, int[] Timed)> schedule, int warmUpEpisodes = 0)
    {
        var faults = LastingFaults.Settle(scenario);
        var lastOnset = faults.ListLasting(scenario.Settings.World.MecNodes).Max(fault => fault.FirstEpisode);
        var window = Examine(scenario, execute(new(lastOnset, world => world with { Faults = faults })));
        var counted = DateEpisodes(scenario, asked, execute)
            .Where(report => report.Episode > warmUpEpisodes && report.Episode <= scenario.Settings.Episodes);
        return window.AddOtherFaults(scenario, [.. counted], schedule);
    }

    /// <summary>Returns whether a fault acts on a whole episode.</summary>
    public static bool Covers(FaultSpec fault, EpisodeReport report)
    {
        var start = report.EndedAt - report.Delay.Total;
        return fault.MayBeOn(report.Episode, start, start)
            && (fault.Kind.LastsEpisodes || fault.Window.End >= report.EndedAt);
    }

    /// <summary>Returns whether a fault may act on any part of an episode.</summary>
    public static bool Touches(FaultSpec fault, EpisodeReport report) =>
        fault.MayBeOn(report.Episode, report.EndedAt - report.Delay.Total, report.EndedAt);

    /// <summary>Rounds a number of episodes up to whole rotations.</summary>
    public int RoundUp(int episodes) => Rotation * Rounding.Up((double)episodes / Rotation);

    /// <summary>Returns whole rotations in proportion to some lengths, with at least a number of episodes.</summary>
    public int[] Scale(int[] lengths, int least)
    {
        var unit = (int)Euclid.GreatestCommonDivisor([.. lengths.Select(length => (long)length)]);
        var perUnit = RoundUp(Rounding.Up((double)least * unit / lengths.Sum()));
        return [.. lengths.Select(length => length / unit * perUnit)];
    }

    public WorldOptions Apply(WorldOptions world) => SettledLeaders is { } leaders
        ? world with { Faults = Faults, StartsAfterElection = true, Chain = world.Chain with { Leader = leaders } }
        : world with { Faults = Faults };

    /// <summary>Adds the other faults. Each phase of the user's run gets whole rotations.</summary>
    private RecoveryWindow AddOtherFaults(
        ResolvedScenario scenario, EpisodeReport[] counted,
        Func<RecoveryWindow, int[], (int WarmUp, int[] Timed)> schedule)
    {
        var (world, others) = (scenario.Settings.World, LastingFaults.ListOthers(scenario).ToHashSet());
        var spans = world.Faults.Faults
            .Select(fault => FindSpan(others.Contains(fault) ? counted.Where(one => Covers(fault, one)) : []))
            .ToArray();
        int[] bounds =
        [
            .. spans.Append(FindSpan(counted)).OfType<Episodes>()
                .SelectMany(span => new[] { span.After, span.Last }).Distinct().Order(),
        ];
        Episodes[] parts = [.. bounds.Zip(bounds.Skip(1), (after, last) => new Episodes(after, last))];
        var (end, timed) = schedule(this, [.. parts.Select(part => part.Count)]);
        ImmutableArray<Phase> phases =
            [.. parts.Zip(timed, (part, count) => new Phase(part, Timed: new(end, end += count)))];
        return this with { Faults = new([.. Faults.Faults.Select(Stretch)]), Phases = phases };

        FaultSpec Stretch(FaultSpec settled, int index) => spans[index] is not { } span ? settled
            : world.Faults.Faults[index] with
            {
                Window = FaultWindow.Always,
                FirstEpisode = span.After == bounds[0] ? 1 : phases[bounds.IndexOf(span.After)].Timed.After + 1,
                LastEpisode = span.Last == bounds[^1]
                    ? FaultSpec.MaxEpisode
                    : phases[bounds.IndexOf(span.Last)].Timed.After,
            };
    }

    /// <summary>Returns the episodes whose times decide what the other faults hit.</summary>
    private static IReadOnlyList<EpisodeReport> DateEpisodes(
        ResolvedScenario scenario, IReadOnlyList<EpisodeReport> asked, Func<RunChange, EndedRun> execute) =>
        LastingFaults.ListOthers(scenario).All(fault => fault.Window == FaultWindow.Always)
            ? asked
            : execute(new(scenario.Settings.Episodes, AvoidTimeouts(scenario, keepsOnsets: true).Apply)).Reports;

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
        return new(faults, onset ?? last.Episode, rotation);
    }

    /// <remarks>The last episode of a chain that goes on may have lost its block by chance.</remarks>
    private static bool IsAtStandstill(EndedRun ended) =>
        ended.Reports[^1].Counts is { Aggregated: 0 } counts && (counts.Lost == 0 || ended.HasStopped);

    /// <remarks>A fault that begins after an episode's vote delays the next one.</remarks>
    private static int? FindOnset(FaultSpec fault, List<EpisodeReport> reports) => reports
        .Find(report => report.Episode >= fault.FirstEpisode && report.EndedAt > fault.Window.Start)
        ?.Episode + (fault.Window.Start > SimTime.Zero ? 1 : 0);

    private static Episodes? FindSpan(IEnumerable<EpisodeReport> reports) =>
        reports.Select(report => report.Episode).Order().ToArray() is [var first, ..] all
            ? new(first - 1, all[^1])
            : null;

    /// <summary>The episodes after one, and up to another.</summary>
    internal sealed record Episodes(int After, int Last)
    {
        public int Count => Last - After;
    }

    /// <summary>Episodes of the user's run that have the same faults, and the timed ones that stand for them.</summary>
    internal sealed record Phase(Episodes Asked, Episodes Timed);
}
