using TwoLayerChainSim.Engine.Numerics;
using TwoLayerChainSim.Model.Consensus.Misbehaviour;
using TwoLayerChainSim.Model.World.Traces;
using TwoLayerChainSim.Scenarios.Options;
using TwoLayerChainSim.Studies.Grids.Forecasts;
using TwoLayerChainSim.Studies.Running;
using TwoLayerChainSim.Studies.Running.Faults;

namespace TwoLayerChainSim.Commands.Plan.Questions;

/// <summary>The changes by which the short runs of a plan stand for a long operation.</summary>
internal static class LongOperation
{
    /// <summary>The longest rotation that a run covers in a test, whose many random starts reach all leaders.</summary>
    private const int MaxTestedRotation = 32;

    /// <summary>Returns whether runs last whole rotations of the leaders, because some of them are faulty.</summary>
    public static bool CoversRotations(ResolvedScenario scenario) =>
        IsLengthened(scenario) && LastingFaults.Recur(scenario);

    /// <summary>Returns whether runs time only the episodes after the onset of lasting faults.</summary>
    public static bool IsLengthened(ResolvedScenario scenario) =>
        OperatorQuestion.IsAsked(scenario) && !scenario.Trains
        && scenario.Settings.World.Load.TaskEpisodes == 0 && LastingFaults.List(scenario).Any()
        && (scenario.ConsensusKey is not null || LastingFaults.Recur(scenario));

    /// <summary>Lengthens a candidate's run, so that each site leads equally often in its timed episodes.</summary>
    public static PlannedRun Lengthen(PlannedRun run)
    {
        if (!IsLengthened(run.Scenario))
        {
            return run;
        }

        var settings = run.Scenario.Settings;
        var world = settings.World;
        var lastOnset = LastingFaults.List(run.Scenario).All(fault => fault.FirstEpisode == 1) ? 1 : 2;

        // The warm-up includes the onset, whose one-off costs do not recur.
        var timed = Math.Max(CountTimed(settings.Episodes), LastingFaults.TimedPerWarmUp * lastOnset);
        timed = Math.Max(timed, world.Tasks > 1 ? LastingFaults.MinConcurrentEpisodes : 1);

        var rotation = LastingFaults.CountRotation(run.Scenario);
        var isTested = settings.Plan.Confirm && settings.Plan.Deadline > SimDuration.Zero;
        if (!isTested || rotation <= MaxTestedRotation)
        {
            timed = rotation * Rounding.Up((double)timed / rotation);
        }

        var warmUp = timed / LastingFaults.TimedPerWarmUp;
        var episodes = Flag.Episodes.Set(warmUp + timed) with { Overlay = Overlay.Chosen };
        var longer = run.Scenario.With(episodes).Scenario ?? run.Scenario;
        return run with { Scenario = longer, Size = WorkEstimate.EstimateRun(longer) };
    }

    /// <summary>Counts the episodes of a run that follow its warm-up.</summary>
    public static int CountTimed(int episodes) => episodes - (episodes / (LastingFaults.TimedPerWarmUp + 1));

    /// <summary>Builds a run that lasts until a load of single transactions is measured.</summary>
    /// <param name="hasTargets">True if many runs test a target, so that each can start at another moment.</param>
    /// <param name="hasAllSitesUp">True to leave out the random outage of the factory's scenario.</param>
    /// <param name="asked">The user's episodes and faults, in place of the long operation; null for that.</param>
    public static SchemeRun CreateRun(
        RunFactory factory, int replication, bool hasTargets, bool hasAllSitesUp = false, RunChange? asked = null)
    {
        // The first replication stays as other commands run it, so that worst-link.yaml repeats its delay.
        var scenario = factory.Scenario;
        var hasRandomStart = hasTargets && replication > 0 && DependsOnStart(factory);
        var hasFaults = LastingFaults.List(scenario).Concat(LastingFaults.ListEndingOfSites(scenario)).Any()
            || scenario.Settings.Plan.Outages > 0;
        var change = hasRandomStart || hasFaults || asked is not null
            ? new RunChange(asked?.Episodes ?? scenario.Settings.Episodes, Change)
            : null;
        var run = factory.Create(replication, change: change);
        run.World.TransactionMeter?.ExtendsRun = asked is null;
        return run;

        WorldOptions Change(WorldOptions world)
        {
            world = hasAllSitesUp
                ? OutageRounds.RestoreSites(world)
                : OutageRounds.ChooseSites(world, scenario, replication);

            world = (asked?.World(world) ?? world) with { HasRandomStart = hasRandomStart };
            if (!hasFaults)
            {
                return world;
            }

            // The warm-up of a load includes the election, but does not wait for a late onset.
            if (asked is null && world.Transactions.Total > 0)
            {
                var isLate = LastingFaults.List(scenario)
                    .Any(fault => fault.FirstEpisode > 2 || fault.Window.Start > SimTime.Zero);
                return isLate ? world with { Faults = MoveOnsets(scenario, world.Faults) } : world;
            }

            // An election comes once, so it lies before a long operation. An end of its cause makes it no worse.
            var faults = asked is null ? MoveOnsets(scenario, world.Faults) : world.Faults;
            return world with { Faults = faults, StartsAfterElection = true, AvoidsEveryElection = true };
        }
    }

    /// <summary>Lets the lasting faults begin before the timed episodes.</summary>
    /// <remarks>An earlier onset could overlap outages that precede it, so those that end are left out.</remarks>
    private static FaultPlan MoveOnsets(ResolvedScenario scenario, FaultPlan faults)
    {
        var lasting = LastingFaults.List(scenario).ToHashSet();
        var passing = LastingFaults.ListEndingOfSites(scenario).ToHashSet();
        var isEarlier = LastingFaults.ListOfSites(scenario).Any(fault => Move(fault) != fault);
        return faults.Change(fault =>
            lasting.Contains(fault) ? Move(fault) : isEarlier && passing.Contains(fault) ? fault.TurnOff() : fault);

        FaultSpec Move(FaultSpec fault) =>
            LastingFaults.MakeLasting(fault, beginsAtOnce: fault.FirstEpisode == 1 || !IsLengthened(scenario));
    }

    /// <summary>Returns whether all replications would otherwise meet the same leaders or measurements.</summary>
    private static bool DependsOnStart(RunFactory factory)
    {
        var (scenario, world) = (factory.Scenario, factory.World);
        var hasUnequalLeaders = world.HasNetwork || world.Attacks.MaliciousMecNodes > 0
            || LastingFaults.ListOfSites(scenario).Concat(LastingFaults.ListEndingOfSites(scenario))
                .Any(fault => fault.Select is { Count: 0, Fraction: 0 });
        return (hasUnequalLeaders && scenario.RotatesLeaders)
            || world.Faults.NameVotingDevices || world.TraceOwners != TraceOwners.None;
    }
}
