using TwoLayerChainSim.Model.Ledger;
using TwoLayerChainSim.Model.Schemes.Episodes;
using TwoLayerChainSim.Model.Schemes.World;
using TwoLayerChainSim.Model.Schemes.World.Transactions;

namespace TwoLayerChainSim.Model.Schemes.Chains;

/// <summary>What a <see cref="TransactionStream"/> needs of its own chain, and of those that it relays to.</summary>
internal interface ILoadedChain : ISharedChain
{
    LeaderHistory Leaders { get; }

    CertifiedChain Certified { get; }

    long ProofBits { get; }

    BlockPeriod Period { get; }

    TransactionStream? Background { get; }

    int FindRunningLeader(Episode episode);

    void DecideAfter(SimDuration wait);
}

/// <summary>
/// The source of one chain's background transactions, which are other users' transactions unrelated to learning. It
/// generates their arrivals one by one, relays those that cross shards, and counts the outcome of each. It is not used
/// if they arrive in batches.
/// </summary>
/// <param name="cutter">The chain's queue.</param>
/// <param name="decideBlock">Lets the chain decide on a block, if one is due and the chain is ready.</param>
internal sealed class TransactionStream(
    SimulatedWorld world, ILoadedChain chain, BlockCutter cutter, TransactionMeter meter, Func<Task> decideBlock)
{
    /// <summary>
    /// The queue length at which an overloaded chain rejects transactions. Without a limit, each episode would wait
    /// behind a longer queue than the previous one, and the run would never end.
    /// </summary>
    private const int FirstQueueLimit = 10_000;

    /// <summary>The length to which that limit may grow under a total load.</summary>
    private const int MaxQueueLimit = 640_000;

    /// <summary>
    /// The multiple of a shard's limit at which other shards reject transactions for it. It exceeds 1, so that equally
    /// overloaded shards keep their share of relays.
    /// </summary>
    private const double RelayFactor = 1.2;

    /// <summary>The arrivals of a total load that a full queue rejects at once, which saves their events.</summary>
    private const int RejectedAtOnce = 100;

    /// <summary>The maximum number of arrivals at a chain if each has its own ledger entry.</summary>
    private const int MaxArrivals = 2_000_000;

    /// <summary>Arrivals end after about 30 years, so that a tiny rate cannot overflow the clock.</summary>
    private const double LastArrivalSeconds = 1e9;

    /// <summary>
    /// The event priority of an arrival. It runs after the chain's own events of the same instant, so a transaction
    /// that arrives exactly at the end of the batch time starts the next block.
    /// </summary>
    private const int ArrivalPriority = 2;

    /// <summary>Relays have their own connection, so that no model waits behind them by chance.</summary>
    private const int RelayConnection = 1;

    private readonly TransactionOptions _options = world.Options.Transactions;
    private ChainCounters _ofBlocks = new();
    private long _queued;
    private int _relaysInTransit;
    private int _queueLimit = ComputeFirstLimit(world.Options);

    /// <summary>The commits until the latest rejection; null if there was none at the present limit.</summary>
    private long? _commitsAtOverflow;

    /// <summary>The latest end of a batch time for which a timer was set.</summary>
    private SimTime _timerAt;

    /// <summary>The outcomes of the transactions so far.</summary>
    public TransactionCounts Counts { get; private set; }

    /// <summary>The episode whose faults apply to blocks without a task's part; null before the first.</summary>
    public Episode? Episode { get; private set; }

    /// <summary>The longest time for which the models of an episode have filled the links, or are about to.</summary>
    /// <remarks>An exchange may begin after a block, and then delays its votes although nobody is faulty.</remarks>
    public SimDuration ExchangeTime { get; private set; }

    private string ChainName => chain.Certified.Chain.Name;

    private TransactionTravel Travel => field ??= new(world, chain.Sites);

    private ILoadedChain[] OtherShards => field ??= [.. world.Shared!.Chains.OfType<ILoadedChain>().Except([chain])];

    public ChainCounters ReadCounters() => _ofBlocks with
    {
        Entries = Counts,
        Queued = _queued,
        RelaysInTransit = _relaysInTransit,
        FailedLeaders = chain.Leaders.Failures,
        DisturbedSeconds = chain.Leaders.DisturbedTime.TotalSeconds,
        OverheadSeconds = chain.Nodes.Max(
            node => (world.Shared!.Processors[node].TimeServed + world.Shared.Stores[node].TimeServed).TotalSeconds),
    };

    /// <summary>Sets the <see cref="Episode"/>. The first call starts the arrivals.</summary>
    public void Follow(Episode episode)
    {
        if (Episode is null)
        {
            world.Simulator.Spawn(GenerateArrivals);
        }

        if (_options.Total > 0)
        {
            var sites = episode.Task.Cells.Select(world.BackboneNode);
            var longest = Episode?.Clock.Parts().CrossChain ?? SimDuration.FromSeconds(chain.Nodes.Max(
                node => episode.ModelBits / world.Backbone.BroadcastRate(world.BackboneNode(node), sites)));
            ExchangeTime = SimDuration.Max(ExchangeTime, longest);
        }

        Episode = episode;
    }

    /// <summary>
    /// Creates the ledger entries for a block's transactions. Their sender and content are not modelled. Those of a
    /// total load share one entry, so that memory does not grow with their number.
    /// </summary>
    public ImmutableArray<Transaction> CreateEntries(CutBlock block)
    {
        var sizes = block.Transactions.Select(request => request.PayloadBits);
        if (_options.Total > 0 && block.TransactionCount > 0)
        {
            sizes = [sizes.Sum()];
        }

        return [.. sizes.Select(bits => new Transaction(TransactionKind.Background, Sender: 0, bits, default))];
    }

    /// <summary>Schedules a block for the end of the oldest transaction's batch time. A part has its own.</summary>
    public void SetBatchTimer()
    {
        if (cutter.Oldest is not { Part: null } oldest)
        {
            return;
        }

        var dueAt = oldest.QueuedAt + cutter.BatchTime;
        if (dueAt > world.Simulator.Now && dueAt != _timerAt)
        {
            _timerAt = dueAt;
            chain.DecideAfter(dueAt - world.Simulator.Now);
        }
    }

    /// <summary>Counts and relays the transactions of a block whose decision has just ended.</summary>
    /// <param name="stored">Null if the committee reached no decision; the transactions are then dropped.</param>
    public void Conclude(CutBlock block, Block? stored)
    {
        _ofBlocks = _ofBlocks with
        {
            Blocks = _ofBlocks.Blocks + 1,
            FullBlocks = _ofBlocks.FullBlocks + (block.IsFull ? 1 : 0),
            Closings = _ofBlocks.Closings.SetItem((int)block.ClosedBy, _ofBlocks.Closings[(int)block.ClosedBy] + 1),
        };
        if (stored is null)
        {
            CountDrops(block.TransactionCount);
            return;
        }

        var leader = stored.Header.Proposer;
        var travel = Travel.GetMeanTime(leader, Episode!);
        foreach (var transaction in block.Transactions)
        {
            CountCommit(transaction, travel);
        }

        var rate = world.Backbone.BroadcastRate(world.BackboneNode(leader), chain.Nodes.Select(world.BackboneNode));
        _ofBlocks = _ofBlocks with
        {
            StoredAtSeconds = world.Simulator.Now.TotalSeconds,
            SendingSeconds = _ofBlocks.SendingSeconds + (block.SizeBits / rate),
        };
        Relay(block, leader, travel);
        WidenQueueAfterBurst();
    }

    /// <summary>Returns the first limit of a queue. During a block period, it also holds the next block.</summary>
    private static int ComputeFirstLimit(WorldOptions options) => options.Chain.HasBlockPeriod
        ? (int)Math.Min(FirstQueueLimit + options.MaxTransactionsPerBlock, MaxQueueLimit)
        : FirstQueueLimit;

    /// <summary>Doubles the limit of a queue that overflowed only for a while, as during an exchange.</summary>
    /// <remarks>Under overload, the overflow goes on while the chain works off half of its queue.</remarks>
    private void WidenQueueAfterBurst()
    {
        var hasRecovered = Counts.Committed - _commitsAtOverflow >= _queueLimit / 2;
        if (hasRecovered && _options.Total > 0 && _queueLimit < MaxQueueLimit && meter.Offered < meter.Bound)
        {
            (_queueLimit, _commitsAtOverflow) = (2 * _queueLimit, null);
            meter.ProlongWarmUp();
        }
    }

    /// <exception cref="SimulationException">The run has too many transactions to simulate them singly.</exception>
    private async Task GenerateArrivals()
    {
        var shard = world.Shared!.Chains.TakeWhile(other => other != chain).Count();
        var load = new ShardLoad(_options, shard, world.Options.Shards);
        var rate = load.Rate;
        var draws = world.Streams.Stream($"transactions-{ChainName}");
        var targets = world.Streams.Stream($"transaction-targets-{ChainName}");

        // Shards that start together would cut their blocks in step, which shifts the latency of relays.
        var offset = _options.Total > 0 ? world.Streams.Stream($"transaction-start-{ChainName}").NextDouble() : 0;
        var fillSeconds = Math.Min(cutter.BatchTime.TotalSeconds, world.Options.MaxTransactionsPerBlock / rate);
        var blockSeconds = Math.Max(fillSeconds, world.Options.Chain.BlockPeriod.TotalSeconds);
        var start = world.Simulator.Now + SimDuration.FromSeconds(offset * blockSeconds);
        if (_options.Total > 0)
        {
            chain.Period.EndAt(start);
        }

        // The time since the start, in units of the mean gap between arrivals. Each gap adds 1, or an exponential draw
        // with mean 1. Only the sum is rounded to clock ticks, so rounding errors do not accumulate.
        var elapsedGaps = 0.0;
        for (var arrivals = 0L; arrivals < MaxArrivals || _options.Total > 0; arrivals++)
        {
            elapsedGaps += _options.Arrivals == TransactionArrivals.Poisson ? -Math.Log(1 - draws.NextDouble()) : 1;
            var seconds = elapsedGaps / rate;
            if (rate == 0 || seconds > LastArrivalSeconds)
            {
                return;
            }

            var arrivesAt = start + SimDuration.FromSeconds(seconds);
            await world.Simulator.Delay(arrivesAt - world.Simulator.Now, EpisodeCauses.WaitedForTransactions);
            if (meter.HaveArrivalsEnded)
            {
                return;
            }

            if (_options.Total > 0 && IsFull())
            {
                Reject(RejectedAtOnce);
                elapsedGaps += RejectedAtOnce - 1;
                continue;
            }

            world.Simulator.After(SimDuration.Zero, () => SubmitOrReject(load.DrawTarget(targets)), ArrivalPriority);
        }

        const string WayOut = "lower transactions.rate or episodes, or set transactions.arrivals to batches";
        throw new SimulationException(
            FormattableString.Invariant($"more than {MaxArrivals:N0} transactions arrived at {ChainName}; {WayOut}"));
    }

    /// <remarks>Unless a block is due, a long queue is one large block that is still filling.</remarks>
    private bool IsFull(double factor = 1)
    {
        var limit = factor * _queueLimit;
        return _relaysInTransit >= limit
            || (cutter.Count + _relaysInTransit >= limit && cutter.IsBlockDue(world.Simulator.Now));
    }

    private void SubmitOrReject(int? target)
    {
        var targetShard = target is { } index ? OtherShards[index].Background : null;
        var refusing = IsFull() ? this : targetShard?.IsFull(RelayFactor) == true ? targetShard : null;
        if (refusing is not null)
        {
            refusing.Reject(1);
            return;
        }

        meter.CountArrival();
        Submit(new ChainRequest(world.Simulator.Now, _options.SizeBits, Part: null) { Target = target });
    }

    /// <summary>Queues transactions, and starts a block if one is due.</summary>
    private void Submit(params ReadOnlySpan<ChainRequest> transactions)
    {
        // The chain takes a block that is already due as soon as it is ready.
        var wasDue = cutter.IsBlockDue(world.Simulator.Now);
        foreach (var transaction in transactions)
        {
            cutter.Add(transaction);
        }

        _queued += transactions.Length;
        SetBatchTimer();
        if (!wasDue && cutter.IsBlockDue(world.Simulator.Now))
        {
            world.Simulator.Spawn(decideBlock);
        }
    }

    /// <summary>Sends each target's leader one message: its transactions and the proof of their block.</summary>
    private void Relay(CutBlock block, int leader, SimDuration travel)
    {
        var crossing = block.Transactions.Where(transaction => transaction.Target is not null);
        foreach (var message in crossing.GroupBy(transaction => transaction.Target!.Value))
        {
            var target = OtherShards[message.Key];
            var receiver = world.BackboneNode(target.FindRunningLeader(Episode!));
            var sizeBits = chain.ProofBits + message.Sum(transaction => transaction.PayloadBits);
            target.Background!._relaysInTransit += message.Count();
            var arrival = new CallbackHandler(() => target.Background!.ReceiveRelay(message, travel));
            world.Backbone.SendOver(RelayConnection, world.BackboneNode(leader), receiver, sizeBits, arrival, token: 0);
        }
    }

    /// <summary>Queues relayed transactions. None is rejected, because its first shard has committed it.</summary>
    private void ReceiveRelay(IEnumerable<ChainRequest> relayed, SimDuration firstTravel)
    {
        _relaysInTransit -= relayed.Count();
        var now = world.Simulator.Now;
        Submit([.. relayed.Select(entry => entry with { QueuedAt = now, Target = null, FirstTravel = firstTravel })]);
    }

    private void CountCommit(ChainRequest transaction, SimDuration travel)
    {
        // A relay has come in a message to the leader, not from a user of this shard.
        var travelInShard = transaction.FirstTravel is null ? travel : SimDuration.Zero;
        Counts = Counts.Add(TransactionCounts.CountCommit(world.Simulator.Now - transaction.QueuedAt, travelInShard));
        if (transaction.Target is null)
        {
            meter.CountCommit(transaction.ArrivedAt, transaction.FirstTravel ?? travel);
        }
    }

    private void Reject(int count)
    {
        CountDrops(count);
        _commitsAtOverflow = Counts.Committed;
    }

    private void CountDrops(int count) => Counts = Counts with { Dropped = Counts.Dropped + count };
}
