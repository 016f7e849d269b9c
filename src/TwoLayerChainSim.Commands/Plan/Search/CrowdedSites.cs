using TwoLayerChainSim.Commands.Plan.Questions;
using TwoLayerChainSim.Model.Schemes.TwoLayer;

namespace TwoLayerChainSim.Commands.Plan.Search;

/// <summary>The shortcuts for sites at which many devices vote.</summary>
/// <remarks>The messages of a vote grow with the square of the voters, so such sites are slow to simulate.</remarks>
internal static class CrowdedSites
{
    /// <summary>The most voters per site and task that a search for more devices tries.</summary>
    public const int MaxVoters = 100;

    /// <summary>The voters from which a run costs much more than its beginning.</summary>
    private const int MinVoters = 32;

    /// <summary>Two runs are both late with a probability of 0.25 % if 95 % of all runs are in time.</summary>
    private const int LateRuns = 2;

    /// <summary>Counts the devices of one task that vote at a site of two-layer; 0 in other designs.</summary>
    public static int CountVoters(ResolvedScenario scenario)
    {
        var world = scenario.Settings.World;
        return CountVoters(scenario, devices: world.DeviceCount / world.CellsOfAllTasks);
    }

    /// <summary>Returns the total for a mean per cell, with at most <see cref="MaxVoters"/> in a vote.</summary>
    public static int LimitTotal(ResolvedScenario scenario, int devicesPerCell)
    {
        var world = scenario.Settings.World;
        var isCrowded = CountVoters(scenario, (int)(world.Crowding * devicesPerCell)) > MaxVoters;
        return (int)(world.CellsOfAllTasks * (isCrowded ? Math.Max(1, MaxVoters / world.Crowding) : devicesPerCell));
    }

    /// <summary>Leaves out the first steps of a search for sites, as long as they are late with any shards.</summary>
    public static ImmutableArray<PlanCandidate> Apply(PlanStudy study, ImmutableArray<PlanCandidate> steps)
    {
        if (!study.SeeksSites || study.Runner.IsDryRun)
        {
            return steps;
        }

        // The most sites always run, because the remedies for a missed deadline need their times.
        var open = steps.Where(step => step.Verdict == PlanVerdict.Open).DistinctBy(step => step.Sites).SkipLast(1);
        var crowded = open.TakeWhile(step => AreLate(study, step)).Select(step => step.Sites).ToHashSet();
        return [.. steps.Select(step => crowded.Contains(step.Sites) ? step.LeaveOutFor(PlanReason.Crowded) : step)];
    }

    /// <summary>Returns whether the sites of a candidate miss the deadline, whatever the number of shards.</summary>
    /// <remarks>
    /// The runs are simulated only up to the deadline. A local chain that is still at work then makes the episode
    /// late. In a single task's first episode, the global chain has no influence on that, and so the shards have none.
    /// </remarks>
    public static bool AreLate(PlanStudy study, PlanCandidate candidate)
    {
        var point = study.GetPoint(candidate);
        var scenario = point.Scenario;
        var isSingleEpisode = scenario.Settings is { Episodes: 1, World: { Tasks: 1, HasSingleTransactions: false } }
            && !scenario.Trains && !PlanAssumptions.HasUntypicalStart(scenario);
        if (!isSingleEpisode || CountVoters(scenario) < MinVoters)
        {
            return false;
        }

        try
        {
            var factory = study.Runner.Prepare(study.Scenario, [point]).Factories[scenario];
            return Enumerable.Range(0, LateRuns).All(replication =>
            {
                var run = LongOperation.CreateRun(factory, replication, hasTargets: true);
                run.ExecuteUntil(SimTime.Zero + scenario.Settings.Plan.Deadline, study.Runner.Cancellation);
                return run.Tasks[0].Scheme is TwoLayerScheme { BusyCells: > 0 };
            });
        }
        catch (Exception exception) when (exception is OperationCanceledException or SimulationException)
        {
            // The candidate's own runs then report the interruption or the failure.
            return false;
        }
    }

    private static int CountVoters(ResolvedScenario scenario, int devices)
    {
        if (scenario.Settings.Scheme != TwoLayerScheme.Entry.Name)
        {
            return 0;
        }

        var options = scenario.Settings.Schemes.TwoLayer;
        var selected = Math.Min(devices, options.SelectedDevices ?? devices);
        return Math.Min(selected, options.LocalCommittee ?? selected);
    }
}
