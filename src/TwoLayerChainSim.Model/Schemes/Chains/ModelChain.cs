using TwoLayerChainSim.Model.Consensus;
using TwoLayerChainSim.Model.Consensus.Committees;
using TwoLayerChainSim.Model.Consensus.Misbehaviour.Replicas;
using TwoLayerChainSim.Model.Ledger;
using TwoLayerChainSim.Model.Schemes.Episodes;
using TwoLayerChainSim.Model.Schemes.World;
using TwoLayerChainSim.Model.Schemes.World.Outages;
using TwoLayerChainSim.Model.Schemes.World.Shards;
using TwoLayerChainSim.Model.Schemes.World.Transactions;

namespace TwoLayerChainSim.Model.Schemes.Chains;

/// <summary>A chain on which MEC nodes agree on global models over the backbone. Several tasks may share it.</summary>
/// <remarks>
/// Each task's <see cref="ModelPart"/> waits in a <see cref="BlockCutter"/>, which groups the parts into blocks. The
/// committee then decides on each block.
/// </remarks>
internal sealed class ModelChain : Chain, ILoadedChain
{
    private const int MaxSkippedTurns = 1_000_000;

    private readonly ImmutableArray<int> _backboneNodes;
    private readonly BackboneTransport _transport;
    private readonly BlockCutter _cutter;

    /// <summary>The feeder of a chained (pipelined) protocol; null if each block is decided separately.</summary>
    private readonly BlockPipeline? _pipeline;

    /// <summary>The maximum number of blocks that are decided concurrently.</summary>
    private readonly int _window;

    private readonly BlocksInFlight _blocksInFlight;
    private bool _isPausing;

    /// <summary>The block that the next leader must receive before it can propose; null if it need not wait.</summary>
    private BlockInFlight? _awaitedByNextLeader;

    /// <summary>
    /// The number of the next turn. A turn is one proposal of a block. By default each has a new leader.
    /// </summary>
    private int _turn = 1;

    /// <summary>The replica index of the first leader, if the scenario does not rotate leaders.</summary>
    private int? _fixedLeader;

    private ChainWaitMeter Waits => field ??= new(Certified.Chain.Name);

    /// <summary>Creates an empty chain.</summary>
    /// <param name="validators">The number of sites that form the committee; null for all.</param>
    public ModelChain(
        SimulatedWorld world, ImmutableArray<int> sites, string protocol, string name, int? validators = null)
        : base(world, name, ShardLayout.SelectValidators(sites, validators), sites)
    {
        Nodes = [.. Certified.MecNodes!];
        Sites = sites;
        Protocol = protocol;
        Period = new(world);
        Leaders = new(world.Options.GetLeaderOrder(protocol))
        {
            FollowsProposer = world.Options.FollowsProposer(protocol),
        };
        _backboneNodes = [.. Nodes.Select(world.BackboneNode)];

        // Pipelining is used only if tasks share MEC nodes, as a single task never has two blocks ready. A chained
        // protocol limits its blocks in flight itself, to ChainedBlocks, so it needs no window.
        var committee = ConsensusCatalog.FindCommittee(protocol);
        Quorum = SiteQuorum.Create(world.Options.Chain, protocol, Nodes);
        Quorum.WeighSides(world.Faults.Cuts?.Partitions);
        var isChained = committee.ChainedBlocks > 0 && world.Shared is not null
            && world.Options.BlockWindow != 1 && Nodes.Length > 1;
        _window = world.Options.BlockWindow ?? (isChained ? int.MaxValue : committee.Window);
        var blocksAtFullLoad = isChained ? Math.Min(_window, committee.ChainedBlocks) : _window;
        _blocksInFlight = new BlocksInFlight(world.Simulator, _window, blocksAtFullLoad);
        _pipeline = isChained ? new BlockPipeline(world.Simulator, DecideBlock, skipTurn: () => _turn++) : null;
        _pipeline?.IsContinuous = world.Options.Transactions.Total > 0;
        if (Leaders.Order == LeaderOrder.Turns && world.Options.HasRealLeaders)
        {
            _pipeline?.ResumeTurnsAfter = failed => _turn += Nodes.Length - (_turn % Nodes.Length) + failed + 1;
        }

        _cutter = new BlockCutter(world.Options);
        Background = world.TransactionMeter is { } meter ? new(world, this, _cutter, meter, DecideBlock) : null;
        world.TransactionMeter?.AddChain(this, Background!.ReadCounters);

        // All shards skip the same turns, as they would in a long run.
        if (world.Options.HasRandomStart)
        {
            _turn += (int)(world.Streams.Stream("first-turn").NextDouble() * MaxSkippedTurns);
        }

        _turn = Leaders.FollowsProposer ? LeaderChoice.FollowRunningMember(world, Nodes, _turn) : _turn;
        var sendsToNextLeaderFirst = _window > 1 && Leaders.Order == LeaderOrder.Turns;
        _transport = ChainTransports.CreateBackbone(world, Nodes, sendsToNextLeaderFirst);
        world.Shared?.Add(this);
        world.MecChains.Add(this);
    }

