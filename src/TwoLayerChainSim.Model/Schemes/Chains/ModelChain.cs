using TwoLayerChainSim.Model.Consensus;
using TwoLayerChainSim.Model.Consensus.Committees;
using TwoLayerChainSim.Model.Consensus.Misbehaviour;
using TwoLayerChainSim.Model.Ledger;
using TwoLayerChainSim.Model.World;

namespace TwoLayerChainSim.Model.Schemes;

/// <summary>
/// A chain on which MEC nodes decide over the backbone on global models; leaders take turns. Tasks that share it queue for it, a
/// block takes those of them for which it has room, and a window of blocks is decided at the same time.
/// </summary>
internal sealed class ModelChain : Chain, ISharedChain
{
    private static readonly Dictionary<int, LocalUpdate> NoUpdates = [];

    private readonly string _protocol;
    private readonly ImmutableArray<int> _places;
    private readonly BackboneTransport _transport;
    private readonly WaitingParts _waiting;
    private readonly BlockPipeline? _pipeline;
    private readonly int _window;
    private readonly int _fixedLeader;
    private readonly BlocksInFlight _flight;
    private BlockInFlight? _awaitedByNextLeader;
    private int _turn = 1;

    /// <summary>A chain.</summary>
    /// <param name="nodes">The MEC nodes of the committee, in order.</param>
    public ModelChain(SimulatedWorld world, ImmutableArray<int> nodes, string protocol, string name)
        : base(world, name)
    {
        (Nodes, _protocol, _places) = (nodes, protocol, [.. nodes.Select(world.BackboneNode)]);
        var committee = ConsensusCatalog.FindCommittee(protocol);
        var isChained = committee.ChainedBlocks > 0 && world.Shared is not null && world.Options.Gmuc.Window != 1 && nodes.Length > 1;
        _window = world.Options.Gmuc.Window ?? (isChained ? int.MaxValue : committee.Window);
        _flight = new(world.Simulator, _window, isChained ? Math.Min(_window, committee.ChainedBlocks) : _window);
        _pipeline = isChained ? new(world.Simulator, DecideBlock, () => _turn++) : null;
        _waiting = new(world.Options);
        _fixedLeader = world.Options.Chain.LeaderNode is { } leader
            ? Math.Max(0, _places.IndexOf(world.Topology.Backbone.Find(leader) ?? -1))
            : 0;
        _transport = CreateTransport();
        world.Shared?.Add(this);
    }

    /// <summary>The MEC nodes of the committee, in order.</summary>
    public ImmutableArray<int> Nodes { get; }

    /// <summary>The MEC node that leads the next decision first.</summary>
    public int Leader => Nodes[LeaderIn(_turn)];

    /// <summary>What it did so far.</summary>
    public ChainUse Use { get; private set; }

    /// <summary>How long it was deciding and storing as many blocks as it can until now.</summary>
    public SimDuration BusyTime => _flight.BusyTime;

    /// <inheritdoc/>
    public ChainBound Bound()
    {
        World.IsOver = true;
        return new ChainCapacity(World, Nodes, _window, Options(turn: 0, World.Options.Chain.BlockHeaderBits)).Bound();
    }

    /// <summary>Decides on the next global model of a task, as soon as the chain has time for it.</summary>
    /// <param name="next">The next one as a correct node computes it.</param>
    /// <param name="wanted">What the block records beside it.</param>
    /// <returns>The model that the block records, not always the right one; null without a decision.</returns>
    public async Task<GlobalModel?> Decide(Episode episode, GlobalModel before, GlobalModel next, ModelBlock wanted)
    {
        var part = new ModelPart(episode, before, next, wanted, new(World.Simulator)) { Since = World.Simulator.Now };
        _waiting.Add(part);
        episode.Counts = episode.Counts with { Parts = episode.Counts.Parts + 1 };
        if (_waiting.BatchTime > SimDuration.Zero)
        {
            _ = World.Simulator.Spawn(async () =>
            {
                await World.Simulator.Delay(_waiting.BatchTime, new("a block waited for more tasks"));
                await DecideBlock();
            });
        }

        await DecideBlock();
        await part.Done;
        return part.Decided;
    }

