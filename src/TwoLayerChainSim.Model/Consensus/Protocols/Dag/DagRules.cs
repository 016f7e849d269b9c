namespace TwoLayerChainSim.Model.Consensus.Protocols.Dag;

/// <summary>
/// The rules that distinguish DAG protocols: when a block enters the graph, when a round ends, and which leader blocks
/// are committed.
/// </summary>
/// <param name="echoes">
/// Number of echoes that a block needs to enter the graph, including its author's; 1 in a protocol without echoes.
/// </param>
internal abstract class DagRules(ReplicaSettings settings, int echoes)
{
    public ReplicaSettings Settings { get; } = settings;

    public int RequiredEchoes { get; } = echoes;

    public BlockGraph Graph { get; } = new(settings, echoes);

    /// <summary>
    /// True if a leader that does not vote for the previous leader must present "no-votes". These are signed statements
    /// of a quorum of replicas that they did not vote for that leader either.
    /// </summary>
    public virtual bool NeedsNoVotes => false;

    /// <summary>
    /// Returns true if a round may end. It is called once the round has its leader block and the blocks of a quorum. A
    /// protocol overrides it to wait for more, e.g. for votes.
    /// </summary>
    public virtual bool IsSettled(int round) => true;

    /// <summary>Returns the first committed leader block from a round on; null if that is not yet determined.</summary>
    /// <param name="lastRound">The replica's current round; later blocks are not counted yet.</param>
    public abstract Vertex? FindNextCommittedLeader(int fromRound, int lastRound);

    /// <summary>Returns the quorum certificate of a committed leader block.</summary>
    public abstract VoteCertificate GetCertificate(DagBlock leader);
}
