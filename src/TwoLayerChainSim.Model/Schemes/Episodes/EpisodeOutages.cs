using TwoLayerChainSim.Model.Consensus.Committees;
using TwoLayerChainSim.Model.Consensus.Misbehaviour;
using TwoLayerChainSim.Model.Ledger;

namespace TwoLayerChainSim.Model.Schemes;

/// <summary>The outages of sites as the steps of an episode see them.</summary>
internal static class EpisodeOutages
{
    /// <summary>The share by which a stalled episode may grow, so that further sites are back for the next.</summary>
    private const double GraceShare = 0.1;

    /// <summary>Returns whether a site of any task is down for the whole episode.</summary>
    public static bool IsMissedBy(this Episode episode, int site) =>
        episode.World.Faults.IsDown(site, episode.Number, episode.StartedAt);

    /// <summary>Returns whether a site of any task runs now.</summary>
    public static bool IsUp(this Episode episode, int site) =>
        !episode.IsMissedBy(site) && !episode.WasInterrupted(site, since: episode.World.Simulator.Now);

    /// <summary>Returns whether a site lacks a block, a model or an update, and so cannot vote.</summary>
    public static bool IsBehind(this Episode episode, int site) =>
        episode.World.Outages.CatchUp.IsBehind(site, episode.Task) || episode.SiteCopies.Unreached.Contains(site);

    /// <summary>Returns whether a site runs now, and has nothing to catch up on.</summary>
    public static bool IsUpToDate(this Episode episode, int site) => episode.IsUp(site) && !episode.IsBehind(site);

    /// <summary>Returns true if a site runs, and has the model or is receiving it.</summary>
    public static bool CanSupply(this Episode episode, int site)
    {
        var catchUp = episode.World.Outages.CatchUp;
        if (!catchUp.IsSimulated)
        {
            // A site that returns at no cost can serve its devices in the episode that it has missed.
            return episode.IsUp(site) || !episode.World.DevicesIn(site, episode.Task).IsEmpty;
        }

        var hasMissed = catchUp.HasMissed(site, episode.Task) || episode.SiteCopies.Unreached.Contains(site);
        return episode.IsUp(site) && !(hasMissed && episode.Copies.AreTracked);
    }

    /// <summary>Returns whether an outage within the episode has hit a site since a given time.</summary>
    public static bool WasInterrupted(this Episode episode, int site, SimTime since) =>
        episode.World.Faults.Interrupts(site, episode.Number, since, episode.World.Simulator.Now)
        || IsDownByOtherTask(episode, site);

    /// <summary>Returns whether the server, store or miner at a site has run from a given time until now.</summary>
    public static bool HasServerRun(this Episode episode, int site, SimTime since) =>
        !episode.World.Options.ServersFail || !(episode.IsMissedBy(site) || episode.WasInterrupted(site, since));

    /// <summary>Returns whether an outage of a site has destroyed a device's update by now.</summary>
    public static bool HasLost(this Episode episode, int site, int device) =>
        episode.World.Outages.Updates.IsLost(device, site, episode.Number, IsDownByOtherTask(episode, site));

    /// <summary>Removes the updates that an outage of their site has destroyed. A mean is lost as a whole.</summary>
    public static ImmutableArray<LocalUpdate> DropLost(
        this Episode episode, int site, ImmutableArray<LocalUpdate> updates)
    {
        if (!episode.World.Faults.HasOutages)
        {
            return updates;
        }

        // Every contributor is tested, so that each is counted.
        int CountLost(LocalUpdate update) =>
            LocalUpdate.GetContributors([update]).Count(device => episode.HasLost(site, device));
        return updates.RemoveAll(update => CountLost(update) > 0);
    }

    /// <summary>Waits for the sites that are catching up, if their committee has no quorum without them.</summary>
    public static async Task WaitForQuorum(this Episode episode, SiteQuorum quorum)
    {
        var catchUp = episode.World.Outages.CatchUp;
        foreach (var member in quorum.Voters)
        {
            while (catchUp.FindTransfer(member) is { } transfer && CountVoters() < quorum.Size)
            {
                await transfer;
            }
        }

        int CountVoters() => quorum.Voters.Count(episode.IsUpToDate);
    }

    /// <summary>Ends a decision that has no quorum in this episode as soon as a missing site returns.</summary>
    /// <remarks>That site can only vote in the next episode, so a longer wait would outlast the outage.</remarks>
    public static CommitteeOptions LimitWait(this Episode episode, SiteQuorum quorum, CommitteeOptions options)
    {
        var (faults, now) = (episode.World.Faults, episode.World.Simulator.Now);
        int[] missing = faults.HasTimedOutages ? [.. quorum.Voters.Where(episode.IsMissedBy)] : [];
        if (missing.Length == 0 || quorum.Voters.Count - missing.Length >= quorum.Size
            || faults.FindReturn(missing, episode.Number, now) is not { } back)
        {
            return options;
        }

        var wait = SimDuration.Max(back - now, options.BaseTimeout);
        return options with { Patience = SimDuration.Min(wait, options.LongestWait) };
    }

    /// <summary>Notes a new block of a ledger for those of its sites that are down.</summary>
    /// <param name="skippedBits">The size of the updates of which the block holds only digests.</param>
    public static void NoteMissedBlock(
        this Episode episode, IReadOnlyList<int> holders, long sizeBits, long skippedBits)
    {
        var catchUp = episode.World.Outages.CatchUp;
        foreach (var site in catchUp.IsSimulated ? holders.Where(site => !episode.IsUp(site)) : [])
        {
            catchUp.MissBlock(site, episode.Task, holders, sizeBits, skippedBits);
        }
    }