    /// <summary>Decides on those who wait, unless there is nobody, or the chain or its next leader is not ready.</summary>
    private async Task DecideBlock()
    {
        if (!_flight.HasRoom || _awaitedByNextLeader is not null || _pipeline is { TakesBlock: false }
            || !_waiting.IsBlockDue(World.Simulator.Now))
        {
            return;
        }

        var (parts, sizeBits) = _waiting.Take();
        var use = ChainUse.Of(parts.Select(part => part.Since), World.Simulator.Now);
        Use = Use.And(use);
        var place = _flight.Begin();
        var block = await Decide(parts[0].Episode, Ballot(parts, sizeBits, place));
        var isInVain = !await place.IsDue();
        foreach (var (part, entries) in block is null ? [] : Divide(block, parts))
        {
            part.Read(entries);
        }

        _flight.End(place);
        place.End(block);
        if (_awaitedByNextLeader == place)
        {
            _awaitedByNextLeader = null;
        }

        if (isInVain)
        {
            Use = Use.Since(use);
            _waiting.PutBack(parts);
        }
        else
        {
            foreach (var part in parts)
            {
                part.Episode.Counts = part.Episode.Counts with { Decided = parts[0].Episode.Counts.Decided };
                part.Done.Complete();
            }
        }

        GoOnSoon();
    }

    /// <summary>A node sends what it has just stored to others before it proposes the next block.</summary>
    private void GoOnSoon()
    {
        if (!_waiting.IsEmpty)
        {
            World.Simulator.After(SimDuration.Zero, () => World.Simulator.Spawn(DecideBlock), priority: 1);
        }
    }

    /// <summary>What each part has in a block.</summary>
    private static IEnumerable<(ModelPart Part, ImmutableArray<Transaction> Entries)> Divide(Block block, ImmutableArray<ModelPart> parts)
    {
        var first = 0;
        foreach (var part in parts)
        {
            yield return (part, block.Transactions.Slice(first, part.Entries));
            first += part.Entries;
        }
    }

    /// <summary>The block belongs to the episode of its first part, which books the messages and has the faults.</summary>
    private Ballot Ballot(ImmutableArray<ModelPart> parts, long sizeBits, BlockInFlight place)
    {
        var (first, leader, turn) = (parts[0], Leader, _turn++);
        Proposal Proposed(Func<ModelPart, GlobalModel> model, int mec) => ProposeAfter(
            place.Parent,
            SimulatedWorld.NodeOfMec(mec),
            [.. parts.Select(part => part.Record(model(part), SimulatedWorld.NodeOfMec(mec)))]).ToProposal(sizeBits);

        var right = Proposed(part => part.Next, leader);
        place.Proposed = (Block)right.Content!;
        var nextLeader = Leader;
        _awaitedByNextLeader = _pipeline is null && _window > 1 && nextLeader != leader ? place : null;
        if (_pipeline is null && _awaitedByNextLeader is null && _flight.HasRoom)
        {
            GoOnSoon();
        }


        // A leader whose block queues behind the updates of other tasks is busy, not faulty.
        var backlog = World.Shared is null || _window == 1 || World.Options.Tasks == 1 ? default : _places.Max(World.Backbone.Backlog);
        var options = World.Options.Chain.Extended(Options(turn, sizeBits), backlog);
        return new()
        {
            Layer = ChainLayers.Global,
            Place = place,
            Pipeline = _pipeline,
            FurtherCheck = block => Divide(block, parts)
                .Select(part => part.Part.Content.FurtherCheck?.Invoke(block with { Transactions = part.Entries }))
                .FirstOrDefault(problem => problem is not null),
            Options = options,
            Members = Nodes.Select(node => Member(node) with { Processor = World.Shared?.Processors[node] }),
            Transport = _transport,
            PlainLinks = PlainLinks(turn, options),
            Client = Client(turn),
            Poisoned = strength => Proposed(part => part.RegisterAlternative(Reversed(part, strength), isPoisoned: true), leader),
            Relayed = Joined([.. parts.Select(part => part.Content.Relayed)]),
            StoredAt = Nodes,
        };

        // Every MEC node computes the model before it votes, so a malfunctioning one wants another.
        CommitteeMember Member(int node) => first.Content.IsRecomputed && first.Episode.Forwarding[node].Malfunctions
            ? new(
                SimulatedWorld.NodeOfMec(node),
                Application(Proposed(part => part.RegisterAlternative(part.PublishedBy(node), isPoisoned: false), node), node),
                new MalfunctioningReplica())
            : new(SimulatedWorld.NodeOfMec(node), Application(right, node));

        AgreedProposal Application(Proposal own, int node) => new(own, node == nextLeader ? BlockReceived : null);

        // The next leader can propose a block that follows on this one as soon as it has it.
        void BlockReceived()
        {
            if (_awaitedByNextLeader == place)
            {
                _awaitedByNextLeader = null;
                GoOnSoon();
            }
        }
    }

