using TwoLayerChainSim.Model.Consensus.ProofOfWork;
using TwoLayerChainSim.Model.Incentives;
using TwoLayerChainSim.Model.Incentives.Payments;
using TwoLayerChainSim.Model.Ledger;
using TwoLayerChainSim.Model.Schemes.Chains;
using TwoLayerChainSim.Model.Schemes.Episodes;
using TwoLayerChainSim.Model.Schemes.Episodes.Collection;
using TwoLayerChainSim.Model.Schemes.Episodes.Delivery;
using TwoLayerChainSim.Model.Schemes.Episodes.Privacy;
using TwoLayerChainSim.Model.Schemes.World;
using TwoLayerChainSim.Model.World;

namespace TwoLayerChainSim.Model.Schemes.BladeFl;

/// <summary>
/// BLADE-FL (Ma et al. 2022), in which every client (device) both trains and mines. A smart contract selects the
/// clients. They spread their updates from peer to peer, each aggregates them, and all start to mine at once. The other
/// clients verify the winner's block by recomputing its model.
/// </summary>
internal sealed class BladeFlScheme : IScheme, ITracksExposure
{
    /// <summary>The scheme's catalogue entry.</summary>
    public static SchemeEntry Entry { get; } = new(
        "blade-fl", "BLADE-FL: every client trains and mines, updates spread from peer to peer, a contract pays",
        "Ma 2022",
        context => context.Tasks.Select(task => new BladeFlScheme(context.World, task, context.Options.BladeFl)))
    {
        Style = new(Label: "BLADE-FL", PlotStyle.Vermillion, Dash: "8 2 1.5 2", Marker.Diamond, IsOpen: true),
        Keys = [.. SharedKeys.Aggregation, .. SharedKeys.Blocks, .. SharedKeys.Whitewashing, "blade-fl"],
        Cost = plan => EpisodeCost.Transfers(plan) + (EventsPerMessage * CountMessages(plan)),
        CountUpdates = (world, schemes) => UpdateCounts.CollectByTask(world, schemes.BladeFl.Clients),
        Metrics = BladeFlReport.Rows,
        TakesDeviceRules = _ => true,
        Trust = (_, _) => Trust.MiningMajority with { ChecksByMajority = true },
    };

    /// <summary>Simulation events needed to send one update from one peer to the next.</summary>
    private const double EventsPerMessage = 10;

    /// <summary>
    /// The limit at which an episode's mining is given up. It counts races if a fork restarts the race, and mined
    /// blocks under the longest-chain rule.
    /// </summary>
    private const int MaxMiningAttempts = 1_000;

    /// <summary>Block entries per client: its update, its stake, the refund of the stake, and its payment.</summary>
    private const long EntriesPerClient = 4;

    private readonly SimulatedWorld _world;
    private readonly FederatedTask _task;
    private readonly BladeFlOptions _options;
    private readonly TaskContract _contract;
    private readonly Chain _chain;

    /// <summary>The mean time until some client finds the current episode's block.</summary>
    private double _blockSeconds;

    /// <summary>Creates the chain and the contract of one task.</summary>
    public BladeFlScheme(SimulatedWorld world, FederatedTask task, BladeFlOptions options)
    {
        _world = world;
        _task = task;
        _options = options;
        _contract = new TaskContract(world, task, options);
        _chain = new Chain(world, $"blade-{task.Index}");
        Model = task.Learning.InitialModel;
    }

    /// <inheritdoc/>
    public GlobalModel Model { get; private set; }

    /// <summary>The task's token accounts.</summary>
    public ITokenBooks Books => _contract.Books;

    /// <inheritdoc/>
    public IReadOnlyList<CertifiedChain> Chains => [_chain.Certified];

