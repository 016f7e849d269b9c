using TwoLayerChainSim.Model.Ledger;
using TwoLayerChainSim.Model.Schemes.Episodes;
using TwoLayerChainSim.Model.Schemes.World.Outages;

namespace TwoLayerChainSim.Model.Schemes.SmartContract;

/// <summary>The phase in which each MEC node aggregates the updates and votes with its model's hash.</summary>
internal sealed class ServerVote(SimulatedWorld world, FederatedTask task, ContractSystem system)
{
    /// <summary>Each server's latest process. A server outside the last majority may still be busy.</summary>
    private readonly Dictionary<int, Completion> _processes = [];
    private int _lastEndedEpisode;

    /// <summary>More than half of the servers, including those that are down.</summary>
    private int Majority => (task.Cells.Length / 2) + 1;

    /// <summary>The honest servers and the colluders, because only equal models make a majority.</summary>
    public IEnumerable<SiteQuorum> Quorums => task.Cells.Where(server => !world.MaliciousMecNodes.Corrupts(server))
        .GroupBy(world.MaliciousMecNodes.Colludes, (_, servers) => new SiteQuorum([.. servers], Majority));

    /// <summary>Runs the vote until a majority agrees or every running server has voted.</summary>
    /// <param name="submitted">The updates that each server fetches.</param>
    /// <param name="kept">The updates that each server validates and aggregates.</param>
    /// <returns>The model with a majority; null if there is none.</returns>
    public async Task<GlobalModel?> Run(
        Episode episode, ChainUsage usage, IReadOnlyList<LocalUpdate> submitted, IReadOnlyList<LocalUpdate> kept,
        GlobalModel previous, GlobalModel aggregate)
    {
        GlobalModel? winner = null;
        var closed = new Completion(world.Simulator);
        var votes = new List<Digest?>();
        foreach (var (server, model) in ListResults(episode, previous, aggregate))
        {
            var earlierProcess = _processes.GetValueOrDefault(server);
            _processes[server] = world.Simulator.Spawn(async () =>
            {
                if (earlierProcess is not null)
                {
                    await earlierProcess;
                }

                var timeline = new PhaseTimeline(world.Simulator);
                var hasVoted = await Vote(episode, usage, server, submitted, kept, model.Digest, timeline);
                votes.Add(hasVoted ? model.Digest : null);

                var hasMajority = votes.Count(vote => vote == model.Digest) >= Majority;
                if (!closed.IsCompleted && (hasMajority || votes.Count == episode.MecNodesUp.Length))
                {
                    winner = hasMajority ? model : null;
                    timeline.CountIn(episode.Clock);
                    closed.Complete();
                }
            });
        }

        if (!episode.MecNodesUp.IsEmpty)
        {
            await closed;
        }

        return winner;
    }

    /// <summary>Lets the servers that have not begun an episode's work skip it, so that no backlog grows.</summary>
    public void EndEpisode(Episode episode) => _lastEndedEpisode = episode.Number;

    /// <summary>Returns the model that each running server publishes. Colluders publish the same one.</summary>
    private IEnumerable<(int Server, GlobalModel Model)> ListResults(
        Episode episode, GlobalModel previous, GlobalModel aggregate)
    {
        GlobalModel? ofColluders = null;
        foreach (var server in episode.MecNodesUp)
        {
            var behaviour =
                world.MaliciousMecNodes.GetBehaviourAsAuthor(server, episode.Number, episode.Forwarding[server]);
            yield return (server, world.MaliciousMecNodes.Colludes(server)
                ? ofColluders ??= behaviour.Publish(previous, aggregate)
                : behaviour.Publish(previous, aggregate));
        }
    }

    /// <returns>False if the server skipped the episode, or it or the store went down during its work.</returns>
    private async Task<bool> Vote(
        Episode episode, ChainUsage usage, int server, IReadOnlyList<LocalUpdate> submitted,
        IReadOnlyList<LocalUpdate> kept, Digest digest, PhaseTimeline timeline)
    {
        var node = SimulatedWorld.NodeOfMec(server);
        await system.Polling.Notice(node);
        if (episode.Number <= _lastEndedEpisode)
        {
            return false;
        }

        var start = world.Simulator.Now;
        var vote = usage.Create(ContractCall.CreateAggregate(system.Options.Payload, episode.ModelBits), node, digest);
        timeline.Begin(Stage.CrossChain);
        foreach (var update in submitted)
        {
            if (!await system.Store.FetchToNode(episode, server, episode.SizeOf(update)))
            {
                return false;
            }
        }

        episode.Processing.Validate(server, world.Options.Aggregation.Check, kept.Count);
        episode.Processing.Aggregate([server], kept);
        episode.TestFreshnessAt([server], kept.ExceptBy(episode.Work.Refused, update => update.Device));
        await episode.Processing.WaitFor([server]);
        var isStored = await system.Store.PutFromNode(episode, server, episode.ModelBits);
        if (episode.WasInterrupted(server, start) || !isStored)
        {
            return false;
        }

        timeline.Begin(Stage.GlobalChain);
        system.Polling.Restart(node);
        await system.Chain.Send(vote);
        return true;
    }
}
