namespace TwoLayerChainSim.Model.Consensus.Protocols.Dag;

/// <summary>The commit rules of Mysticeti-C with one leader per round (Babel et al., arXiv 2310.14821).</summary>
/// <remarks>
/// Blocks of round r+1 vote for the leader of round r. A block of round r+2 supports that leader if it references a
/// quorum of these votes. A quorum of supporters commits the leader directly, and a quorum of blocks without a vote
/// skips it. Any other leader is decided indirectly by its anchor: the first committed leader from round r+3 on.
/// </remarks>
internal class Mysticeti(ReplicaSettings settings) : DagRules(settings, echoes: 1)
{
    /// <summary>Number of rounds of a commit: proposal, votes and support.</summary>
    public const int Wave = 3;

    /// <summary>Cache of the leader block that each block supports; null for none.</summary>
    private readonly Dictionary<Vertex, Vertex?> _supported = [];

    /// <summary>The final outcome for each round's leader: its committed block, or null if it is skipped.</summary>
    private readonly Dictionary<int, Vertex?> _outcomes = [];

    protected virtual int VotesNeeded => Settings.Quorum;

    protected virtual int SupportersNeeded => Settings.Quorum;

    /// <summary>
    /// Returns the messages of a fault-free decision: one block from each replica to each other in three rounds.
    /// </summary>
    public static long Messages(int replicas) => (long)Wave * replicas * (replicas - 1);

    /// <summary>
    /// Returns true if a round may end: a quorum has skipped the previous round's leader, or enough blocks of this
    /// round vote for it.
    /// </summary>
    public override bool IsSettled(int round) =>
        IsSkipped(round - 1) || FindLeaderWithVotes(Graph.GetBlocks(round), round - 1) is not null;

    public override Vertex? FindNextCommittedLeader(int fromRound, int lastRound)
    {
        // A leader needs two later rounds. Go backwards, because the indirect rule depends on later outcomes.
        for (var round = lastRound - 2; round >= fromRound; round--)
        {
            if (!_outcomes.ContainsKey(round))
            {
                TryDecideLeader(round);
            }
        }

        return FindFirstCommitted(fromRound);
    }

    public override VoteCertificate GetCertificate(DagBlock leader) =>
        Graph.GetVotes(leader.Round + 1, leader.Id)
            .ToCertificate(VotePhase.Commit, leader.Certificate.Height, leader.Round + 1, leader.Id);

    /// <summary>
    /// Applies the indirect rule: returns the round's leader block if a block that supports it is among the anchor's
    /// ancestors; otherwise null. If any replica committed the leader directly, every anchor has such an ancestor.
    /// </summary>
    protected virtual Vertex? DecideIndirectly(Vertex anchor, int round) =>
        anchor.CollectAncestry(seen: [], fromRound: round + 2)
            .Where(vertex => vertex.Round == round + 2)
            .Select(GetSupportedLeader)
            .FirstOrDefault(leader => leader is not null);

    private void TryDecideLeader(int round)
    {
        if (IsSkipped(round))
        {
            _outcomes[round] = null;
        }
        else if (FindLeaderWithSupport(round) is { } leader)
        {
            _outcomes[round] = leader;
        }
        else if (FindFirstCommitted(round + Wave) is { } anchor)
        {
            _outcomes[round] = DecideIndirectly(anchor, round);
        }
    }

    /// <summary>Returns the first committed leader from a round on; null if an undecided round precedes it.</summary>
    private Vertex? FindFirstCommitted(int fromRound)
    {
        for (var round = fromRound; _outcomes.TryGetValue(round, out var leader); round++)
        {
            if (leader is not null)
            {
                return leader;
            }
        }

        return null;
    }

    /// <summary>Returns true if a quorum of the next round's blocks do not vote for this round's leader.</summary>
    /// <remarks>The graph records such a block as a vote for the <c>default</c> digest.</remarks>
    private bool IsSkipped(int round) =>
        Graph.GetVotes(round + 1, leader: default).Count(value: default) >= Settings.Quorum;

    /// <summary>Returns the leader block, two rounds earlier, that a block supports; null for none.</summary>
    private Vertex? GetSupportedLeader(Vertex vertex)
    {
        if (!_supported.TryGetValue(vertex, out var leader))
        {
            leader = FindLeaderWithVotes(vertex.Parents, vertex.Round - 2);
            _supported[vertex] = leader;
        }

        return leader;
    }

    /// <summary>Returns the leader block of a round if it has enough supporters; otherwise null.</summary>
    private Vertex? FindLeaderWithSupport(int round) =>
        FindChosenLeader(Graph.GetBlocks(round + 2), round + 2, GetSupportedLeader, SupportersNeeded);

    /// <summary>
    /// Returns the leader block of a round if enough of the given blocks vote for it; otherwise null.
    /// </summary>
    private Vertex? FindLeaderWithVotes(IReadOnlyList<Vertex> blocks, int round) =>
        FindChosenLeader(blocks, round + 1, vertex => vertex.Vote, VotesNeeded);

    /// <summary>Returns the leader block that enough distinct authors have chosen; null if there is none.</summary>
    /// <param name="blockRound">Only the blocks of this round count.</param>
    /// <param name="getChoice">Returns the leader block that a block votes for or supports; null for none.</param>
    private Vertex? FindChosenLeader(
        IReadOnlyList<Vertex> blocks, int blockRound, Func<Vertex, Vertex?> getChoice, int authorsNeeded)
    {
        if (blocks.Count < authorsNeeded)
        {
            return null;
        }

        return blocks.GroupBy(getChoice)
            .Where(group => group.Key is not null && Graph.CountAuthors(group, blockRound) >= authorsNeeded)
            .Select(group => group.Key)
            .FirstOrDefault();
    }
}
