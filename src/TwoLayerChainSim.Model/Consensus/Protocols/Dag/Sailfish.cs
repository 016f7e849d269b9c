namespace TwoLayerChainSim.Model.Consensus.Protocols.Dag;

/// <summary>The commit rules of the DAG protocol Sailfish (Shrestha et al., IEEE S&amp;P 2025).</summary>
/// <remarks>
/// A block enters the graph once a quorum has echoed it, so no author has two blocks in one round. A leader is
/// committed by the votes in a quorum of the next round's blocks, even if those blocks still lack their echoes. Unlike
/// in the paper, a replica abandons a leader on its own timeout, without a timeout certificate.
/// </remarks>
/// <param name="echoes">The number of echoes that a block needs to enter the graph, including its author's.</param>
internal class Sailfish(ReplicaSettings settings, int echoes) : DagRules(settings, echoes)
{
    /// <summary>
    /// True: a leader that skips its predecessor must present the "no-votes" of a quorum, which show that they
    /// did not vote for the predecessor either.
    /// </summary>
    public override bool NeedsNoVotes => true;

    /// <summary>
    /// Returns the messages of a fault-free decision: two rounds of blocks, plus a broadcast echo of each first-round
    /// block from every replica except its author.
    /// </summary>
    /// <remarks>With n replicas, that is 2n(n - 1) block messages and n(n - 1)² echo messages.</remarks>
    public static long Messages(int replicas) => (replicas + 1L) * replicas * (replicas - 1);

    public override Vertex? FindNextCommittedLeader(int fromRound, int lastRound)
    {
        for (var round = fromRound; round < lastRound; round++)
        {
            // A leader block is committed directly once a quorum of the next round's blocks vote for it.
            if (Graph.FindLeader(round) is { } leader
                && Graph.GetVotes(round + 1, leader.Block.Id).Count(leader.Block.Id) >= Settings.Quorum)
            {
                return DecideIndirectly(leader, fromRound);
            }
        }

        return null;
    }

    public override VoteCertificate GetCertificate(DagBlock leader) => Graph.CreateEchoCertificate(leader);

    /// <summary>
    /// Applies the indirect rule: a committed leader block (the anchor) also commits the latest leader block among its
    /// ancestors, and so on recursively. Returns the earliest block of that sequence whose round is at least
    /// <paramref name="fromRound"/>.
    /// </summary>
    protected virtual Vertex DecideIndirectly(Vertex anchor, int fromRound)
    {
        var earlier =
            anchor.CollectAncestry(seen: [], fromRound)
                .FindLast(vertex => vertex != anchor && vertex.Block is LeaderBlock);
        return earlier is null ? anchor : DecideIndirectly(earlier, fromRound);
    }
}
