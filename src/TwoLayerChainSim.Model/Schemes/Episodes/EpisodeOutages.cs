using TwoLayerChainSim.Model.Ledger;

namespace TwoLayerChainSim.Model.Schemes.Episodes;

/// <summary>The outages of sites as the steps of an episode see them.</summary>
internal static class EpisodeOutages
{
    /// <summary>Returns whether a site of any task is down for the whole episode.</summary>
    public static bool IsMissedBy(this Episode episode, int site) =>
        episode.World.Faults.IsDown(site, episode.Number, episode.StartedAt);

    /// <summary>Returns whether a site of any task runs now.</summary>
    public static bool IsUp(this Episode episode, int site) =>
        !episode.IsMissedBy(site) && !episode.WasInterrupted(site, since: episode.World.Simulator.Now);

    /// <summary>Returns whether a site lacks a block, a model or an update, and so cannot vote.</summary>
    public static bool IsBehind(this Episode episode, int site) =>
        episode.World.Outages.CatchUp.IsBehind(site, episode.Task) || episode.SiteCopies.Unreached.Contains(site);

    /// <summary>Returns whether a site has missed an episode or its updates, so that it votes in the next.</summary>
    public static bool CannotVote(this Episode episode, int site) =>
        episode.IsMissedBy(site) || episode.SiteCopies.Unreached.Contains(site);

    /// <summary>Returns whether a site runs now, and no outage has kept a transfer of this episode from it.</summary>
    public static bool HasMissedNothing(this Episode episode, int site) =>
        episode.IsUp(site) && !episode.SiteCopies.Unreached.Contains(site);

    /// <summary>Returns whether a site runs now, and has nothing to catch up on.</summary>
    public static bool IsUpToDate(this Episode episode, int site) => episode.IsUp(site) && !episode.IsBehind(site);

    /// <summary>Returns true if a site runs, and has the model or is receiving it.</summary>
    public static bool CanSupply(this Episode episode, int site)
    {
        var catchUp = episode.World.Outages.CatchUp;
        if (!episode.World.Faults.HasOutages)
        {
            return true;
        }

        var hasMissed = catchUp.HasMissed(site, episode.Task) || episode.SiteCopies.Unreached.Contains(site);
        return episode.IsUp(site) && !(hasMissed && episode.Copies.AreTracked);
    }

    /// <summary>Returns true if a site takes no part, but gets each block and model across its partition.</summary>
    public static bool OnlyReceives(this Episode episode, int site)
    {
        var (faults, now) = (episode.World.Faults, episode.World.Simulator.Now);
        var time = faults.IsDown(site, episode.Number, now) ? now : episode.StartedAt;
        return faults.OnlyReceives(site, episode.Number, time);
    }

    /// <summary>Returns whether an outage within the episode has hit a site since a given time.</summary>
    /// <remarks>A transfer that was cut off outlives its episode, and a later outage does not hit that one.</remarks>
    public static bool WasInterrupted(this Episode episode, int site, SimTime since) =>
        episode.World.Faults.Interrupts(
            site, episode.Clock.HasEnded ? null : episode.Number, since, episode.World.Simulator.Now)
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

    /// <summary>Notes a new block of a ledger for those of its sites that are down or wait to catch up.</summary>
    /// <param name="skippedBits">The size of the updates of which the block holds only digests.</param>
    public static void NoteMissedBlock(
        this Episode episode, IReadOnlyList<int> holders, long sizeBits, long skippedBits)
    {
        var catchUp = episode.World.Outages.CatchUp;
        foreach (var site in episode.World.Faults.HasOutages ? holders.Where(site => !episode.CanSupply(site)) : [])
        {
            if (!episode.OnlyReceives(site))
            {
                catchUp.MissBlock(site, episode.Task, holders, sizeBits, skippedBits);
            }
        }
    }

    /// <summary>Notes the sites that have missed the block of the new model. Fetching it gives them no model.</summary>
    public static void NoteMissedModelBlock(this Episode episode, IReadOnlyList<int> holders)
    {
        if (episode.World.Faults.HasOutages)
        {
            episode.SiteCopies.Unreached.UnionWith([.. holders.Where(site => !episode.CanSupply(site))]);
        }
    }

    /// <summary>Returns whether another task has reached the episodes of an outage since this episode began.</summary>
    private static bool IsDownByOtherTask(Episode episode, int site) =>
        episode.World is { Options.Tasks: > 1, Faults.HasOutages: true }
        && episode.MecNodesUp.Contains(site) && episode.IsMissedBy(site);
}
