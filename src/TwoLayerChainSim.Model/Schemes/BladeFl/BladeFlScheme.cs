using TwoLayerChainSim.Model.Incentives.Payments;
using TwoLayerChainSim.Model.Ledger;
using TwoLayerChainSim.Model.World;

namespace TwoLayerChainSim.Model.Schemes.BladeFl;

/// <summary>
/// BLADE-FL (Ma et al. 2022): every client trains and mines. A contract chooses the clients; they spread their updates from
/// peer to peer, all aggregate, all start to mine at the same time, and the others verify the block by computing its model again.
/// </summary>
public sealed class BladeFlScheme : IScheme
{
    /// <summary>The scheme in the catalogue.</summary>
    public static SchemeEntry Entry { get; } = new(
        "blade-fl", "BLADE-FL: every client trains and mines, updates spread from peer to peer, a contract pays", "Ma 2022",
        context => context.Tasks.Select(task => new BladeFlScheme(context.World, task, context.Options.BladeFl)))
    {
        Style = new("BLADE-FL", PlotStyle.Vermillion, "8 2 1.5 2", Marker.Diamond, IsOpen: true),
        Cost = plan => EpisodeCost.Transfers(plan) + (EventsOfMessage * Messages(plan)),
        Metrics = BladeFlReport.Rows,
    };

    /// <summary>Events until an update has gone from a peer to the next one.</summary>
    private const double EventsOfMessage = 10;

    /// <summary>Most races, or blocks, before an episode is given up.</summary>
    private const int BlocksMax = 1_000;

    private readonly SimulatedWorld _world;
    private readonly FederatedTask _task;
    private readonly BladeFlOptions _options;
    private readonly TaskContract _contract;
    private readonly Chain _chain;

    /// <summary>The chain and the contract of one task.</summary>
    public BladeFlScheme(SimulatedWorld world, FederatedTask task, BladeFlOptions options)
    {
        (_world, _task, _options) = (world, task, options);
        _contract = new(world, task, options);
        _chain = new(world, $"blade-{task.Index}");
        Model = task.Learning.InitialModel;
    }

    /// <inheritdoc/>
    public GlobalModel Model { get; private set; }

    /// <summary>The money of the task.</summary>
    public ITokenBooks Books => _contract.Books;

    /// <inheritdoc/>
    public IReadOnlyList<CertifiedChain> Chains => [_chain.Certified];

    /// <inheritdoc/>
    public async Task Run(Episode episode)
    {
        // When all MEC nodes malfunction, nobody hears anybody.
        var (before, isConnected) = (Model, episode.Forwarding.Any(node => !node.Malfunctions));
        var chosen = _contract.Choose(
            _world.DevicesOf(_task).Where(device => isConnected && _world.CellOf(device) != CellularNetwork.Nowhere));
        var updates = episode.ComputeUpdates(
            Model, chosen, _ => ExpectedWork.OfRace(_world, 1 / _options.BlockTime.TotalSeconds, members: 1));
        ImmutableArray<int> clients = [.. chosen.Where(client => !episode.Participation.IsOut(client))];
        var peers = new PeerGraph(_world, episode.Number, clients, _options.Peers);
        var pool = await TrainAndSpread(episode, new(_world, episode, peers), updates);

        // Everyone aggregates the same updates. Who is caught is left out from now on.
        var (next, used) = episode.Aggregate(Model, pool, judge: _task.Cells[0]);
        ImmutableArray<int> miners = [.. clients.Except(episode.Work.Refused)];
        Block? block = null;
        if (await Mine(episode, peers, miners, SizeOfBlock(episode, clients.Length)) is { } miner)
        {
            // The others compute the model again.
            await _world.ForEach(miners.Where(client => client != miner), async client => await episode.Judge(
                client, 2.0 * _task.Learning.ParameterCount * pool.Count));
            episode.Rewards.AddRange(_contract.Settle(chosen, episode.Work.Refused, used, miner));
            episode.Own = new BladeFlReport(_contract.Deposit.InTokens, _world.IsMalicious[miner]);
            block = _chain.Propose(
                _world.NodeOfDevice(miner),
                _chain.Updates(pool, episode),
                [new(TransactionKind.Aggregate, _world.NodeOfDevice(miner), episode.ModelBits, next.Digest)],
                _contract.Entries());
        }
        else
        {
            _contract.Refund(chosen);
        }

        if (await _chain.Record(episode, block, _chain.Relayed(pool)) is not null)
        {
            Model = next;
            episode.Aggregated(used);
        }

        // Those who did not take part get the model from their base station, through which blocks pass.
        episode.Clock.Finish(Stage.GlobalChain);
        episode.Handovers.Rejoin();
        await episode.DistributeRecorded(
            before, episode.ModelBits, cell => [.. episode.DevicesIn(cell).Except(clients)]);
    }

