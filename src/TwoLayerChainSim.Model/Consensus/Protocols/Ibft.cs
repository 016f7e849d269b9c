namespace TwoLayerChainSim.Model.Consensus.Protocols;

/// <summary>
/// A replica of IBFT, also known as QBFT (Moniz, "The Istanbul BFT consensus algorithm", arXiv 2002.03613, 2020). It
/// differs from PBFT in that the leader also sends a prepare vote, the leader rotates with each height, and each height
/// begins at view 0.
/// </summary>
/// <remarks>
/// The paper's rounds are views here: its ROUND-CHANGE is sent as a view change, and the justified PRE-PREPARE of a
/// later round as a new-view message. A replica is prepared once it has the leader's pre-prepare and a quorum of
/// prepare votes, including its own. It decides once it is prepared and has a quorum of commit votes of its own view,
/// whereas the paper accepts a quorum of commit votes of any one round.
/// </remarks>
internal class Ibft(ReplicaSettings settings, IReplicaContext context, IReplicaApplication application)
    : Pbft(settings, context, application)
{
    protected override bool LeaderPrepares => true;

    /// <summary>
    /// False: a replica does not resend its view-change message to let replicas in earlier views catch up. That is
    /// needed only if replicas may begin a height in different views, and here all begin in view 0.
    /// </summary>
    protected override bool RepeatsViewChange => false;

    protected override int LeaderOf(int view) => Settings.LeaderOf((long)Height + view);

    /// <summary>Returns the view in which the height after a decision begins.</summary>
    protected override int FirstViewAfter(Decision last) => 0;
}