    /// <summary>The MEC nodes of the committee, by replica index.</summary>
    public ImmutableArray<int> Nodes { get; }

    /// <inheritdoc/>
    public ImmutableArray<int> Sites { get; }

    /// <inheritdoc/>
    public string Protocol { get; }

    public BlockPeriod Period { get; }

    /// <summary>
    /// The source of other users' (background) transactions, which queue for blocks together with the parts. It is null
    /// if no such transactions enter the blocks: either there are none, or they arrive in batches outside the blocks.
    /// </summary>
    public TransactionStream? Background { get; }

    /// <summary>The size of a block's header and certificate, which prove a decision to other shards.</summary>
    public long ProofBits => World.Options.Chain.BlockHeaderBits
        + (ConsensusCatalog.FindCommittee(Protocol).Quorum(Nodes.Length) * World.Options.Chain.SignatureSizeBits);

    /// <summary>The MEC node that is the first leader of the next block.</summary>
    public int Leader => Nodes[GetLeaderIndex(_turn)];

    /// <inheritdoc/>
    public ChainUse Use { get; private set; }

    /// <inheritdoc/>
    public TransactionCounts Transactions => Background?.Counts ?? default;

    /// <inheritdoc/>
    public SimDuration BusyTime => _blocksInFlight.BusyTime;

    /// <summary>Returns the MEC node that gathers the next block's entries: the first leader that is up.</summary>
    public int FindRunningLeader(Episode episode) =>
        Nodes.Skip(GetLeaderIndex(_turn)).Concat(Nodes).FirstOrDefault(episode.IsUp, defaultValue: Leader);

    /// <summary>Estimates the chain's maximum throughput. Afterwards the world cannot be used for a run.</summary>
    public ChainBound Bound()
    {
        // IsOver stops the background transactions. Otherwise the event calendar would never become empty, and the
        // estimate's simulated decisions would not return.
        World.IsOver = true;
        var options = CreateOptions(turn: 0, World.Options.Chain.BlockHeaderBits, Nodes);
        return new ChainCapacity(World, Nodes, _window, options).Bound();
    }

    /// <summary>Queues a task's next global model and waits until the chain has decided on it.</summary>
    /// <param name="before">The task's current model.</param>
    /// <param name="next">The next model as a correct node computes it.</param>
    /// <param name="content">The entries that the block records with the model.</param>
    /// <returns>The recorded model, which is a wrong one if faulty nodes won; null without a decision.</returns>
    public async Task<GlobalModel?> Decide(Episode episode, GlobalModel before, GlobalModel next, ModelBlock content)
    {
        var part = new ModelPart(episode, before, next, content, new Completion(World.Simulator))
        {
            QueuedAt = World.Simulator.Now,
        };
        var payloadBits = content.SizeBits - World.Options.Chain.BlockHeaderBits;
        _cutter.Add(new ChainRequest(part.QueuedAt, payloadBits, part));
        if (_cutter.BatchTime > SimDuration.Zero)
        {
            DecideAfter(_cutter.BatchTime);
        }

        episode.Counts = episode.Counts with { Parts = episode.Counts.Parts + 1 };
        await DecideBlock();
        await part.Done;
        episode.Clock.Causes?.FinishDecision();
        episode.Observer?.Invoke(new ModelDecided(Certified.Chain.Name, IsRecorded: part.Decided is not null));
        return part.Decided;
    }

    /// <summary>Schedules an attempt at a block for the end of a request's batch time.</summary>
    public void DecideAfter(SimDuration wait) => _ = World.Simulator.Spawn(async () =>
    {
        var cause = Background is null ? EpisodeCauses.WaitedForTasks : EpisodeCauses.WaitedForTransactions;
        await World.Simulator.Delay(wait, cause);
        await DecideBlock();
    });

