namespace TwoLayerChainSim.Model.Consensus.Protocols.Dag;

/// <summary>What sets one DAG protocol apart: when a block enters the graph, when a round ends, and which leaders are committed.</summary>
/// <param name="echoes">Replicas that must vouch for a block, its author among them.</param>
internal abstract class DagRules(ReplicaSettings settings, int echoes)
{
    public ReplicaSettings Settings { get; } = settings;

    public int Echoes { get; } = echoes;

    public BlockGraph Graph { get; } = new(settings, echoes);

    /// <summary>Whether a leader that does not vote for the one before must prove that a quorum did not.</summary>
    public virtual bool NeedsNoVotes => false;

    /// <summary>Whether a round that has its quorum and its leader block has nothing else to wait for.</summary>
    public virtual bool IsSettled(int round) => true;

    /// <summary>The first committed leader block from a round on; null while that is open.</summary>
    /// <param name="lastRound">The round of the replica; later blocks are not counted yet.</param>
    public abstract Vertex? NextLeader(int fromRound, int lastRound);

    /// <summary>The signatures of a quorum under a committed leader block.</summary>
    public abstract VoteCertificate CertificateOf(DagBlock leader);
}
