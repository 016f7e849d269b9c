using TwoLayerChainSim.Model.Consensus;
using TwoLayerChainSim.Model.Consensus.Committees;

namespace TwoLayerChainSim.Model.Schemes.Chains;

/// <summary>Notices the moment from which a block's successor need not wait for the remaining members.</summary>
/// <remarks>After a view change, the chain must first learn the new leader from the end of the run.</remarks>
/// <param name="nextLeader">The replica that must have decided too; null if it is down.</param>
/// <param name="onDecided">Called once, when a quorum and the next leader have decided in the first view.</param>
internal sealed class QuorumWatch(int quorum, int? nextLeader, Action onDecided) : ICommitteeObserver
{
    private int _deciders;
    private bool _hasNextLeaderDecided = nextLeader is null;
    private bool _isOver;

    public void Committed(SimTime now, int replica, Decision decision)
    {
        _deciders++;
        _hasNextLeaderDecided |= replica == nextLeader;
        _isOver |= decision.View > 0;
        if (!_isOver && _deciders >= quorum && _hasNextLeaderDecided)
        {
            _isOver = true;
            onDecided();
        }
    }
}
