namespace TwoLayerChainSim.Model.Schemes;

/// <summary>The sites that have the model in one episode, and the transfers by which they get the next.</summary>
/// <remarks>A site receives the next model, or computes it from the current one and all that is sent to it.</remarks>
internal sealed class SiteCopies(Episode episode)
{
    private readonly SimulatedWorld _world = episode.World;

    /// <summary>The sites that an outage has kept from receiving a model, or an update that goes into it.</summary>
    private readonly HashSet<int> _unreached = [];

    /// <summary>The ends of the transfers of the new model, if sites do not compute it.</summary>
    private readonly Dictionary<int, Completion> _arrivals = [];

    /// <summary>The site of the central server, which keeps its model through an outage; null for none.</summary>
    public int? Server { get; set; }

    /// <summary>Returns true if a site runs, and has the model or is receiving it.</summary>
    public bool CanSupply(int site)
    {
        var catchUp = _world.Outages.CatchUp;
        if (!catchUp.IsSimulated)
        {
            // A site that returns at no cost can serve its devices in the episode that it has missed.
            return episode.IsUp(site) || !_world.DevicesIn(site, episode.Task).IsEmpty;
        }

        var hasMissed = catchUp.HasMissed(site) || _unreached.Contains(site);
        return episode.IsUp(site) && !(hasMissed && episode.Copies.AreTracked);
    }

    /// <summary>Waits while the model is on its way to a site.</summary>
    /// <returns>False if the site is down or does not get the model.</returns>
    public async Task<bool> WaitForModel(int site)
    {
        if (_arrivals.TryGetValue(site, out var arrival))
        {
            await arrival;
        }

        if (episode.Copies.AreTracked && CanSupply(site) && _world.Outages.CatchUp.FindModelTransfer(site) is { } fetch)
        {
            await fetch;
        }

        return CanSupply(site);
    }

    /// <summary>Announces that <see cref="SendModel"/> will be called for some sites.</summary>
    public void ExpectModel(IEnumerable<int> sites)
    {
        foreach (var site in sites)
        {
            _arrivals[site] = new Completion(_world.Simulator);
        }
    }

    public async Task SendModel(int from, int to)
    {
        var start = _world.Simulator.Now;
        await Send(from, [to], episode.ModelBits);
        if (from != to && _world.Outages.CatchUp.IsSimulated && !episode.HasServerRun(from, start))
        {
            _unreached.Add(to);
        }

        _arrivals[to].Complete();
    }

    /// <summary>Sends a model or updates to other sites. Nobody waits for a site that is down or goes down.</summary>
    public Task Send(int from, IEnumerable<int> sites, long sizeBits)
    {
        var receivers = SelectRunning(sites.Where(site => site != from));
        var messages = new Countdown(_world.Simulator, receivers.Length);
        foreach (var site in receivers)
        {
            episode.SendBetweenMecNodes(from, site, sizeBits, EndAtOutage(site, messages), token: 0);
        }

        return messages.End();
    }

    /// <summary>Returns the receivers that run now. The others will lack the new model.</summary>
    public int[] SelectRunning(IEnumerable<int> receivers)
    {
        if (!_world.Faults.HasOutages)
        {
            return [.. receivers];
        }

        var isUp = receivers.ToLookup(episode.IsUp);
        _unreached.UnionWith(isUp[false]);
        return [.. isUp[true]];
    }

    /// <summary>Returns a handler that passes on a message's arrival, or the earlier outage of its receiver.</summary>
    private IEventHandler EndAtOutage(int site, Countdown messages)
    {
        var now = _world.Simulator.Now;
        if (_world.Faults.FindNextOutage(site, now) is not { } outage)
        {
            return messages;
        }

        // The timer can outlive the episode, so it must not keep the episode in memory.
        return Race(_world.Simulator, outage - now, site, _unreached, messages);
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
