using TwoLayerChainSim.Model.Consensus;
using TwoLayerChainSim.Model.Consensus.Committees;
using TwoLayerChainSim.Model.World;

namespace TwoLayerChainSim.Model.Schemes;

/// <summary>
/// What a chain of MEC nodes carries at most when it is never idle, known before anything runs: blocks without content, nothing
/// else at work. Only decisions in a world that is not used for a run may be timed.
/// </summary>
/// <param name="nodes">The MEC nodes of the committee, in order.</param>
/// <param name="window">Blocks on which it decides at the same time.</param>
/// <param name="options">Its consensus.</param>
internal sealed class ChainCapacity(SimulatedWorld world, ImmutableArray<int> nodes, int window, CommitteeOptions options)
{
    private const int Decisions = 5;

    private readonly ChainOptions _chain = world.Options.Chain;
    private readonly ImmutableArray<int> _places = [.. nodes.Select(world.BackboneNode)];

    /// <summary>The least of what its window, its leaders, the processors, ports and stores of its members allow.</summary>
    public ChainBound Bound()
    {
        var (members, takesTurns) = (nodes.Length, _chain.Leader == LeaderOrder.Turns);
        var processing = world.Units(_chain.ProcessingUnits).TotalSeconds;
        var sending = members > 1 ? _chain.BlockHeaderBits / world.Backbone.BroadcastRate(_places[0], _places) : 0;
        var protocol = ConsensusCatalog.FindCommittee(options.Protocol);
        var isChained = protocol.ChainedBlocks > 0 && window > 1;
        var received = (isChained ? 2.0 * (members - 1) : protocol.Messages(members)) / members;
        takesTurns |= isChained;
        var turn = !takesTurns || window == 1 || members == 1 ? 0
            : isChained ? (2 * HopSeconds()) + (protocol.Quorum(members) * processing)
            : HopSeconds() + processing;

        // A block has at least an entry for the model and one for each cell that a task has on the chain.
        var entries = 1 + (world.Options.Gmuc is { Chains: ChainMembers.Area, Shards: > 1 } ? 1 : world.Options.CellsPerTask);
        (string What, double SecondsPerBlock)[] bounds =
        [
            ("the time of a decision", DecisionSeconds() / window),
            ("the turns of its leaders", turn),
            ("the checking of entries", world.Checkers.TimeFor(entries).TotalSeconds / _chain.Workers),
            ("the processors of its members", received * processing),
            ("the ports of its members", world.Options.Backbone.Port == PortSharing.Shared ? sending / (takesTurns ? members : 1) : 0),
            ("the stores of its members", world.Units(_chain.StoreUnits).TotalSeconds),
        ];
        var (what, seconds) = bounds.MaxBy(bound => bound.SecondsPerBlock);
        return new(1 / seconds, what, 1 + (int)Math.Clamp(
            (world.Options.Gmuc.BlockLimitBits - _chain.BlockHeaderBits) / Ledger.Transaction.RecordBits, 0, int.MaxValue - 1));
    }

    /// <summary>Mean time of a decision that is alone, until the block is stored; infinite when none succeeds.</summary>
    private double DecisionSeconds()
    {
        var transport = new BackboneTransport(world.Backbone, _places);
        var seconds = new List<double>();
        for (var turn = 0; turn < Decisions; turn++)
        {
            var (leader, started) = (turn % nodes.Length, world.Simulator.Now);
            var proposal = Ledger.Block.Propose("capacity", null, SimulatedWorld.NodeOfMec(nodes[leader]), started, [])
                .ToProposal(_chain.BlockHeaderBits);
            var run = CommitteeRun.Start(world.Simulator, options with { FirstLeader = leader }, new(
                _chain.WithStakes(nodes.Select(node => new CommitteeMember(SimulatedWorld.NodeOfMec(node), new AgreedProposal(proposal)))),
                transport, world.Keys));
            world.Simulator.Run();
            seconds.AddRange(run.Outcome.Decisions.Select(decision => (decision.Last - started).TotalSeconds));
        }

        return seconds.DefaultIfEmpty(double.PositiveInfinity).Average() + world.Units(_chain.StoreUnits).TotalSeconds;
    }

    /// <summary>Mean time from a leader to the next one.</summary>
    private double HopSeconds()
    {
        var draws = world.Streams.Stream("chain-capacity", nodes[0]);
        return Enumerable.Range(0, Math.Max(100, nodes.Length)).Average(turn => world.Backbone.SampleTime(
            _places[turn % nodes.Length], _places[(turn + 1) % nodes.Length], _chain.BlockHeaderBits, draws).TotalSeconds);
    }
}