    /// <summary>Decides on a block of waiting requests, if a block is due and the chain is ready for it.</summary>
    private async Task DecideBlock()
    {
        var isReady = _blocksInFlight.HasRoom && _awaitedByNextLeader is null && !_isPausing
            && (_pipeline?.TakesBlock(_blocksInFlight.Count) ?? true);
        if (!isReady || !_cutter.IsBlockDue(World.Simulator.Now) || World.TransactionMeter is { AbandonsQueues: true })
        {
            return;
        }

        // The block is cut only afterwards, so that it takes what arrives meanwhile.
        _isPausing = true;
        await Period.Wait();
        _isPausing = false;

        var cut = _cutter.Cut(Period.End);
        Background?.SetBatchTimer();
        var parts = cut.Parts;
        var use = parts.IsEmpty
            ? default
            : ChainUse.CountBlock(parts.Select(part => part.QueuedAt), World.Simulator.Now);
        Use = Use.Add(use);
        Waits.Record(parts, World.Simulator.Now);

        // The first part's episode determines the faults and is charged with the block's messages.
        var episode = parts.IsEmpty ? Background!.Episode! : parts[0].Episode;
        var inFlight = _blocksInFlight.Begin();
        var block = await Decide(episode, BeginTurn(episode, cut, inFlight));
        var isOrphaned = !await inFlight.WaitForTurn();
        if (block is not null)
        {
            Period.Start();
            foreach (var (part, entries) in SplitEntries(block, parts))
            {
                part.ReadDecision(block, entries);
                part.Episode.NoteMissedModelBlock(Nodes);
                part.CountStorage(Nodes, block, isFirst: ReferenceEquals(part, parts[0]));
            }

            var sizeBits = cut.SizeBits + World.Options.Chain.CertificateBits(block);
            var updateBits = parts.Sum(part => Math.Max(0, part.Content.ReferencedBits - part.Episode.ModelBits));

            // A block of transactions may outlast its episode, whose absent sites may be back by now.
            var current = parts.IsEmpty ? Background!.Episode! : episode;
            current.NoteMissedBlock(Nodes, sizeBits, skippedBits: updateBits);

            // The first part's episode has counted its own entries, the header and the certificate.
            foreach (var request in cut.Requests.Where(request => request.Part is not null).Skip(1))
            {
                request.Part!.Episode.Traffic.LedgerBits += request.PayloadBits;
            }
        }

        _blocksInFlight.End(inFlight);
        inFlight.End();
        if (_awaitedByNextLeader == inFlight)
        {
            _awaitedByNextLeader = null;
        }

        if (isOrphaned)
        {
            // The block's parent did not make it onto the chain, so its requests are proposed again.
            Use = Use.Subtract(use);
            _cutter.PutBack(cut);
            Background?.SetBatchTimer();
        }
        else
        {
            Background?.Conclude(cut, block);
            if (block is null && World.Options.Transactions.Total > 0)
            {
                // Otherwise an episode would wait until each earlier block of a stopped chain has timed out.
                _cutter.PromoteParts();
            }

            // Only the first part's episode has recorded the latencies of the decision; copy them to the others.
            foreach (var part in parts)
            {
                part.Episode.Counts = part.Episode.Counts with { Decided = episode.Counts.Decided };
                part.Done.Complete();
            }
        }

        ScheduleNextBlock();
    }

    /// <summary>
    /// Schedules an attempt at the next block. With priority 1 it runs after the other events of this instant, so that
    /// a node sends the model it has just stored before it proposes again.
    /// </summary>
    private void ScheduleNextBlock()
    {
        if (_cutter.Count > 0)
        {
            World.Simulator.After(SimDuration.Zero, () => World.Simulator.Spawn(DecideBlock), priority: 1);
        }
    }

    /// <summary>Splits a block's leading entries among the parts that it was built from.</summary>
    private static IEnumerable<(ModelPart Part, ImmutableArray<Transaction> Entries)> SplitEntries(
        Block block, ImmutableArray<ModelPart> parts)
    {
        var first = 0;
        foreach (var part in parts)
        {
            yield return (part, block.Transactions.Slice(first, part.EntryCount));
            first += part.EntryCount;
        }
    }

