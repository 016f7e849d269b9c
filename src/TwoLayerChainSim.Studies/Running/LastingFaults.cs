using MathNet.Numerics;
using TwoLayerChainSim.Model.Consensus;
using TwoLayerChainSim.Model.Consensus.Misbehaviour;
using TwoLayerChainSim.Model.Schemes.World.Shards;

namespace TwoLayerChainSim.Studies.Running;

/// <summary>The faults that keep certain sites from leading for good, and the period of their delays.</summary>
internal static class LastingFaults
{
    /// <summary>The longest rotation of the leaders that a run is lengthened to cover.</summary>
    public const int MaxRotation = 256;

    /// <summary>The timed episodes per episode of warm-up, which is the first fifth of a run on shared sites.</summary>
    public const int TimedPerWarmUp = 4;

    /// <summary>The rotations that are timed if leaders are drawn, or if the length of one is unknown.</summary>
    private const int UnevenRotations = 4;

    public static IEnumerable<FaultSpec> List(ResolvedScenario scenario) =>
        scenario.Settings.World.Faults.ListLasting(scenario.Settings.World.MecNodes);

    /// <summary>Lists those that are due within the episodes, or at any time.</summary>
    public static IEnumerable<FaultSpec> ListDue(ResolvedScenario scenario) =>
        List(scenario).Where(fault => fault.FirstEpisode <= scenario.Settings.Episodes);

    /// <summary>Returns the faults of the long operation alone, which all begin with an episode.</summary>
    public static FaultPlan Settle(ResolvedScenario scenario)
    {
        return new(ImmutableArray.CreateRange(scenario.Settings.World.Faults.Faults, SettleOne));

        // A fault keeps its place in the list, which names its random streams.
        FaultSpec SettleOne(FaultSpec fault) =>
            fault.Ends || fault.FirstEpisode > scenario.Settings.Episodes ? fault with { LastEpisode = 0 }
            : fault.Window == FaultWindow.Always ? fault
            : fault with { Window = FaultWindow.Always, FirstEpisode = Math.Max(2, fault.FirstEpisode) };
    }

    /// <summary>Returns whether a run has had every lasting fault, and none that ends.</summary>
    public static bool IsSettled(ResolvedScenario scenario, IReadOnlyList<EpisodeReport> reports) =>
        ListDue(scenario).All(fault => FindOnset(fault, reports) is not null)
        && !scenario.Settings.World.Faults.Faults.Any(fault => fault is { Ends: true, IsNothing: false });

    /// <summary>Finds the last episode that the onset can delay, and the rotation that follows it.</summary>
    /// <param name="run">A run for which <see cref="IsSettled"/> holds, or one with the settled faults.</param>
    /// <returns>Null if no such fault has begun, or if the run has no time of its own after it.</returns>
    public static (int Onset, int Rotation)? FindRecovery(
        ResolvedScenario scenario, SchemeRun run, IReadOnlyList<EpisodeReport> reports)
    {
        var world = run.World.Options;
        var onset = world.Faults.ListLasting(world.MecNodes).Max(fault => FindOnset(fault, reports));
        if (onset is null || !CanRecover(run, reports))
        {
            return null;
        }

        var rotation = CountRotation(
            scenario, site => run.World.Faults.IsDown(site, reports[^1].Episode, run.World.Simulator.Now));
        return rotation <= MaxRotation ? (onset.Value, rotation) : null;
    }

    /// <summary>A total load has its own steady state. A chain that stopped has no time.</summary>
    public static bool CanRecover(SchemeRun run, IReadOnlyList<EpisodeReport> reports) =>
        run.World is { MecChains.Count: > 0, Options.Transactions.Total: 0 } && reports[^1].Counts.Aggregated > 0;

    /// <summary>Counts the episodes in which each leader has its share of the turns; 1 if the leader stays.</summary>
    /// <param name="isDown">Tells the sites that the outages have hit in a run; null before a run.</param>
    public static int CountRotation(ResolvedScenario scenario, Func<int, bool>? isDown = null)
    {
        if (!scenario.RotatesLeaders)
        {
            return 1;
        }

        var world = scenario.Settings.World;
        var protocol = scenario[scenario.ConsensusKey!].Value.Text;
        var committee = ConsensusCatalog.FindCommittee(protocol);
        var hasKnownVictims = List(scenario).All(
            fault => isDown is null ? fault.Kind == MecOutage.Entry && !fault.Select.Nodes.IsEmpty : fault.IsOutage);
        isDown ??= site => List(scenario).Any(fault => fault.Select.Nodes.Contains(site));
        int[] periods =
        [
            .. from sites in ShardLayout.ListSites(world)
               let members = ShardLayout.SelectValidators(sites, world.Gmuc.CountValidators(sites.Length))
               let faulty = hasKnownVictims ? members.Count(isDown) : CountFaulty()
               where faulty > 0
               select CountPeriod(members.Length, faulty),
        ];

        // An episode waits for all of its shards, whose rotations can differ.
        var longest = periods.DefaultIfEmpty(1).Max();
        var common = periods.Distinct().Aggregate(
            1L, (multiple, period) => Math.Min(int.MaxValue, Euclid.LeastCommonMultiple(multiple, period)));
        return !hasKnownVictims ? longest
            : common <= MaxRotation ? (int)common
            : longest * Math.Max(1, MaxRotation / longest);

        int CountFaulty() => List(scenario).Sum(fault => fault.CountFaultySites(world.MecNodes));

        int CountPeriod(int members, int faulty)
        {
            if (!world.FollowsProposer(protocol))
            {
                return committee.DrawsLeaders ? UnevenRotations * members : members;
            }

            // A failed leader shares its block with the one that succeeds it.
            var isCounted = hasKnownVictims || !List(scenario).Any(fault => fault.CutsBackhaul);
            return isCounted ? members - Math.Min(faulty, committee.Faults(members)) : UnevenRotations * members;
        }
    }

    /// <remarks>A fault that begins after an episode's vote delays the next one.</remarks>
    private static int? FindOnset(FaultSpec fault, IEnumerable<EpisodeReport> reports) => reports
        .FirstOrDefault(report => report.Episode >= fault.FirstEpisode && report.EndedAt > fault.Window.Start)
        ?.Episode + (fault.Window.Start > SimTime.Zero ? 1 : 0);
}
