using TwoLayerChainSim.Engine.Processes;
using TwoLayerChainSim.Model.Ledger;
using TwoLayerChainSim.Model.Schemes.World.Outages;

namespace TwoLayerChainSim.Model.Schemes.Episodes.Delivery;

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

        while (episode.Copies.AreTracked && episode.CanSupply(site)
            && episode.World.Outages.CatchUp.FindModelTransfer(site, episode.Task) is { } fetch)
        {
            await fetch;
        }

        return episode.CanSupply(site);
    }

    /// <summary>Sends the new model to a site that expects it, unless that is the sender.</summary>
    public static async Task SendModel(this Episode episode, int from, int to)
    {
        if (!episode.CanSupply(to) || !await episode.SendWhileUp(from, to, episode.ModelBits))
        {
            episode.SiteCopies.Unreached.Add(to);
        }

        episode.SiteCopies.Arrivals[to].Complete();
    }

    /// <summary>Sends a model or updates to other sites. Nobody waits for a site that is down or goes down.</summary>
    public static Task SendToRunning(this Episode episode, int from, IEnumerable<int> sites, long sizeBits)
    {
        var receivers = episode.SelectRunning(sites.Where(site => site != from));
        if (!episode.World.Faults.HasOutages)
        {
            return episode.SendBetweenMecNodes(from, receivers, sizeBits);
        }

        var messages = new Countdown(episode.World.Simulator, receivers.Length);
        foreach (var site in receivers)
        {
            episode.SendWhileUp(from, site, sizeBits, new CallbackHandler(() => OnEnded(site)), token: 0);
        }

        return messages.End();

        void OnEnded(int site)
        {
            if (!episode.IsUp(site))
            {
                episode.SiteCopies.Unreached.Add(site);
            }

            messages.Handle();
        }
    }

    /// <summary>Returns the receivers that run and have missed nothing. The others fetch the model later.</summary>
    public static int[] SelectRunning(this Episode episode, IEnumerable<int> receivers)
    {
        if (!episode.World.Faults.HasOutages)
        {
            return [.. receivers];
        }

        var isUp = receivers.ToLookup(site => episode.IsUp(site) && episode.CanSupply(site));
        episode.SiteCopies.Unreached.UnionWith(isUp[false]);
        return [.. isUp[true]];
    }

    /// <summary>Sends a message between two sites. It ends early if one of them is down or goes down.</summary>
    /// <returns>True if it has arrived.</returns>
    public static async Task<bool> SendWhileUp(this Episode episode, int from, int to, long sizeBits)
    {
        if (from != to)
        {
            var ended = new Completion(episode.World.Simulator);
            var end = episode.SendWhileUp(from, to, sizeBits, new CallbackHandler(ended.Complete), token: 0);
            await ended;
            if (end is { WasInterrupted: true } && episode.Traffic.Successor is not null)
            {
                // An episode that has ended does not know the outages of later ones.
                return false;
            }
        }

        return ListFallible(episode, from, to).All(episode.IsUp);
    }

    /// <summary>Starts such a message between two different sites, without allocating a <c>Task</c>.</summary>
    /// <returns>Its end; null if no outage can interrupt it.</returns>
    public static InterruptibleTransfer? SendWhileUp(
        this Episode episode, int from, int to, long sizeBits, IEventHandler done, long token)
    {
        var (world, ends) = (episode.World, ListFallible(episode, from, to));
        if (!ends.All(episode.IsUp))
        {
            world.Simulator.After(SimDuration.Zero, done, token);
            return null;
        }

        if (ends.Length == 0)
        {
            episode.SendBetweenMecNodes(from, to, sizeBits, done, token);
            return null;
        }

        var end = new InterruptibleTransfer(world.Simulator, done, token, CreateAbort(episode, from, to));
        if (ends.Min(site => world.Faults.FindNextOutage(site, world.Simulator.Now)) is { } outage)
        {
            end.InterruptAt(outage);
        }

        world.Outages.AddTransfer(episode.Task.Index, ends, end);
        episode.SendBetweenMecNodes(from, to, sizeBits, end, token);
        return end;
    }

    /// <summary>Lets the sites that have returned start to fetch what they have missed.</summary>
    public static void BeginCatchUp(this Episode episode) =>
        episode.World.Outages.CatchUp.Begin(episode.IsUp, episode.SendWhileUp);

    /// <summary>Returns the latest model, or an older one if no running site can get it.</summary>
    /// <remarks>Only a chain that goes on with whoever is present can abandon its blocks.</remarks>
    public static GlobalModel ChooseBranch(this Episode episode, GlobalModel latest)
    {
        if (episode.MecNodesUp.Any(episode.CanSupply)
            || episode.World.Outages.CatchUp.RollBack(episode.Task, episode.MecNodesUp, latest) is not { } older)
        {
            return latest;
        }

        episode.Copies.Publish(older);
        episode.BeginCatchUp();
        return older;
    }

    /// <summary>An episode that has been reported keeps the traffic of an aborted message.</summary>
    private static Action<IEventHandler> CreateAbort(Episode episode, int from, int to) => done =>
        episode.Traffic.BackboneBits -= episode.World.Backbone.Abort(
            episode.World.BackboneNode(from), episode.World.BackboneNode(to), done,
            correctsTraffic: episode.Traffic.Successor is null);

    /// <summary>Returns those ends of a message whose outage would stop it.</summary>
    private static int[] ListFallible(Episode episode, int from, int to) =>
        episode.World.Faults.HasOutages && episode.Copies.AreTracked
            ? Array.FindAll([from, to], site => episode.World.Options.ServersFail || site != episode.SiteCopies.Server)
            : [];
}
