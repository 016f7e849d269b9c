using TwoLayerChainSim.Model.Consensus;
using TwoLayerChainSim.Model.Consensus.Committees;
using TwoLayerChainSim.Model.Ledger;

namespace TwoLayerChainSim.Model.Schemes.Chains;

/// <summary>
/// The input for one consensus decision on a chain's next block: the committee, its protocol and its links.
/// </summary>
internal sealed record DecisionRequest
{
    /// <summary>
    /// The layer (local or global), by which faults select their target. In a scheme with one chain, that chain counts
    /// as global.
    /// </summary>
    public required ChainLayers Layer { get; init; }

    /// <summary>
    /// Whether an episode's metrics count the block. False if the block holds no model, only transactions of the
    /// chain's other users. <c>Chain.Decide</c> still needs an episode for such a block, to find the active faults.
    /// </summary>
    public bool IsChargedToEpisode { get; init; } = true;

    /// <summary>The bits of the block that belong to other tasks and users, not to the episode.</summary>
    public long ForeignBits { get; init; }

    /// <summary>The transactions that members check although they have no ledger entry of their own.</summary>
    public int UnlistedEntries { get; init; }

    /// <summary>
    /// The block's place among the blocks that are decided concurrently; null if blocks are decided one at a time.
    /// </summary>
    public BlockInFlight? InFlight { get; init; }

    /// <summary>
    /// The pipeline of a protocol that overlaps the voting phases of consecutive blocks (a chained protocol). It is
    /// null if the block is decided in a separate execution of the protocol.
    /// </summary>
    public BlockPipeline? Pipeline { get; init; }

    /// <summary>True if the timeouts allow for no other block, so that earlier copies are a backlog.</summary>
    public bool IsOnlyBlockInFlight { get; init; }

    /// <summary>An additional audit of the decided block, which returns a problem or null. Optional.</summary>
    public Func<Block, string?>? FurtherCheck { get; init; }

    /// <summary>Protocol, timers and limits.</summary>
    public required CommitteeOptions Options { get; init; }

    /// <summary>The members in replica order, each with the block that it would propose.</summary>
    public required IEnumerable<CommitteeMember> Members { get; init; }

    /// <summary>The transport of the consensus messages.</summary>
    public required ICommitteeTransport Transport { get; init; }

    /// <summary>A transport that is faster to simulate, used if no member or link has a fault. Optional.</summary>
    public ICommitteeTransport? FaultlessTransport { get; init; }

    /// <summary>The block's way to members that are behind; null if they get it like the others.</summary>
    public LateCopies? LateCopies { get; init; }

    /// <summary>The client that requested the block and waits for replies. Optional.</summary>
    public ChainClient? Client { get; init; }

    /// <summary>
    /// Builds the poisoned block that colluding malicious members propose, for a given attack strength.
    /// </summary>
    public required Func<double, Proposal> Poisoned { get; init; }

    /// <summary>
    /// A log of the votes that one member receives. If the decision fails, it shows whom to blame. Optional.
    /// </summary>
    public VoteRecord? Votes { get; init; }

    /// <summary>The observer that lets the next block start before the last member has decided. Optional.</summary>
    public QuorumWatch? Watch { get; init; }

    /// <summary>
    /// The entries that nodes submitted for this block. The audit compares the decided block with them.
    /// </summary>
    public required ImmutableArray<RelayedEntry> Submitted { get; init; }

    /// <summary>
    /// The MEC nodes that store the block. If tasks share such a node, the block waits there behind other blocks. By
    /// default the list is empty, and storing takes its time without any queue.
    /// </summary>
    public ImmutableArray<int> StoredAt { get; init; } = [];

    /// <summary>Returns the options of a chain of sites that must wait longer for this committee; else null.</summary>
    public CommitteeOptions? FindLongerWait(SimulatedWorld world, CommitteeWiring wiring)
    {
        var options = Options;
        if (wiring.HasFaults && world.Options.Chain.FixedPatience is null)
        {
            options = options with { WaitsWithQuorum = true };
        }

        // A timeout behind the copies of an earlier block would send further copies, and so repeat itself.
        if (IsOnlyBlockInFlight && Transport is BackboneTransport transport)
        {
            var now = world.Simulator.Now;
            var backlog = transport.EstimateBacklog(replica => wiring.Members[replica].IsAwaitedAt(now));
            options = backlog > SimDuration.Zero ? world.Options.Chain.AllowForSending(options, backlog) : options;
        }

        return ReferenceEquals(options, Options) ? null : options;
    }
}