    /// <summary>Advances to the next turn and prepares the proposals and the committee for its block.</summary>
    private DecisionRequest BeginTurn(Episode episode, CutBlock cut, BlockInFlight inFlight)
    {
        var parts = cut.Parts;
        var transactionEntries = Background?.CreateEntries(cut) ?? [];
        var leader = Leader;
        var turn = _turn++;
        var nextLeader = Leader;
        var honest = CreateProposal(leader, part => part.Next);
        inFlight.Proposed = (Block)honest.Content!;

        // Without a pipeline, a window with room lets the next block start early: at once if the leader stays in
        // office, and otherwise when the new leader has received this block or is elected.
        var awaitsElection = Leaders.Order == LeaderOrder.Elected && (Leaders.IsVacant || !episode.IsUp(leader));
        var nextLeaderMustWait = _pipeline is null && _window > 1 && (nextLeader != leader || awaitsElection);
        _awaitedByNextLeader = nextLeaderMustWait ? inFlight : null;
        if (_pipeline is null && !nextLeaderMustWait && _blocksInFlight.HasRoom)
        {
            ScheduleNextBlock();
        }

        // Extend the timeouts by the network backlog: a leader that queues behind other traffic is not faulty.
        var hasOtherTraffic = World.Options.Tasks != 1 || Background is not null;
        var mayQueue = World.Shared is not null && _window != 1 && hasOtherTraffic;
        var backlog = mayQueue ? _backboneNodes.Max(World.Backbone.Backlog) : SimDuration.Zero;
        backlog = SimDuration.Max(backlog, Background?.ExchangeTime ?? SimDuration.Zero);
        var fitted = episode.FitTimeoutsToRunningSites(
            ListSitesInUse(episode), Quorum, sitesInUse => CreateOptions(turn, cut.SizeBits, sitesInUse));
        var options = World.Options.Chain.ExtendTimeouts(fitted, backlog);
        return new DecisionRequest
        {
            Layer = ChainLayers.Global,
            IsChargedToEpisode = !parts.IsEmpty,
            ForeignBits = parts.IsEmpty ? 0 : cut.SizeBits - parts[0].Content.SizeBits,
            UnlistedEntries = cut.TransactionCount - transactionEntries.Length,
            InFlight = inFlight,
            IsOnlyBlockInFlight = _blocksInFlight.Count == 1 && _pipeline is null,
            Pipeline = _pipeline,
            Watch = _pipeline is null && World.Options is { Transactions.Total: > 0, Chain.HasBlockPeriod: false }
                ? WatchQuorum(inFlight, leader, episode.IsUp(nextLeader) ? Nodes.IndexOf(nextLeader) : null)
                : null,
            FurtherCheck = block => AuditParts(block, parts),
            Options = options,
            Members = Nodes.Select(node => CreateMember(node) with { Processor = World.Shared?.Processors[node] }),
            Transport = _transport,
            FaultlessTransport = ChainTransports.CreateWithoutQueues(World, Nodes, turn, options),
            Client = ChainTransports.CreateClient(World, Nodes, Protocol, turn),
            Poisoned = strength => CreateProposal(
                leader, part => part.RegisterAlternative(part.Poison(strength), isPoisoned: true)),
            Submitted = Concatenate([.. parts.Select(part => part.Content.Submitted)]),
            StoredAt = Nodes,
            LateCopies = (World.Faults.HasOutages || World.Options.MayHaveFaultySites) && episode.Copies.AreTracked
                ? new LateCopies(episode, Nodes, leader, cut.SizeBits)
                : null,
        };

        Proposal CreateProposal(int mecNode, Func<ModelPart, GlobalModel> getModel)
        {
            var proposer = SimulatedWorld.NodeOfMec(mecNode);
            var entries = parts.Select(part => part.CreateEntries(getModel(part), proposer));
            var allEntries = transactionEntries.IsEmpty ? entries : entries.Append(transactionEntries);
            return ProposeAfter(inFlight.Parent, proposer, [.. allEntries]).ToProposal(cut.SizeBits);
        }

        // Every MEC node recomputes the model before it votes, so a malfunctioning one proposes a corrupt model.
        CommitteeMember CreateMember(int node)
        {
            var computesWrongly =
                !parts.IsEmpty && parts[0].Content.IsRecomputed && parts[0].Episode.Forwarding[node].Malfunctions;
            var own = computesWrongly
                ? CreateProposal(node, part => part.RegisterAlternative(part.ComputeModelAt(node), isPoisoned: false))
                : honest;
            var application = new AgreedProposal(own, node == nextLeader ? OnNextLeaderReceivedBlock : null);
            return new CommitteeMember(
                SimulatedWorld.NodeOfMec(node), application, computesWrongly ? new MalfunctioningReplica() : null);
        }

        void OnNextLeaderReceivedBlock()
        {
            if (_awaitedByNextLeader == inFlight && !awaitsElection)
            {
                _awaitedByNextLeader = null;
                ScheduleNextBlock();
            }
        }
    }

