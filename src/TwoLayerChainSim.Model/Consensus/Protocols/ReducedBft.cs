namespace TwoLayerChainSim.Model.Consensus.Protocols;

/// <summary>
/// Reduced BFT: PBFT within a committee of the m most reputable of the n replicas. The leader then sends the decision
/// and its certificate to the other replicas.
/// </summary>
/// <remarks>
/// Feng et al. 2022 name an "RBFT" without defining it; this is one interpretation. It tolerates ⌊(m-1)/3⌋ faulty
/// committee members and any number of other faulty replicas. A replica that misses a decision fetches it from the
/// committee.
/// </remarks>
internal static class ReducedBft
{
    /// <summary>
    /// Returns the committee size m = max(4, 3⌊n/6⌋ + 1), at most n. It is about half of the replicas and has the form
    /// 3f+1.
    /// </summary>
    public static int CommitteeSize(int replicas) => Math.Min(replicas, Math.Max(4, (3 * (replicas / 6)) + 1));

    /// <summary>
    /// Returns the messages of a fault-free decision: those of PBFT in the committee, plus one to each other replica.
    /// </summary>
    public static long Messages(int replicas)
    {
        long members = CommitteeSize(replicas);
        return (2 * members * (members - 1)) + (replicas - members);
    }

    public static IConsensusProtocol Create(
        ReplicaSettings settings, IReplicaContext context, IReplicaApplication application)
    {
        var committeeSettings = settings.ForCommittee(CommitteeSize(settings.Replicas));

        var members = committeeSettings.Leaders;
        if (!members.Contains(settings.Index))
        {
            return new DecisionFollower(committeeSettings, context);
        }

        var committeeContext =
            new CommitteeContext(context, committeeSettings, getLeaderTurn: decision => decision.View);
        return new Pbft(committeeSettings, committeeContext, application);
    }
}
