using TwoLayerChainSim.Model.Consensus.Misbehaviour;
using TwoLayerChainSim.Model.Ledger;
using TwoLayerChainSim.Model.Schemes.World;
using TwoLayerChainSim.Model.Schemes.World.Outages;

namespace TwoLayerChainSim.Model.Schemes.Episodes;

/// <summary>A task whose progress ends a standstill, with the quorums of its chains.</summary>
/// <param name="OnlineAt">The time until which it waits for a device; in the past if it does not.</param>
internal sealed record Partner(FederatedTask Task, SimTime OnlineAt, IEnumerable<SiteQuorum> Quorums);

/// <summary>The steps that outages add to the start and the end of an episode.</summary>
internal static class OutageSteps
{
    /// <summary>The share by which a stalled episode may grow, so that further sites are back for the next.</summary>
    private const double GraceShare = 0.1;

    /// <summary>Counts the outages that hit an episode and their devices, and ends their transfers.</summary>
    public static void BeginOutages(this Episode episode)
    {
        var world = episode.World;
        if (world.Faults.HasOutages)
        {
            var (moved, cutOff) = CountDisplacedDevices(world, episode.Task, [.. episode.MecNodesUp]);
            world.Outages.NoteDisplacedDevices(episode.Task.Index, moved, cutOff);
            world.Outages.InterruptTransfers(episode.Task.Index, episode.IsMissedBy);
        }

        world.Faults.CountEpisodeHits(FaultTarget.MecNodes, episode.Task.Cells, episode.Number, episode.StartedAt);
        world.Faults.CountDevicesCutOff(world.DevicesOf(episode.Task), episode.Number, episode.StartedAt);
    }

    /// <summary>Counts the outages that keep an online device from its task before an episode.</summary>
    /// <remarks>No episode may begin during them, so nothing else would count them.</remarks>
    public static void CountOutagesInWait(SimulatedWorld world, FederatedTask task, int episode)
    {
        var (faults, now) = (world.Faults, world.Simulator.Now);
        var running = task.Cells.Where(site => !faults.IsDown(site, episode, now));
        var (_, cutOff) = CountDisplacedDevices(world, task, [.. running]);
        world.Outages.NoteDisplacedDevices(task.Index, moved: 0, cutOff);
        world.Outages.NoteSitesCutOff(task.Cells, episode, now);
        faults.CountEpisodeHits(FaultTarget.MecNodes, task.Cells, episode, now);
        faults.CountCuts(episode, now, now);
    }

    /// <summary>Notes the sites that have missed an episode's model, and the links that were cut in it.</summary>
    /// <param name="partners">The episode's task, and the shards that cooperate with it.</param>
    public static async Task EndOutages(
        this Episode episode, GlobalModel previousModel, bool hasNewModel, IEnumerable<Partner> partners)
    {
        var (world, sites, copies) = (episode.World, episode.Task.Cells, episode.SiteCopies);
        var catchUp = world.Outages.CatchUp;
        foreach (var site in world.Faults.HasOutages ? sites : [])
        {
            var hasModel = episode.CanSupply(site) || site == copies.Server || copies.Holders.Contains(site);
            if (catchUp.HasMissed(site, episode.Task) || (hasNewModel && !hasModel && !episode.OnlyReceives(site)))
            {
                catchUp.MissModel(site, episode.Task, episode.ModelBits, previousModel, copies.Sources);
            }
        }

        // An episode that has made its model is complete, so the next one does the waiting.
        if (world.Faults.HasOutages && episode.Counts.Aggregated == 0)
        {
            await WaitOutStandstill(episode, partners);
        }

        world.Faults.CountCuts(episode.Number, episode.StartedAt, world.Simulator.Now);
        world.Outages.NoteSitesCutOff(sites, episode.Number, episode.StartedAt);
    }

    /// <summary>Prolongs an episode until learning can go on, so that an outage does not use up episodes.</summary>
    /// <param name="partners">They meet at their exchanges, so none of them may wait while another can go on.</param>
    private static async Task WaitOutStandstill(Episode episode, IEnumerable<Partner> partners)
    {
        var (world, now, next) = (episode.World, episode.World.Simulator.Now, episode.Number + 1);
        var back = partners.Min(partner => FindRestart(episode, partner)) ?? FindTrainer(episode, episode.Task) ?? now;
        if (back == now)
        {
            return;
        }

        // No episode may begin during this outage, so its devices are counted here.
        var (_, cutOff) = CountDisplacedDevices(world, episode.Task, [.. episode.Task.Cells.Where(episode.IsUp)]);
        world.Outages.NoteDisplacedDevices(episode.Task.Index, moved: 0, cutOff);

        // The wait for further sites must not use up the time before the next outage either.
        var untilNextOutage = (world.Faults.FindNextOutage(episode.Task.Cells, back) ?? FaultWindow.Never) - back;
        var latest = back + SimDuration.Min(back - episode.StartedAt, untilNextOutage).Scale(GraceShare);
        var lastReturn = episode.Task.Cells.Select(site => world.Faults.FindReturn([site], next, back))
            .Where(time => time <= latest).Max();
        await world.Simulator.Delay((lastReturn ?? back) - now, EpisodeCauses.NobodyConnected);
        episode.Clock.Finish(Stage.SecondDownload);
    }

    /// <summary>Returns when a task has both a quorum and a device that can train; null for never.</summary>
    private static SimTime? FindRestart(Episode episode, Partner partner)
    {
        var (faults, now) = (episode.World.Faults, episode.World.Simulator.Now);
        var quorumAt = partner.Quorums.Concat(episode.SiteCopies.Quorums)
            .Select(quorum => quorum.FindReturn(faults, episode.Number + 1, now))
            .DefaultIfEmpty(now).Min();
        return quorumAt is { } first && FindTrainer(episode, partner.Task) is { } second
            ? SimTime.Max(SimTime.Max(first, second), partner.OnlineAt)
            : null;
    }

    /// <summary>Returns when the server is back, or a site with the model can serve a device; null for never.</summary>
    /// <remarks>If those devices are offline, the next episode begins with an <see cref="OnlineWait"/>.</remarks>
    private static SimTime? FindTrainer(Episode episode, FederatedTask task)
    {
        var (world, now) = (episode.World, episode.World.Simulator.Now);
        if (episode.SiteCopies.Server is { } server && !episode.HasServerRun(server, since: now))
        {
            return world.Faults.FindReturn([server], episode.Number + 1, now);
        }

        var down = task.Cells.RemoveAll(episode.IsUp);
        int[] suppliers = [.. task.Cells.Where(episode.CanSupply)];
        return down.IsEmpty || world.DevicesOf(task).Any(device => world.CanAnyServe(suppliers, device))
            ? now
            : world.Faults.FindReturn(down, episode.Number + 1, now);
    }

    private static (int Moved, int CutOff) CountDisplacedDevices(
        SimulatedWorld world, FederatedTask task, HashSet<int> sitesUp)
    {
        int[] displaced =
        [
            .. world.DevicesOf(task).Where(device =>
                world.Topology.Devices[device] is { SybilOwner: null, Cell: var home } && !sitesUp.Contains(home)),
        ];
        var cutOff = displaced.Count(device => !world.CanAnyServe(sitesUp, device));
        return (displaced.Length - cutOff, cutOff);
    }
}
