namespace TwoLayerChainSim.Model.Consensus.Protocols;

/// <summary>
/// Delegated proof of stake (Larimer, "Delegated proof-of-stake (DPOS)", white paper, 2014). The replicas with the most
/// stake are the delegates. They take turns proposing and decide among themselves with <see cref="Ibft"/>. The leader
/// then sends the decision and its certificate to the other replicas.
/// </summary>
/// <remarks>
/// In the paper, a block is final once most delegates have built on it. Here the delegates vote on every block, so it
/// is final at once. A delegate is ranked by its own stake only, which is constant during a run. With D delegates, the
/// protocol tolerates ⌊(D-1)/3⌋ faulty delegates and any number of other faulty replicas. A replica that misses a
/// decision fetches it from the delegates.
/// </remarks>
internal static class Dpos
{
    /// <summary>
    /// Returns the number of delegates among n replicas: about n/2, but at least 4 and at most n, as in
    /// <see cref="ReducedBft"/>.
    /// </summary>
    public static int Delegates(int replicas) => ReducedBft.CommitteeSize(replicas);

    /// <summary>
    /// Returns the messages of a fault-free decision: those of IBFT among the delegates, plus one to each other
    /// replica.
    /// </summary>
    public static long Messages(int replicas)
    {
        long delegates = Delegates(replicas);

        // With D delegates, IBFT sends D - 1 proposals, D(D - 1) prepares and D(D - 1) commits.
        return (((2 * delegates) + 1) * (delegates - 1)) + (replicas - delegates);
    }

    public static IConsensusProtocol Create(
        ReplicaSettings settings, IReplicaContext context, IReplicaApplication application)
    {
        var committeeSettings = settings.ForCommittee(Delegates(settings.Replicas));
        var delegates = committeeSettings.Leaders;
        if (!delegates.Contains(settings.Index))
        {
            return new DecisionFollower(committeeSettings, context);
        }

        var committeeContext = new CommitteeContext(
            context, committeeSettings, getLeaderTurn: decision => (long)decision.Height + decision.View);
        return new Ibft(committeeSettings, committeeContext, application);
    }
}