    /// <inheritdoc/>
    public async Task Run(Episode episode)
    {
        Model = episode.ChooseBranch(Model);
        var selected = SelectClients(episode);
        _blockSeconds = _options.BlockTime > SimDuration.Zero
            ? _options.BlockTime.TotalSeconds
            : Math.Max(BladeFlOptions.PaperBlockTime.TotalSeconds, TuneBlockSeconds(episode, selected));

        // All clients validate updates with the same clean samples, those of the task's first MEC node.
        var validatingCell = _task.Cells[0];
        episode.Attacks.ValidatingCell = validatingCell;

        // Every client mines for one block time on average, as long as a lone miner with the block rate of the whole
        // network would.
        var updates = await episode.FetchAndComputeUpdates(
            Model,
            selected,
            consensusCycles: _ => ExpectedWork.OfRace(_world, rateHz: 1 / _blockSeconds, members: 1),
            check: _world.Options.Aggregation.Check);

        ImmutableArray<int> clients = [.. selected.Where(client => !episode.Participation.IsOut(client))];
        var peers = new PeerGraph(_world, episode.Number, clients, _options.Peers);
        var gossip = new Gossip(_world, episode, peers);
        var pool = await TrainAndSpread(episode, gossip, updates);

        clients = clients.RemoveAll(episode.Participation.MissedCollection.Contains);

        bool IsCutOff(int client) => !gossip.IsConnected(client) || !episode.HasMissedNothing(_world.CellOf(client));
        if (clients.Any(IsCutOff))
        {
            clients = clients.RemoveAll(IsCutOff);
            peers = peers.RestrictTo(clients);
        }

        // Every client aggregates the same updates. A client whose update is rejected may not mine.
        var aggregate = await episode.AggregateOnDevices(clients, Model, pool, samplesOf: validatingCell);
        ImmutableArray<int> miners =
            [.. clients.Except(episode.Work.Refused).Where(client => episode.IsUp(_world.CellOf(client)))];
        Block? block = null;
        var blockBits = GetBlockBits(episode, clients.Length);
        if (await Mine(episode, peers, miners, blockBits) is var (winner, found))
        {
            await VerifyBlock(episode, miners.Where(client => client != winner), pool.Count);
            episode.Rewards.AddRange(Pay(episode, selected, aggregate.Used, winner));

            episode.Own = new BladeFlReport(
                DepositLeft: _contract.Deposit.InTokens, IsMinerMalicious: _world.IsMalicious[winner]);
            block = ProposeBlock(episode, winner, found, pool, aggregate.Model);
        }
        else
        {
            _contract.Refund(selected);
        }

        var isRecorded = !episode.HasNoWorkers
            && await _chain.AppendMined(episode, block, blockBits, _chain.ListSubmitted(pool)) is not null;
        if (isRecorded)
        {
            episode.Traffic.Storage.AddAtDevices(blockBits + pool.Sum(episode.SizeOf));
            Model = aggregate.Model;
            episode.Aggregated(aggregate.Used);
        }

        episode.Clock.Finish(Stage.GlobalChain);

        var delivery = CreateDelivery(episode, clients, isRecorded);

        // Devices that come back online rejoin first, so that they receive the model too.
        episode.Handovers.Rejoin();
        episode.RateAndSelectByOwnRules(Model, _ => isRecorded);
        await episode.Deliver(delivery);
    }

    /// <summary>The clients hold the model, and so do the base stations that have relayed their block.</summary>
    private Delivery CreateDelivery(Episode episode, ImmutableArray<int> clients, bool isRecorded)
    {
        HashSet<int> holders =
            [.. clients.Where(client => !isRecorded || episode.HasMissedNothing(_world.CellOf(client)))];
        SortedSet<int> stations = [.. holders.Select(_world.CellOf)];
        var needsOtherSites = isRecorded && stations.Count > 0 && holders.Count < _world.DevicesOf(_task).Length;
        return new Delivery(Model)
        {
            Authors = holders,
            FindSource = needsOtherSites ? site => stations.Contains(site) ? site : stations.Min : null,
        };
    }

    /// <summary>Counts the gossip messages of an episode: every client receives every other update once.</summary>
    private static double CountMessages(EpisodePlan plan)
    {
        double clients = Math.Min(plan.Devices / plan.World.Tasks, plan.Schemes.BladeFl.Clients ?? int.MaxValue);
        return plan.World.Tasks * clients * (clients - 1);
    }

    /// <summary>Lets the contract select among the connected devices that are drawn for this episode.</summary>
    private ImmutableArray<int> SelectClients(Episode episode)
    {
        _contract.RenewIdentities(episode.Number);
        episode.SelectByOwnRule(episode.Number, Model);

        // Messages between peers pass through MEC nodes, so at least one of them must work.
        var hasWorkingMecNode = episode.Forwarding.Any(node => !node.Malfunctions);
        return _contract.SelectClients(episode.Sample.Filter(_world.DevicesOf(_task))
            .Where(device => hasWorkingMecNode && _world.CellOf(device) != CellularNetwork.Nowhere));
    }

    private ImmutableArray<Payment> Pay(
        Episode episode, ImmutableArray<int> clients, IReadOnlyList<int> used, int miner)
    {
        var work = episode.Work with { Used = used };
        return _task.Book.Own.Reward is not null
            ? _contract.Settle(clients, work.Refused, episode.ComputeOwnRewards(work))
            : _contract.Settle(clients, work.Refused, [.. used.Except(episode.Participation.NotFresh)], miner);
    }

    /// <summary>Returns the block time that minimises the expected duration of mining.</summary>
    /// <remarks>
    /// A block reaches the clients after d on average, and the last one after D. With the block time T, a race takes
    /// T + D and is free of forks with probability exp(-d/T). (T + D) exp(d/T) has its minimum where T² = d (T + D).
    /// </remarks>
    private double TuneBlockSeconds(Episode episode, ImmutableArray<int> clients)
    {
        if (clients.IsEmpty)
        {
            return 0;
        }

        var delays = new PeerGraph(_world, episode.Number, clients, _options.Peers)
            .SampleBlockDelays(clients[0], GetBlockBits(episode, clients.Length)).Values;
        var (mean, longest) = (delays.Average(delay => delay.TotalSeconds), delays.Max().TotalSeconds);
        return (mean + Math.Sqrt(mean * (mean + (4 * longest)))) / 2;
    }