    /// <summary>What a coalition would rather have: the aggregate times minus <paramref name="strength"/>.</summary>
    private GlobalModel Reversed(ModelPart part, double strength) =>
        new MalfunctioningForwarding(
            LearningAttacks.ReversedUpdate.Name, strength, NoUpdates, World.Streams, World.Options.MecNodes, part.Episode.Number)
            .Publish(part.Before, part.Next);

    private CommitteeOptions Options(int turn, long proposalBits)
    {
        // A leader that stays may fill the window right after this block.
        var blocks = _pipeline is not null ? _flight.Full
            : Math.Max(_flight.Count, World.Options.Chain.Leader == LeaderOrder.First ? Math.Min(_window, World.Options.Load.Tasks) : 0);

        // On shared nodes a decision waits for those of the other chains.
        var chains = (World.Shared?.MostChainsOf(Nodes) ?? 1) * Math.Max(1, blocks);
        var leader = LeaderIn(turn);
        return World.Options.Chain.Committee(_protocol, World.Options.TimeUnit, new(
            chains * ConsensusCatalog.FindCommittee(_protocol).MaxMessagesReceived(Nodes.Length),
            chains * proposalBits,
            World.Backbone.BroadcastRate(_places[leader], _places))) with
        {
            FirstLeader = leader,
            Seed = World.Streams.Key("gmuc-consensus", Nodes[0], turn),
        };
    }

    private BackboneTransport CreateTransport()
    {
        var isNextFirst = _window > 1 && World.Options.Chain.Leader == LeaderOrder.Turns;
        if (World.Options.Transactions.Rate == 0)
        {
            return new(World.Backbone, _places) { IsNextFirst = isNextFirst };
        }

        var load = new TransactionLoad(World.Simulator, World.Backbone, _places, World.Options.Transactions, () => World.IsOver)
        {
            IsNextFirst = isNextFirst,
            Check = World.Checkers.AreUsed ? (member, entries) => World.Checkers.Check(Nodes[member], entries) : null,
        };
        load.Start();
        World.Checkers.Announce(Nodes);
        var (interval, bits) = World.Options.Transactions.BatchesOf(_places.Length);
        foreach (var member in _places)
        {
            foreach (var other in _places.Where(other => other != member))
            {
                World.Backbone.Announce(member, other, bits / interval.TotalSeconds, bits);
            }
        }

        return load;
    }

    /// <summary>Index of the member that leads a decision first.</summary>
    private int LeaderIn(int turn) => World.Options.Chain.Leader == LeaderOrder.First ? _fixedLeader : turn % Nodes.Length;

    private ChainClient? Client(int turn)
    {
        var chain = World.Options.Chain;
        if (chain.Client.Length == 0)
        {
            return null;
        }

        var place = World.Topology.Backbone.Find(chain.Client)!.Value;
        var ways = World.Streams.Stream("client", Nodes[0], turn);
        return new(
            chain.Replies > 0 ? chain.Replies : ConsensusCatalog.FindCommittee(_protocol).Faults(Nodes.Length) + 1,
            member => World.Backbone.SampleTime(_places[member], place, chain.VoteBits, ways));
    }

    /// <summary>
    /// Links without queues, which take less time to simulate; null where messages wait for each other: at processors, ports or links.
    /// Those of the full mesh hardly have a queue, one vote behind another.
    /// </summary>
    private DelayTransport? PlainLinks(int turn, CommitteeOptions options) =>
        options.ProcessingTime != SimDuration.Zero || !World.Topology.Backbone.IsFullMesh || World.Shared is not null
            || _transport is TransactionLoad || World.Options.Backbone.Port == PortSharing.Shared
            ? null
            : new(new DelayLawLinks(
                World.Options.Backbone.Delay, World.Streams, [.. Nodes.Select(SimulatedWorld.NodeOfMec)], "backbone-round", turn)
            {
                RateBitsPerSecond = World.Options.Backbone.RateBitsPerSecond,
            });
}
