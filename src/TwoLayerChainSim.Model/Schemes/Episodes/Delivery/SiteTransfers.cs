namespace TwoLayerChainSim.Model.Schemes;

/// <summary>The transfers by which sites get the next model, or what they need to compute it.</summary>
internal static class SiteTransfers
{
    /// <summary>Waits while the model is on its way to a site.</summary>
    /// <returns>False if the site is down or does not get the model.</returns>
    public static async Task<bool> WaitForModel(this Episode episode, int site)
    {
        if (episode.SiteCopies.Arrivals.TryGetValue(site, out var arrival))
        {
            await arrival;
        }

        if (episode.Copies.AreTracked && episode.CanSupply(site)
            && episode.World.Outages.CatchUp.FindModelTransfer(site) is { } fetch)
        {
            await fetch;
        }

        return episode.CanSupply(site);
    }

    /// <summary>Sends the new model to a site that expects it, unless that is the sender.</summary>
    public static async Task SendModel(this Episode episode, int from, int to)
    {
        var start = episode.World.Simulator.Now;
        await episode.SendToRunning(from, [to], episode.ModelBits);
        if (from != to && episode.World.Outages.CatchUp.IsSimulated && !episode.HasServerRun(from, start))
        {
            episode.SiteCopies.Unreached.Add(to);
        }

        episode.SiteCopies.Arrivals[to].Complete();
    }

    /// <summary>Sends a model or updates to other sites. Nobody waits for a site that is down or goes down.</summary>
    public static Task SendToRunning(this Episode episode, int from, IEnumerable<int> sites, long sizeBits)
    {
        var receivers = episode.SelectRunning(sites.Where(site => site != from));
        var messages = new Countdown(episode.World.Simulator, receivers.Length);
        foreach (var site in receivers)
        {
            episode.SendBetweenMecNodes(from, site, sizeBits, EndAtOutage(episode, site, messages), token: 0);
        }

        return messages.End();
    }

    /// <summary>Returns the receivers that run now. The others will lack the new model.</summary>
    public static int[] SelectRunning(this Episode episode, IEnumerable<int> receivers)
    {
        if (!episode.World.Faults.HasOutages)
        {
            return [.. receivers];
        }

        var isUp = receivers.ToLookup(episode.IsUp);
        episode.SiteCopies.Unreached.UnionWith(isUp[false]);
        return [.. isUp[true]];
    }

    /// <summary>Returns a handler that passes on a message's arrival, or the earlier outage of its receiver.</summary>
    private static IEventHandler EndAtOutage(Episode episode, int site, Countdown messages)
    {
        var now = episode.World.Simulator.Now;
        if (episode.World.Faults.FindNextOutage(site, now) is not { } outage)
        {
            return messages;
        }

        // The timer can outlive the episode, so it must not keep the episode in memory.
        return Race(episode.World.Simulator, outage - now, site, episode.SiteCopies.Unreached, messages);
    }

    private static CallbackHandler Race(
        Simulator simulator, SimDuration untilOutage, int site, HashSet<int> unreached, Countdown? messages)
    {
        simulator.After(untilOutage, () =>
        {
            if (messages is not null)
            {
                simulator.Causes?.Ended(EpisodeCauses.NobodyConnected);
                unreached.Add(site);
                End();
            }
        });
        return new CallbackHandler(End);

        void End()
        {
            messages?.Handle();
            messages = null;
        }
    }
}
