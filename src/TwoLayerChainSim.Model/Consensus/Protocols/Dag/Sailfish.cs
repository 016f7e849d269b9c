namespace TwoLayerChainSim.Model.Consensus.Protocols.Dag;

/// <summary>
/// Sailfish (Shrestha et al., IEEE S&amp;P 2025). A block enters the graph when a quorum has echoed it, so no author has two in a round.
/// A quorum of votes commits a leader as soon as the voting blocks arrive, before they are certified themselves.
/// </summary>
/// <remarks>Deviation: a replica gives up on a leader by its own timer, without a timeout certificate.</remarks>
internal class Sailfish(ReplicaSettings settings, int echoes) : DagRules(settings, echoes)
{
    public override bool NeedsNoVotes => true;

    /// <summary>Two rounds of blocks, and an echo of each first-round block from everyone but its author.</summary>
    public static long Messages(int replicas) => (replicas + 1L) * replicas * (replicas - 1);

    public override Vertex? NextLeader(int fromRound, int lastRound)
    {
        for (var round = fromRound; round < lastRound; round++)
        {
            if (Graph.Leader(round) is { Block.Id: var id } leader && Graph.Votes(round + 1, id).Count(id) >= Settings.Quorum)
            {
                return CommittedThrough(leader, fromRound);
            }
        }

        return null;
    }

    public override VoteCertificate CertificateOf(DagBlock leader) => Graph.EchoCertificate(leader);

    /// <summary>The indirect rule: a committed leader commits the latest leader in its past first, and so on.</summary>
    protected virtual Vertex CommittedThrough(Vertex anchor, int fromRound) =>
        anchor.Past([], fromRound).FindLast(vertex => vertex != anchor && vertex.Block is LeaderBlock) is { } earlier
            ? CommittedThrough(earlier, fromRound)
            : anchor;
}
