namespace TwoLayerChainSim.Model.Consensus.Protocols.Dag;

/// <summary>
/// Mysticeti-C with one leader per round (Babel et al., arXiv 2310.14821). Blocks of round r+1 vote for the leader of round r. A block
/// of round r+2 supports that leader if it refers to a quorum of these votes, and a quorum of supporters commits it.
/// </summary>
internal class Mysticeti(ReplicaSettings settings) : DagRules(settings, echoes: 1)
{
    /// <summary>Rounds of a commit: proposal, votes, support.</summary>
    public const int Wave = 3;

    private readonly Dictionary<Vertex, Vertex?> _supported = [];

    /// <summary>Final verdicts by round: the committed block, or null for a skipped leader.</summary>
    private readonly Dictionary<int, Vertex?> _verdicts = [];

    protected virtual int VotesNeeded => Settings.Quorum;

    protected virtual int SupportersNeeded => Settings.Quorum;

    /// <summary>Everyone sends everyone else one block in each of three rounds.</summary>
    public static long Messages(int replicas) => (long)Wave * replicas * (replicas - 1);

    public override bool IsSettled(int round) => IsSkipped(round - 1) || Elected(Graph.Round(round), round - 1) is not null;

    public override Vertex? NextLeader(int fromRound, int lastRound)
    {
        for (var round = lastRound - 2; round >= fromRound; round--)
        {
            if (!_verdicts.ContainsKey(round))
            {
                Judge(round);
            }
        }

        return FirstCommitted(fromRound);
    }

    public override VoteCertificate CertificateOf(DagBlock leader) =>
        Graph.Votes(leader.Round + 1, leader.Id).ToCertificate(VotePhase.Commit, leader.Certificate.Height, leader.Round + 1, leader.Id);

    /// <summary>The indirect rule. If anyone committed this round's leader directly, the anchor's past has one of its supporters.</summary>
    protected virtual Vertex? CommittedThrough(Vertex anchor, int round) => anchor.Past([], round + 2)
        .Where(vertex => vertex.Round == round + 2).Select(Supported).FirstOrDefault(leader => leader is not null);

    private void Judge(int round)
    {
        if (IsSkipped(round))
        {
            _verdicts[round] = null;
        }
        else if (Chosen(Graph.Round(round + 2), round + 2, Supported, SupportersNeeded) is { } leader)
        {
            _verdicts[round] = leader;
        }
        else if (FirstCommitted(round + Wave) is { } anchor)
        {
            _verdicts[round] = CommittedThrough(anchor, round);
        }
    }

    private Vertex? FirstCommitted(int round) => _verdicts.TryGetValue(round, out var leader) ? leader ?? FirstCommitted(round + 1) : null;

    private bool IsSkipped(int round) => Graph.Votes(round + 1, default).Count(default) >= Settings.Quorum;

    private Vertex? Supported(Vertex vertex) =>
        _supported.TryGetValue(vertex, out var leader) ? leader : _supported[vertex] = Elected(vertex.Parents, vertex.Round - 2);

    private Vertex? Elected(IReadOnlyList<Vertex> blocks, int round) => Chosen(blocks, round + 1, vertex => vertex.Vote, VotesNeeded);

    /// <summary>The leader block that enough authors choose with their blocks of a round.</summary>
    private Vertex? Chosen(IReadOnlyList<Vertex> blocks, int round, Func<Vertex, Vertex?> choice, int needed) => blocks.Count < needed
        ? null
        : blocks.GroupBy(choice).FirstOrDefault(same => same.Key is not null && Graph.Authors(same, round) >= needed)?.Key;
}
