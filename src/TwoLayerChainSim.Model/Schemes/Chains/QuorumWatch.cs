using TwoLayerChainSim.Model.Consensus;
using TwoLayerChainSim.Model.Consensus.Committees;
using TwoLayerChainSim.Model.Schemes.World.Outages;

namespace TwoLayerChainSim.Model.Schemes.Chains;

/// <summary>Notices the moment from which a block's successor need not wait for the remaining members.</summary>
/// <remarks>After a view change, the chain must first learn the new leader from the end of the run.</remarks>
/// <param name="sites">The site of each replica.</param>
/// <param name="nextLeader">The replica that must have decided too; null if it is down.</param>
/// <param name="onDecided">Called once, when a quorum and the next leader have decided in the first view.</param>
internal sealed class QuorumWatch(IReadOnlyList<int> sites, SiteQuorum quorum, int? nextLeader, Action onDecided)
    : ICommitteeObserver
{
    private int _votes;
    private bool _hasNextLeaderDecided = nextLeader is null;
    private bool _isOver;

    public void Committed(SimTime now, int replica, Decision decision)
    {
        _votes += quorum.CountVotes(sites[replica]);
        _hasNextLeaderDecided |= replica == nextLeader;
        _isOver |= decision.View > 0;
        if (!_isOver && _votes >= quorum.Size && _hasNextLeaderDecided)
        {
            _isOver = true;
            onDecided();
        }
    }
}
