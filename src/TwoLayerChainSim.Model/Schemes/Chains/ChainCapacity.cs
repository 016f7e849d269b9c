using TwoLayerChainSim.Model.Consensus;
using TwoLayerChainSim.Model.Consensus.Committees;
using TwoLayerChainSim.Model.Ledger;
using TwoLayerChainSim.Model.Schemes.World.Transactions;
using TwoLayerChainSim.Model.World;

namespace TwoLayerChainSim.Model.Schemes.Chains;

/// <summary>
/// The estimate, before a run, of the maximum block rate of a chain of MEC nodes. It assumes empty blocks, a chain that
/// is never idle, and no other load.
/// </summary>
/// <param name="world">
/// A world that is not used for a run, because the estimate simulates a few decisions in it.
/// </param>
/// <param name="nodes">The MEC nodes of the committee, by replica index.</param>
/// <param name="window">The number of blocks that the chain decides concurrently.</param>
/// <param name="options">The protocol and its timeouts.</param>
internal sealed class ChainCapacity(
    SimulatedWorld world, ImmutableArray<int> nodes, int window, CommitteeOptions options)
{
    private const int TimedDecisions = 5;
    private const int MinHopSamples = 100;

    private readonly ChainOptions _chain = world.Options.Chain;
    private readonly ImmutableArray<int> _backboneNodes = [.. nodes.Select(world.BackboneNode)];

    /// <summary>
    /// Computes the time per block that each resource needs, and returns the block rate that the slowest allows.
    /// </summary>
    public ChainBound Bound()
    {
        var members = nodes.Length;
        var protocol = ConsensusCatalog.FindCommittee(options.Protocol);
        var messageSeconds = world.Units(_chain.ProcessingUnits).TotalSeconds;

        // The time that a leader needs to send an empty block to all other members.
        var broadcastSeconds =
            members > 1 ? _chain.BlockHeaderBits / world.Backbone.BroadcastRate(_backboneNodes[0], _backboneNodes) : 0;

        // Pipelining needs a window above 1. The leader then always rotates, and a block needs two messages for each
        // other member: the proposal and a vote.
        var isChained = protocol.ChainedBlocks > 0 && window > 1;
        var messagesPerMember = (isChained ? 2.0 * (members - 1) : protocol.Messages(members)) / members;
        var rotatesLeader = world.Options.GetLeaderOrder(options.Protocol) == LeaderOrder.Turns || isChained;

        // With several blocks in flight, the change of leader limits the rate: a new leader must first receive the
        // previous block and, in a chained protocol, a quorum of votes for it. With a window of 1, the measured time of
        // a decision is the limit instead.
        var leaderChangeSeconds = 0.0;
        if (rotatesLeader && window != 1 && members != 1)
        {
            leaderChangeSeconds = isChained
                ? (2 * SampleHopSeconds()) + (protocol.Quorum(members) * messageSeconds)
                : SampleHopSeconds() + messageSeconds;
        }

        // If all messages of a node share one network port, that port limits the broadcasts. Rotating leaders spread
        // them over the ports of all members.
        var senders = rotatesLeader ? members : 1;
        var portSeconds = world.Options.Backbone.Port == PortSharing.Shared ? broadcastSeconds / senders : 0;

        // The smallest block has one entry for each of a task's cells on this chain, and one for the model. If the MEC
        // nodes are split into areas with one chain each, a task may have a single cell on this chain.
        var hasSeveralAreas = world.Options.Gmuc is { Chains: ChainMembers.Area, Shards: > 1 };
        var minCellsOnChain = hasSeveralAreas ? 1 : world.Options.CellsPerTask;
        var entries = minCellsOnChain + 1;
        var workers = CheckingBound.CountUsefulWorkers(world.Options, options.Protocol);

        var cycle = _chain.HasBlockPeriod ? "the block period and the time of a decision" : "the time of a decision";
        (string Resource, double SecondsPerBlock)[] limits =
        [
            (cycle, (MeasureDecisionSeconds() / window) + _chain.BlockPeriod.TotalSeconds),
            ("the turns of its leaders", leaderChangeSeconds),
            ("the checking of entries", world.Checkers.GetCheckTime(entries).TotalSeconds / workers),
            ("the processors of its members", messagesPerMember * messageSeconds),
            ("the ports of its members", portSeconds),
            ("the stores of its members", world.Units(_chain.StoreUnits).TotalSeconds),
        ];
        var bottleneck = limits.MaxBy(limit => limit.SecondsPerBlock);
        return new ChainBound(1 / bottleneck.SecondsPerBlock, bottleneck.Resource, CountMaxTasksPerBlock());
    }

    /// <summary>
    /// Returns an upper bound on the tasks per block, under the block's size and count limits. Each task needs at least
    /// one entry of <c>RecordBits</c>, the digest of its model.
    /// </summary>
    private int CountMaxTasksPerBlock()
    {
        var payloadBits = world.Options.Gmuc.BlockLimitBits - _chain.BlockHeaderBits;
        var fittingEntries = (int)Math.Clamp(payloadBits / Transaction.RecordBits, 0, int.MaxValue - 1);
        var tasksBySize = 1 + fittingEntries; // A block always takes its first task, whatever the size.
        return Math.Min(tasksBySize, world.Options.Gmuc.MaxRequestsPerBlock);
    }

    /// <summary>
    /// Simulates single decisions and returns their mean time including storage; infinite if all fail.
    /// </summary>
    private double MeasureDecisionSeconds()
    {
        var transport = new BackboneTransport(world.Backbone, _backboneNodes);
        var seconds = new List<double>();
        for (var turn = 0; turn < TimedDecisions; turn++)
        {
            var leader = turn % nodes.Length;
            var started = world.Simulator.Now;
            var emptyBlock = Block.Propose(
                "capacity", previous: null, SimulatedWorld.NodeOfMec(nodes[leader]), started, transactions: []);
            var proposal = emptyBlock.ToProposal(_chain.BlockHeaderBits);
            var members = _chain.WithStakes(
                nodes.Select(
                    node => new CommitteeMember(SimulatedWorld.NodeOfMec(node), new AgreedProposal(proposal))));
            var wiring = new CommitteeWiring(members, transport, world.Keys);
            var consensus = CommitteeRun.Start(world.Simulator, options with { FirstLeader = leader }, wiring);
            world.Simulator.Run();

            seconds.AddRange(consensus.Outcome.Decisions.Select(decision => (decision.Last - started).TotalSeconds));
        }

        return seconds.DefaultIfEmpty(double.PositiveInfinity).Average() + world.Units(_chain.StoreUnits).TotalSeconds;
    }

    /// <summary>Returns the mean time to send a block header from one leader to the next.</summary>
    private double SampleHopSeconds()
    {
        var draws = world.Streams.Stream("chain-capacity", nodes[0]);
        return Enumerable.Range(0, Math.Max(MinHopSamples, nodes.Length)).Average(turn =>
        {
            var leader = _backboneNodes[turn % nodes.Length];
            var nextLeader = _backboneNodes[(turn + 1) % nodes.Length];
            return world.Backbone.SampleTime(leader, nextLeader, _chain.BlockHeaderBits, draws).TotalSeconds;
        });
    }
}
