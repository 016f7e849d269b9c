namespace TwoLayerChainSim.Model.Consensus.Protocols;

/// <summary>
/// The context of a replica in a voting committee that is a subset of all replicas. Broadcasts reach only the
/// committee, and the leader of a decision forwards it to the other replicas.
/// </summary>
/// <param name="settings">The replica's settings; <see cref="ReplicaSettings.Leaders"/> is the committee.</param>
/// <param name="getLeaderTurn">
/// Returns the position in the leader rotation at which a decision was made. This is the view in PBFT, and the height
/// plus the view in IBFT.
/// </param>
internal sealed class CommitteeContext(
    IReplicaContext inner, ReplicaSettings settings, Func<Decision, long> getLeaderTurn)
    : ReplicaContextDecorator(inner), IReplicaContext
{
    private readonly int[] _otherMembers =
        [.. settings.Leaders.Where(replica => replica != settings.Index).Order()];

    private readonly int[] _nonMembers = [.. Enumerable.Range(0, settings.Replicas).Except(settings.Leaders)];

    public override void Broadcast(in ConsensusMessage message) => Multicast(_otherMembers, message);

    // Replaces the default method of IReplicaContext, which sends to one receiver at a time. C# allows this only
    // because the class names that interface again in its base list.
    public void Multicast(ReadOnlySpan<int> receivers, in ConsensusMessage message) =>
        Decorated.Multicast(receivers, message);

    public override void Commit(Decision decision)
    {
        if (settings.LeaderOf(getLeaderTurn(decision)) == settings.Index)
        {
            Multicast(_nonMembers, DecisionLog.Message(decision));
        }

        base.Commit(decision);
    }
}