    /// <summary>Lets the next block start once a quorum has stored this one, as a distant member only lags.</summary>
    /// <remarks>A member that lags by more than a round trip has a backlog, which must not grow.</remarks>
    private QuorumWatch WatchQuorum(BlockInFlight inFlight, int leader, int? nextLeader) =>
        new(Nodes, Quorum!, nextLeader, () => World.Simulator.After(World.Units(World.Options.Chain.StoreUnits), () =>
        {
            if (inFlight.Run is { Finished.IsCompleted: false })
            {
                var roundTrips = World.Backbone.ListRoundTrips(World.BackboneNode(leader), _backboneNodes);
                _blocksInFlight.SetAside(inFlight, SimDuration.FromSeconds(roundTrips.Max()));
                ScheduleNextBlock();
            }
        }));

    /// <summary>Lists the members to which a vote sends the block. One that is behind votes only if needed.</summary>
    private ImmutableArray<int> ListSitesInUse(Episode episode) =>
        World.Faults.HasOutages && Quorum!.IsReachedBy(episode.IsUpToDate)
            ? Nodes.RemoveAll(episode.IsBehind)
            : Nodes;

    /// <summary>Runs each part's own audit on its entries, and returns the first problem or null.</summary>
    private static string? AuditParts(Block block, ImmutableArray<ModelPart> parts) => SplitEntries(block, parts)
        .Select(slice => slice.Part.Content.FurtherCheck?.Invoke(block with { Transactions = slice.Entries }))
        .FirstOrDefault(problem => problem is not null);

    /// <summary>Chooses a turn's leader and seed, and timeouts that allow for all concurrent decisions.</summary>
    /// <param name="sitesInUse">The members whose links are in use.</param>
    private CommitteeOptions CreateOptions(int turn, long proposalBits, ImmutableArray<int> sitesInUse)
    {
        var running = ImmutableArray.CreateRange(sitesInUse, World.BackboneNode);

        // On shared MEC nodes a decision also competes with those of their other chains.
        var decisions = (World.Shared?.MostChainsOf(Nodes) ?? 1) * Math.Max(1, EstimateConcurrentBlocks());
        var leader = GetLeaderIndex(turn);
        var sender = _backboneNodes.Skip(leader).Concat(_backboneNodes).FirstOrDefault(running.Contains);
        var load = new DecisionLoad(
            Messages: decisions * ConsensusCatalog.FindCommittee(Protocol).MaxMessagesReceived(Nodes.Length),
            ProposalBits: decisions * proposalBits,
            RateBitsPerSecond: World.Backbone.BroadcastRate(sender, running))
        {
            SlowStart = World.Backbone.EstimateSlowStart(sender, running, proposalBits),
        };
        return World.Options.Chain.Committee(Protocol, World.Options.TimeUnit, load) with
        {
            FirstLeader = leader,
            Seed = World.Streams.Key("gmuc-consensus", Nodes[0], turn),
            LaterBlocksRepairLosses = World.Options.Transactions.Total > 0,
        };
    }

    /// <summary>Estimates how many of this chain's blocks are in flight while the newest one is decided.</summary>
    private int EstimateConcurrentBlocks()
    {
        if (_pipeline is not null)
        {
            return _blocksInFlight.BlocksAtFullLoad;
        }

        // A fixed leader may fill the window at once. Without other users' transactions, it has one block per task.
        var hasFixedLeader = Leaders.Order != LeaderOrder.Turns;
        var maxBlocks = Background is null ? Math.Min(_window, World.Options.Load.Tasks) : _window;
        return hasFixedLeader ? Math.Max(_blocksInFlight.Count, maxBlocks) : _blocksInFlight.Count;
    }

    /// <summary>Returns the replica index of a turn's first leader.</summary>
    private int GetLeaderIndex(int turn) => Leaders.Order == LeaderOrder.Turns
        ? (turn + Leaders.SkippedTurns) % ConsensusCatalog.FindCommittee(Protocol).CountLeaders(Nodes.Length)
        : Leaders.FindElected(Nodes.Select(SimulatedWorld.NodeOfMec))
            ?? (_fixedLeader ??= LeaderChoice.ChooseFirst(World, Nodes, Protocol));
}
