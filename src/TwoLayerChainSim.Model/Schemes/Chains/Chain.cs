using TwoLayerChainSim.Model.Consensus;
using TwoLayerChainSim.Model.Consensus.Committees;
using TwoLayerChainSim.Model.Ledger;

namespace TwoLayerChainSim.Model.Schemes;

/// <summary>A decision about the next block of a chain: who takes part, how, and what each of them wants.</summary>
internal sealed record Ballot
{
    /// <summary>The layer of the chain; a single chain counts as global.</summary>
    public required ChainLayers Layer { get; init; }

    /// <summary>Its place among blocks that are decided at the same time; null where one is decided after the other.</summary>
    public BlockInFlight? Place { get; init; }

    /// <summary>Decides on it together with other blocks; null where it has a run of the committee to itself.</summary>
    public BlockPipeline? Pipeline { get; init; }

    /// <summary>Finds what is wrong with the decided block that its own entries do not show; null for nothing.</summary>
    public Func<Block, string?>? FurtherCheck { get; init; }

    /// <summary>Protocol, timers and limits.</summary>
    public required CommitteeOptions Options { get; init; }

    /// <summary>The committee in order.</summary>
    public required IEnumerable<CommitteeMember> Members { get; init; }

    /// <summary>Carries its messages.</summary>
    public required ICommitteeTransport Transport { get; init; }

    /// <summary>Carries them where no member and no link is at fault; null for the same.</summary>
    public ICommitteeTransport? PlainLinks { get; init; }

    /// <summary>Who asked for the block. Default nobody.</summary>
    public ChainClient? Client { get; init; }

    /// <summary>What a coalition wants instead, by its strength.</summary>
    public required Func<double, Proposal> Poisoned { get; init; }

    /// <summary>What a member notes of the others in case they come to no decision. Default nothing.</summary>
    public VoteRecord? Votes { get; init; }

    /// <summary>What was handed to the chain for this block.</summary>
    public required ImmutableArray<RelayedEntry> Relayed { get; init; }

    /// <summary>The MEC nodes that store the block. Default none.</summary>
    public ImmutableArray<int> StoredAt { get; init; } = [];
}

/// <summary>
/// One chain: decides on its blocks, books what that costs and what is lost, remembers who certified each block, and checks each
/// as soon as it is there.
/// </summary>
internal class Chain(SimulatedWorld world, string name)
{
    private readonly Blockchain _blocks = new(name);
    private readonly List<Committee?> _committees = [];
    private readonly LedgerAudit _audit = new();

    /// <summary>The chain with its committees, for verification.</summary>
    public CertifiedChain Certified => new(_blocks, _committees, _audit);

    /// <summary>The simulated world.</summary>
    protected SimulatedWorld World => world;

    /// <summary>The next block, proposed now.</summary>
    /// <param name="proposer">Ledger number of the proposing node.</param>
    public Block Propose(int proposer, params ImmutableArray<Transaction>[] entries) => ProposeAfter(null, proposer, entries);

    /// <summary>The same after a block that may not be decided yet.</summary>
    /// <param name="parent">That block; null: the last one of the chain.</param>
    protected Block ProposeAfter(Block? parent, int proposer, params ImmutableArray<Transaction>[] entries) =>
        Block.Propose(name, parent ?? _blocks.Head, proposer, world.Simulator.Now, Joined(entries));

    /// <summary>Decides on the next block; completes when every awaited member has decided and the block is stored.</summary>
    /// <returns>
    /// The block with its certificate, or null when the committee came to no decision, or the block names another one than came
    /// before it.
    /// </returns>
    public async Task<Block?> Decide(Episode episode, Ballot ballot)
    {
        var now = world.Simulator.Now;
        ballot = world.Checkers.AreUsed ? WithChecks(ballot) : ballot;
        var members = world.Options.Chain.WithStakes(ballot.Members);
        var wiring = world.Faults.Apply(
            new(members, ballot.Transport, world.Keys) { Observer = ballot.Votes },
            new(name, ballot.Layer, episode.Number, episode.StartedAt, now, now + ballot.Options.LongestWait)
            {
                FirstLeader = ballot.Options.FirstLeader,
                Misbehaves = node => Misbehaves(episode, node),
                Variant = BlockProposals.Variant,
                Poisoned = strength => new AgreedProposal(ballot.Poisoned(strength)),
            });
        var isFaultless = wiring.Rules.Count == 0 && wiring.Members.All(member => member.Fault is null && member.IsAwaited);
        wiring = isFaultless ? wiring with { Transport = ballot.PlainLinks ?? ballot.Transport } : wiring;
        var (run, height, outcome) = await (
            ballot.Pipeline?.Decide(ballot.Options, wiring, wiring.Members.Where((one, i) => !one.IsCorrect && one != members[i]).Any())
            ?? BlockPipeline.DecideAlone(world.Simulator, ballot.Options, wiring));
        episode.Traffic.AddMessages(ballot.Layer, outcome.Messages);
        var devices = wiring.Members.Count(member => member.Node >= world.Options.MecNodes) / (double)wiring.Members.Count;
        var processing = outcome.Messages * world.Units(world.Options.Chain.ProcessingUnits).TotalSeconds;
        episode.Energy.Process(processing * devices * world.Options.Chain.DeviceProcessing, processing * (1 - devices));
        if (ballot.Transport is BackboneTransport)
        {
            // Other transports book the bits that they send.
            episode.Traffic.BackboneBits += outcome.Bits;
        }

        episode.Counts = episode.Counts with { ViewChanges = episode.Counts.ViewChanges + outcome.ViewChanges };
        if (outcome.Status != ConsensusStatus.Decided)
        {
            if (ballot.Place is { } undecided && !await undecided.IsDue())
            {
                return null;
            }

            var isOutvoted = world.Options.Attacks.MaliciousVotes
                && wiring.Members.Any(member => episode.Attacks.Strikes(member.Node - world.Options.MecNodes));

            // A decision needs no more than half of the first timer.
            ballot.Votes?.Close(
                ConsensusCatalog.FindCommittee(ballot.Options.Protocol), run.Voters, ballot.Options.FirstLeader,
                world.Simulator.Now - ballot.Options.BaseTimeout.Scale(0.5));
            return Lose(episode, ballot.Relayed, outcome, isOutvoted);
        }

        if (ballot.Layer == ChainLayers.Global)
        {
            episode.Counts = episode.Counts with
            {
                Decided = DecisionTimes.Of(outcome, ballot.Options.FirstLeader, run.Committee.Quorum, ballot.Client),
            };
        }

        await episode.Store(ballot.StoredAt);
        if (ballot.Place is { } place && !await place.IsDue())
        {
            return null;
        }

        var block = (Block)outcome.Decisions[0].Proposal.Content!;
        return Append(block with { Certificate = run.Certify(height) }, run.Committee, ballot.Relayed, ballot.FurtherCheck);
    }

