using TwoLayerChainSim.Model.Schemes.World;
using TwoLayerChainSim.Model.Schemes.World.Outages;

namespace TwoLayerChainSim.Model.Schemes.Episodes;

/// <summary>The episodes that a run's tasks are in, which start and end the outages given in episodes.</summary>
/// <param name="episodes">The number of episodes that each task reports.</param>
internal sealed class ConcurrentEpisodes(SimulatedWorld world, int episodes)
{
    /// <summary>The episode of each task that neither waits nor has ended. Only these are waited for.</summary>
    private readonly Dictionary<int, int> _running = [];
    private readonly Dictionary<int, SimTime> _onlineAt = [];
    private Completion? _nextChange;

    /// <summary>Returns the end of a task's latest <see cref="OnlineWait"/>.</summary>
    public SimTime GetOnlineTime(int task) => _onlineAt.GetValueOrDefault(task);

    /// <summary>Ends the outages of a task's last episode, and waits for a device for its next.</summary>
    /// <param name="shardQuorum">That of a cooperating shard; null for any other task.</param>
    public async Task WaitForDevices(FederatedTask task, int episode, SiteQuorum? shardQuorum)
    {
        if (world.Measured is null)
        {
            return;
        }

        if (world.Faults.HasOutages)
        {
            world.Faults.EndEpisode(task.Index, nextEpisode: episode);
        }

        var wait = OnlineWait.Find(world, task, episode, shardQuorum);
        if (wait.Total == SimDuration.Zero)
        {
            return;
        }

        _onlineAt[task.Index] = world.Simulator.Now + wait.Total;
        Stop(task.Index);
        FollowCuts();
        world.Measured.Waits.AddOffline(wait.Total);
        await world.Simulator.Delay(wait.Offline, EpisodeCauses.NobodyOnline);
        if (wait.CutOff > SimDuration.Zero)
        {
            OutageSteps.CountOutagesInWait(world, task, episode);
            await world.Simulator.Delay(wait.CutOff, EpisodeCauses.NobodyConnected);
        }
    }

    public void Begin(int task, int episode)
    {
        ApplyOutages(task, episode, sharesSites: world.Shared is not null);
        _running[task] = episode;
        WakeWaitingTasks();
    }

    /// <summary>Notes that a task waits or has ended.</summary>
    public void Stop(int task)
    {
        _running.Remove(task);
        WakeWaitingTasks();
    }

    /// <summary>Prolongs an episode that an outage has stalled, while other tasks keep that outage going.</summary>
    /// <remarks>
    /// Otherwise its task would use up its episodes in no time. Cooperating shards wait at their exchange instead.
    /// </remarks>
    public async Task WaitForOthers(Episode episode)
    {
        var (task, nextEpisode) = (episode.Task.Index, episode.Number + 1);
        int CountOutages(int number) => world.Faults.CountOutages(number, episodes, world.Simulator.Now);
        bool IsHeldUp() =>
            _running.Any(other => other.Key != task && CountOutages(other.Value) > CountOutages(nextEpisode));
        var isStalled = episode.Work.Used.Count == 0 && episode.Task.Cells.Any(episode.IsMissedBy);
        if (!isStalled || world.Options.Gmuc.Strategy == ShardStrategy.Cooperation || !IsHeldUp())
        {
            return;
        }

        ApplyOutages(task, nextEpisode, sharesSites: false);
        Stop(task);
        while (IsHeldUp())
        {
            await (_nextChange ??= new Completion(world.Simulator));
        }

        episode.Clock.Finish(Stage.SecondDownload);
    }

    private void ApplyOutages(int task, int episode, bool sharesSites)
    {
        world.Faults.BeginEpisode(task, episode, world.Simulator.Now, sharesSites);
        FollowCuts();
    }

    private void FollowCuts()
    {
        if (world.Faults.Cuts is not null)
        {
            world.Backbone.FollowCuts();
        }
    }

    private void WakeWaitingTasks()
    {
        (var change, _nextChange) = (_nextChange, null);
        change?.Complete();
    }
}