    /// <summary>Lets clients recompute the model: a multiplication and an addition per parameter and update.</summary>
    private Task VerifyBlock(Episode episode, IEnumerable<int> verifiers, int updateCount)
    {
        var operations = 2.0 * _task.Learning.ParameterCount * updateCount;

        return _world.ForEach(verifiers, async client => await episode.Judge(client, operations));
    }

    private Block ProposeBlock(
        Episode episode, int miner, SimTime found, IEnumerable<LocalUpdate> updates, GlobalModel model)
    {
        var node = _world.NodeOfDevice(miner);
        var modelEntry = new Transaction(TransactionKind.Aggregate, node, episode.ModelBits, model.Digest);
        return _chain.ProposeMined(
            node, found, _chain.CreateUpdateEntries(updates, episode), [modelEntry], _contract.TakeNewEntries());
    }

    /// <summary>Lets the clients train and gossip. An update has arrived when every client has it.</summary>
    /// <returns>The updates that arrived in time, in the order in which their training ended.</returns>
    private static async Task<List<LocalUpdate>> TrainAndSpread(
        Episode episode, Gossip gossip, IReadOnlyList<LocalUpdate> updates)
    {
        var pool = new List<LocalUpdate>();
        var arrived = new HashSet<int>();
        var window = new CollectionWindow(
            episode, [.. updates.Select(update => update.Device)], abortTransfers: _ => gossip.Stop());
        await window.TrainAndDeliver(updates, Spread, onArrived: update =>
        {
            if (!episode.HasLost(episode.World.CellOf(update.Device), update.Device))
            {
                arrived.Add(update.Device);
                episode.Log.NoteArrival(update.Device, episode.World.Simulator.Now);
            }
        });
        pool.RemoveAll(update => !arrived.Contains(update.Device));
        gossip.Reveal(pool);
        return pool;

        Task Spread(LocalUpdate update)
        {
            pool.Add(update);
            episode.Arrivals.Add(update.Device);
            return gossip.Spread(update.Device);
        }
    }

    /// <summary>Runs proof of work. All miners start now; a fork repeats the race, not the training.</summary>
    /// <returns>The winning client and its time; null if there is no miner or the miners gave up.</returns>
    private async Task<(int Client, SimTime Found)?> Mine(
        Episode episode, PeerGraph peers, ImmutableArray<int> miners, long sizeBits)
    {
        if (miners.IsEmpty)
        {
            return null;
        }

        Task<IReadOnlyList<SimTime>> GetStartTimes() =>
            Task.FromResult<IReadOnlyList<SimTime>>([.. miners.Select(_ => _world.Simulator.Now)]);

        var start = _world.Simulator.Now;
        var spreading = new BlockSpreading(episode, peers, sizeBits);
        var mining = new Mining(_world, DescribeMiners(episode, spreading, miners));
        var outcome = await mining.Run(_ => GetStartTimes(), MaxMiningAttempts);

        episode.CountMining(miners, (_world.Simulator.Now - start).TotalSeconds);
        episode.Counts = episode.Counts with { Forks = outcome.Forks };
        return outcome.Winner is { } winner && miners.Any(spreading.IsConnected)
            ? (miners[winner], outcome.Found)
            : null;
    }

    /// <summary>Returns each miner's block rate and random stream, and the propagation delays among them.</summary>
    private PowMiners DescribeMiners(Episode episode, BlockSpreading spreading, ImmutableArray<int> miners)
    {
        // The rates are proportional to hash power and add up to one block per block time.
        double[] hashPowers =
            [.. miners.Select(client => GetHashPower(episode, client) * _world.GetMiningShare(client))];
        var ratePerHashPower = 1 / (_blockSeconds * hashPowers.Sum());
        var streams = miners.Select(client =>
            _world.Streams.Stream("mining-client", _world.Topology.Devices[client].StableId, episode.Number));
        SimDuration GetDelay(int finder, int receiver) => spreading.Send(miners[finder], miners[receiver]);
        return new PowMiners([.. hashPowers.Select(power => power * ratePerHashPower)], GetDelay, [.. streams])
        {
            IsRunning = miner => spreading.CanPassOn(miners[miner]),
            CountBlock = finder => spreading.CountTraffic(miners[finder], miners),
        };
    }

    /// <summary>Returns a client's hash power in processor cycles per second.</summary>
    /// <remarks>
    /// A lazy client copies another client's update instead of training, and mines in the time that it saves. This head
    /// start is modelled by scaling its power by 1 + training time / block time.
    /// </remarks>
    private double GetHashPower(Episode episode, int client)
    {
        var isLazy = episode.Attacks.GetCopyWait(client) is not null;
        var savedTime = isLazy ? episode.Participation.TrainingTime(client) : SimDuration.Zero;
        return episode.Participation.ConsensusHz(client) * (1 + (savedTime.TotalSeconds / _blockSeconds));
    }

    /// <summary>Returns the size of a block: header, new model, and a digest for each entry.</summary>
    private long GetBlockBits(Episode episode, int clients) =>
        _world.Options.Chain.BlockHeaderBits + episode.ModelBits
            + (EntriesPerClient * clients * Transaction.RecordBits);
}