    /// <summary>Each member checks the entries of the block once, and the timers leave time for that.</summary>
    private Ballot WithChecks(Ballot ballot)
    {
        CommitteeMember[] members = [.. ballot.Members];
        var entries = ((Block)members[0].Application.Propose(0).Content!).Transactions.Length;
        var done = new SimTime?[members.Length];
        var extra = members.Max(one => world.Checkers.Backlog(one.Node) + world.Checkers.TimeFor(entries * one.ProcessingFactor)) * 2;
        return ballot with
        {
            Members = members.Select((one, i) => one with
            {
                CheckedAt = _ => done[i] ??= world.Checkers.Check(one.Node, entries * one.ProcessingFactor),
            }),
            Options = world.Options.Chain.Extended(ballot.Options, extra),
        };
    }

    private bool Misbehaves(Episode episode, int node) => node < world.Options.MecNodes
        ? episode.Forwarding[node].Malfunctions
        : episode.Attacks.Strikes(node - world.Options.MecNodes);

    /// <summary>Stores and appends a block that proof of work decided.</summary>
    /// <param name="block">The block, or null when the miners gave up.</param>
    /// <param name="relayed">What was handed to the chain for this block.</param>
    /// <returns>The block.</returns>
    public async Task<Block?> Record(Episode episode, Block? block, ImmutableArray<RelayedEntry> relayed)
    {
        if (block is null)
        {
            _audit.KeptForking = episode.Counts.Forks > 0 && world.Options.Chain.ForkPolicy == ForkPolicy.Restart;
            return Lose(episode, relayed);
        }

        await episode.Store();
        return Append(block, committee: null, relayed);
    }

    /// <summary>Says that a decision was due and no block came of it.</summary>
    /// <param name="relayed">What was handed to the chain for it: lost.</param>
    /// <param name="outcome">How the committee ended; null where none decided.</param>
    /// <returns>No block.</returns>
    public Block? Lose(Episode episode, ImmutableArray<RelayedEntry> relayed, ConsensusOutcome? outcome = null, bool isOutvoted = false)
    {
        _audit.Undecided(_blocks.Blocks.Count, relayed.Length, outcome, isOutvoted);
        episode.Counts = episode.Counts with { Lost = episode.Counts.Lost + 1 };
        return null;
    }

    /// <summary>What is handed to a chain when updates are, in the order of its entries.</summary>
    public ImmutableArray<RelayedEntry> Relayed(IEnumerable<LocalUpdate> updates) =>
        [.. updates.OrderBy(update => update.Device).Select(update => new RelayedEntry(SenderOf(update), update.Digest))];

    /// <summary>One list of all items; a single list is not copied, it may have a million.</summary>
    protected static ImmutableArray<T> Joined<T>(ImmutableArray<T>[] lists) =>
        lists is [var only] ? only : [.. lists.SelectMany(list => list)];

    /// <summary>Entries for updates.</summary>
    /// <param name="updates">The updates, in any order.</param>
    public ImmutableArray<Transaction> Updates(IEnumerable<LocalUpdate> updates, Episode episode) =>
        [.. updates.OrderBy(update => update.Device).Select(update => new Transaction(
            TransactionKind.LocalUpdate, SenderOf(update), episode.SizeOf(update), update.Digest))];

    /// <summary>Ledger number of the device, or of the MEC node that sends a mean.</summary>
    private int SenderOf(LocalUpdate update) =>
        update.MeanOf.IsDefault ? world.NodeOfDevice(update.Device) : SimulatedWorld.NodeOfMec(world.CellOf(update));

    private Block Append(
        Block block, Committee? committee, ImmutableArray<RelayedEntry> relayed, Func<Block, string?>? furtherCheck = null)
    {
        _blocks.Append(block);
        _committees.Add(committee);
        var problem = CommitAudit.Problem(block, committee, world.Keys, relayed) ?? furtherCheck?.Invoke(block);
        _audit.Committed(world.Simulator.Now, block.Header.Height, problem);
        return block;
    }
}