    /// <summary>Every client gets every update from one of its peers.</summary>
    private static double Messages(EpisodePlan plan)
    {
        double clients = Math.Min(plan.Devices / plan.World.Tasks, plan.Schemes.BladeFl.Clients ?? int.MaxValue);
        return plan.World.Tasks * clients * (clients - 1);
    }

    /// <summary>Completes when every client has every update.</summary>
    /// <returns>The updates, in the order in which they were ready.</returns>
    private async Task<List<LocalUpdate>> TrainAndSpread(Episode episode, Gossip gossip, IEnumerable<LocalUpdate> updates)
    {
        var pool = new List<LocalUpdate>();
        await _world.ForEach(updates, async update =>
        {
            await episode.Train(update.Device);
            if (episode.Handovers.Sends(update.Device))
            {
                pool.Add(update);
                episode.Arrivals.Add(update.Device);
                await gossip.Spread(update.Device);
                episode.Clock.Finish(Stage.Upload);
            }
        });
        return pool;
    }

    /// <summary>A race of clients that all start now; a fork costs another race, not another training.</summary>
    /// <param name="sizeBits">Size of the block in bit.</param>
    /// <returns>The client whose block counts; null when there is none or they gave up.</returns>
    private async Task<int?> Mine(Episode episode, PeerGraph peers, ImmutableArray<int> miners, long sizeBits)
    {
        if (miners.IsEmpty)
        {
            return null;
        }

        double[] power = [.. miners.Select(client => HashPower(episode, client))];
        var scale = 1 / (_options.BlockTime.TotalSeconds * power.Sum());
        var times = new Dictionary<int, IReadOnlyDictionary<int, SimDuration>>();
        var start = _world.Simulator.Now;
        var outcome = await new Mining(_world, new(
            [.. power.Select(own => own * scale)],
            (finder, other) => (times.TryGetValue(finder, out var known)
                ? known
                : times[finder] = peers.TimesFrom(miners[finder], sizeBits))[miners[other]],
            [.. miners.Select(client => _world.Streams.Stream(
                "mining-client", _world.Topology.Devices[client].StableId, episode.Number))])).Run(
            _ => Task.FromResult<IReadOnlyList<SimTime>>([.. miners.Select(_ => _world.Simulator.Now)]), BlocksMax);
        episode.Energy.Process((_world.Simulator.Now - start).TotalSeconds * miners.Length, 0);
        episode.Counts = episode.Counts with { Forks = outcome.Forks };
        episode.Traffic.UplinkBits += (miners.Length - 1) * sizeBits;
        episode.Traffic.DownlinkBits += (miners.Length - 1) * sizeBits;
        return outcome.Winner is { } winner ? miners[winner] : null;
    }

    /// <summary>
    /// In processor cycles per second. A lazy client mines also in the time in which others train, so that it has as
    /// many more chances as that time is longer than the race.
    /// </summary>
    private double HashPower(Episode episode, int client)
    {
        var saved = episode.Attacks.Waits(client) is null ? SimDuration.Zero : episode.Participation.TrainingTime(client);
        return episode.Participation.ConsensusHz(client) * (1 + (saved.TotalSeconds / _options.BlockTime.TotalSeconds));
    }

    /// <summary>The new model and, for each client, digests of its update, its stake, the return of that, and its payment.</summary>
    private long SizeOfBlock(Episode episode, int clients) =>
        _world.Options.Chain.BlockHeaderBits + episode.ModelBits + (4L * clients * Transaction.RecordBits);
}
