using TwoLayerChainSim.Model.Consensus;
using TwoLayerChainSim.Model.Consensus.Committees;

namespace TwoLayerChainSim.Model.Schemes;

/// <summary>What a chain remembers of its leaders, because each block has a consensus run of its own.</summary>
internal sealed class LeaderHistory(ChainOptions chain)
{
    private readonly HashSet<int> _replacedNodes = [];
    private int? _nodeInOffice;

    /// <summary>Returns the replica index of the leader that stays in office; null if there is none.</summary>
    /// <param name="nodes">The node numbers of the next committee, by replica index.</param>
    public int? FindElected(IEnumerable<int> nodes)
    {
        if (chain.Leader != LeaderOrder.Elected || _nodeInOffice is not { } node)
        {
            return null;
        }

        var seat = nodes.ToList().IndexOf(node);
        return seat < 0 ? null : seat;
    }

    /// <summary>Notes who leads after a decision. Returns the change of leader, or null if it needed none.</summary>
    public LeaderChanges? Record(
        CommitteeOptions options, IReadOnlyList<CommitteeMember> members, ConsensusOutcome outcome)
    {
        _nodeInOffice = members[FindLastLeader(options, outcome) % members.Count].Node;
        if (outcome.ViewChanges == 0)
        {
            return null;
        }

        var seconds = options.BaseTimeout.TotalSeconds;
        var isRepeated = !_replacedNodes.Add(members[options.FirstLeader].Node);
        return new LeaderChanges(seconds, seconds, isRepeated);
    }

    private static int FindLastLeader(CommitteeOptions options, ConsensusOutcome outcome)
    {
        // Without a decision the office moves on, or two dead members in a row would stop the chain for good.
        if (outcome.Decisions is not [var decision, ..])
        {
            return options.FirstLeader + 1;
        }

        return decision.View > 0 && ConsensusCatalog.FindCommittee(options.Protocol).HoldsElections
            ? decision.CommitTimes.IndexOf(decision.CommitTimes.Min())
            : options.FirstLeader + decision.View;
    }
}