    public static bool IsOfCooperatingShard(this Episode episode) =>
        episode.World is { Options: { Gmuc.Strategy: ShardStrategy.Cooperation, Tasks: > 1 }, MecChains.Count: > 0 };

    /// <summary>Counts the displaced devices, and the outages that hit an episode.</summary>
    public static void BeginOutages(this Episode episode)
    {
        var world = episode.World;
        if (world.Faults.HasOutages)
        {
            var (moved, cutOff) = CountDisplacedDevices(episode, [.. episode.MecNodesUp]);
            world.Outages.NoteDisplacedDevices(episode.Task.Index, moved, cutOff);
        }

        world.Faults.CountEpisodeHits(FaultTarget.MecNodes, episode.Task.Cells, episode.Number, episode.StartedAt);
    }

    /// <summary>Notes the sites that have missed an episode's model, and the links that were cut in it.</summary>
    public static async Task EndOutages(this Episode episode, GlobalModel previousModel, bool hasNewModel)
    {
        var (world, sites, copies) = (episode.World, episode.Task.Cells, episode.SiteCopies);
        var catchUp = world.Outages.CatchUp;
        foreach (var site in catchUp.IsSimulated ? sites : [])
        {
            var hasModel = episode.CanSupply(site) || site == copies.Server || copies.Holders.Contains(site);
            if (catchUp.HasMissed(site, episode.Task) || (hasNewModel && !hasModel))
            {
                catchUp.MissModel(site, episode.Task, episode.ModelBits, previousModel, copies.Sources);
            }
        }

        // An episode that has made its model is complete, so the next one does the waiting.
        if (catchUp.IsSimulated && episode.Counts.Aggregated == 0)
        {
            await WaitOutStandstill(episode);
        }

        world.Faults.CountCuts(episode.Number, episode.StartedAt, world.Simulator.Now);
        world.Outages.NoteSitesCutOff(sites, episode.Number, episode.StartedAt);
    }

    /// <summary>Prolongs an episode until learning can go on, so that an outage does not use up episodes.</summary>
    private static async Task WaitOutStandstill(Episode episode)
    {
        var (world, now, next) = (episode.World, episode.World.Simulator.Now, episode.Number + 1);
        var quorumAt = episode.SiteCopies.Quorums
            .Min(quorum => world.Faults.FindReturn(quorum.Voters, next, now, quorum.Size)) ?? now;

        // Cooperating shards meet at their exchanges, so one of them must not wait while another can go on.
        var back = episode.IsOfCooperatingShard()
            ? quorumAt
            : SimTime.Max(quorumAt, FindEndOfStandstill(episode) ?? now);
        if (back == now)
        {
            return;
        }

        // No episode may begin during this outage, so its devices are counted here.
        var (_, cutOff) = CountDisplacedDevices(episode, [.. episode.Task.Cells.Where(episode.IsUp)]);
        world.Outages.NoteDisplacedDevices(episode.Task.Index, moved: 0, cutOff);

        // The wait for further sites must not use up the time before the next outage either.
        var untilNextOutage = (world.Faults.FindNextOutage(episode.Task.Cells, back) ?? FaultWindow.Never) - back;
        var latest = back + SimDuration.Min(back - episode.StartedAt, untilNextOutage).Scale(GraceShare);
        var lastReturn = episode.Task.Cells.Select(site => world.Faults.FindReturn([site], next, back))
            .Where(time => time <= latest).Max();
        await world.Simulator.Delay((lastReturn ?? back) - now, EpisodeCauses.NobodyConnected);
        episode.Clock.Finish(Stage.SecondDownload);
    }

    /// <summary>Returns when the server or a site is back, or a device is online at a site with the model.</summary>
    /// <returns>Null if learning can go on now, or if that time never comes.</returns>
    private static SimTime? FindEndOfStandstill(Episode episode)
    {
        var (world, sites, now) = (episode.World, episode.Task.Cells, episode.World.Simulator.Now);
        if (episode.SiteCopies.Server is { } server && !episode.HasServerRun(server, since: now))
        {
            return world.Faults.FindReturn([server], episode.Number + 1, now);
        }

        var down = sites.RemoveAll(episode.IsUp);
        int[] suppliers = [.. sites.Where(episode.CanSupply)];
        var hadTrainers = episode.Counts.Selected + episode.Participation.StillBusyCount > 0;
        if (down.IsEmpty || (hadTrainers && suppliers.Length > 0))
        {
            return null;
        }

        return world.DevicesOf(episode.Task).Where(device => suppliers.Any(site => world.CanServe(site, device)))
            .Select(device => world.Measured is { } measured ? now + measured.FindWaitForAny([device], now) : now)
            .Append(world.Faults.FindReturn(down, episode.Number + 1, now))
            .Min();
    }

    /// <summary>Returns whether another task has reached the episodes of an outage since this episode began.</summary>
    private static bool IsDownByOtherTask(Episode episode, int site) =>
        episode.World is { Options.Tasks: > 1, Outages.CatchUp.IsSimulated: true }
        && episode.MecNodesUp.Contains(site) && episode.IsMissedBy(site);

    private static (int Moved, int CutOff) CountDisplacedDevices(Episode episode, HashSet<int> sitesUp)
    {
        var world = episode.World;
        int[] displaced =
        [
            .. world.DevicesOf(episode.Task).Where(device =>
                world.Topology.Devices[device] is { SybilOwner: null, Cell: var home } && !sitesUp.Contains(home)),
        ];
        var cutOff = displaced.Count(device => !sitesUp.Any(site => world.CanServe(site, device)));
        return (displaced.Length - cutOff, cutOff);
    }
}
