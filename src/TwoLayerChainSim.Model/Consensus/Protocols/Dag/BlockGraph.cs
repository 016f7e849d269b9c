using TwoLayerChainSim.Model.Ledger;

namespace TwoLayerChainSim.Model.Consensus.Protocols.Dag;

/// <summary>A block in one replica's graph (DAG), with the replica's local state for it.</summary>
/// <remarks>
/// Each replica creates one block per round of the protocol. The block of the round's leader is the leader block, and
/// only it proposes a value.
/// </remarks>
/// <param name="message">The author's signed message, kept for relaying.</param>
internal sealed class Vertex(DagBlock block, ConsensusMessage message)
{
    public DagBlock Block => block;

    public ConsensusMessage Message => message;

    public int Round => block.Round;

    /// <summary>
    /// The referenced blocks that have been admitted to the graph so far, in the order of the block's references.
    /// </summary>
    public List<Vertex> Parents { get; } = new(block.References.Length);

    /// <summary>
    /// The previous round's leader block if this block votes for it; otherwise null. A vote is always the last
    /// reference, so this is valid only once <see cref="Parents"/> is complete.
    /// </summary>
    public Vertex? Vote => block.VotesFor == default ? null : Parents[^1];

    /// <summary>
    /// The echoes of the block. The author's own signature counts as the first. In a protocol without echoes, only a
    /// leader block has this set, with just that signature; for other blocks it is null.
    /// </summary>
    public VoteSet? Echoes { get; set; }

    /// <summary>True if the block and all its ancestors are in the graph.</summary>
    public bool IsAdmitted { get; set; }

    /// <summary>
    /// Returns this block and its ancestors from a round on, ordered by round and author. Skips the blocks in
    /// <paramref name="seen"/> and adds the returned ones to it.
    /// </summary>
    public List<Vertex> CollectAncestry(HashSet<Vertex> seen, int fromRound = 0)
    {
        // A breadth-first search, with the result list as its queue.
        List<Vertex> ancestry = seen.Add(this) ? [this] : [];
        for (var i = 0; i < ancestry.Count; i++)
        {
            ancestry.AddRange(ancestry[i].Parents.Where(parent => parent.Round >= fromRound && seen.Add(parent)));
        }

        return [.. ancestry.OrderBy(vertex => (vertex.Round, vertex.Block.Author))];
    }
}

/// <summary>
/// One replica's directed acyclic graph of blocks. A received block is admitted once all its ancestors are admitted and
/// it is certified by enough echoes.
/// </summary>
/// <param name="echoes">
/// Number of echoes that certify a block, including its author's; 1 in a protocol without echoes.
/// </param>
internal sealed class BlockGraph(ReplicaSettings settings, int echoes)
{
    private readonly OrderedDictionary<Digest, Vertex> _held = [];

    /// <summary>The received blocks that are not yet admitted.</summary>
    private readonly List<Vertex> _waiting = [];

    /// <summary>The admitted blocks of each round.</summary>
    private readonly List<List<Vertex>> _rounds = [];

    /// <summary>The signed votes (phase Commit) and echoes (phase Prepare), by phase, round and block.</summary>
    private readonly Dictionary<(VotePhase, int, Digest), VoteSet> _voteSets = [];

    /// <summary>All blocks, admitted or not, in order of arrival.</summary>
    public IEnumerable<Vertex> Held => _held.Values;

    /// <summary>The waiting blocks that reference a block that is not yet admitted.</summary>
    public IEnumerable<Vertex> Orphans => _waiting.Where(vertex => !TryResolveParents(vertex));

    public bool Contains(in Digest id) => _held.ContainsKey(id);

    /// <summary>Returns the admitted blocks of a round.</summary>
    public IReadOnlyList<Vertex> GetBlocks(int round) =>
        round >= 0 && round < _rounds.Count ? _rounds[round] : Array.Empty<Vertex>();

    /// <summary>Returns the first admitted leader block of a round; null if there is none.</summary>
    public Vertex? FindLeader(int round) => GetBlocks(round).FirstOrDefault(vertex => vertex.Block is LeaderBlock);

    /// <summary>Returns true if a round has admitted blocks from a quorum of distinct authors.</summary>
    public bool HasQuorum(int round) =>
        GetBlocks(round).Count >= settings.Quorum && CountAuthors(GetBlocks(round), round) >= settings.Quorum;

    /// <summary>Counts the distinct authors of the given blocks that belong to a round.</summary>
    public int CountAuthors(IEnumerable<Vertex> blocks, int round)
    {
        Span<bool> isAuthor = stackalloc bool[settings.Replicas];
        foreach (var vertex in blocks)
        {
            if (vertex.Round == round)
            {
                isAuthor[vertex.Block.Author] = true;
            }
        }

        return isAuthor.Count(true);
    }

    /// <summary>
    /// Returns a round's votes for a leader block, including those of waiting blocks. The default digest gives the
    /// votes for no leader.
    /// </summary>
    public VoteSet GetVotes(int round, in Digest leader) => GetOrCreateVotes(VotePhase.Commit, round, leader);

    /// <summary>Returns the echoes of a block.</summary>
    public VoteSet GetEchoes(int round, in Digest block) => GetOrCreateVotes(VotePhase.Prepare, round, block);

    /// <summary>
    /// Returns true if a block has enough echoes. If one is enough, the author's own signature certifies every block.
    /// </summary>
    public bool IsCertified(Vertex vertex) => echoes == 1 || vertex.Echoes!.Count(vertex.Block.Id) >= echoes;

    /// <summary>
    /// Combines the echoes of a block into a certificate. It gets the height of the author's signed vote.
    /// </summary>
    public VoteCertificate CreateEchoCertificate(DagBlock block) =>
        GetEchoes(block.Round, block.Id)
            .ToCertificate(VotePhase.Prepare, block.Certificate.Height, block.Round, block.Id);

    /// <summary>Adds a new block to the waiting blocks and records its vote.</summary>
    public void Add(DagBlock block, in ConsensusMessage message)
    {
        var vertex = new Vertex(block, message);
        _held[block.Id] = vertex;
        _waiting.Add(vertex);

        // The author signs twice. The block's Certificate holds only the signature of its vote, and the message holds
        // the signature of the block.
        var voteSignature = block.Certificate.Signatures[0];
        GetVotes(block.Round, block.VotesFor).Add(block.Author, block.VotesFor, voteSignature);
        if (echoes > 1 || block is LeaderBlock)
        {
            vertex.Echoes = GetEchoes(block.Round, block.Id);
            vertex.Echoes.Add(block.Author, block.Id, message.Signature);
        }
    }

    /// <summary>
    /// Admits and returns one waiting block; null if none is ready. Malformed blocks are never admitted.
    /// </summary>
    public Vertex? AdmitNext()
    {
        while (_waiting.Find(waiting => IsCertified(waiting) && TryResolveParents(waiting)) is { } vertex)
        {
            _waiting.Remove(vertex);
            if (IsWellFormed(vertex))
            {
                // Its parents are admitted, so the block belongs to an existing round or opens the next one.
                if (vertex.Round == _rounds.Count)
                {
                    _rounds.Add([]);
                }

                _rounds[vertex.Round].Add(vertex);
                vertex.IsAdmitted = true;
                return vertex;
            }
        }

        return null;
    }

    /// <summary>
    /// Returns true if a block references only earlier rounds, including a quorum of the previous round, and votes only
    /// for the previous round's leader.
    /// </summary>
    private bool IsWellFormed(Vertex vertex)
    {
        var previousRound = vertex.Round - 1;
        var hasOnlyEarlierParents = vertex.Parents.TrueForAll(parent => parent.Round < vertex.Round);
        var hasParentQuorum = vertex.Round == 0 || CountAuthors(vertex.Parents, previousRound) >= settings.Quorum;
        var vote = vertex.Vote;
        var isVoteValid = vote is null || (vote.Block is LeaderBlock && vote.Round == previousRound);
        return hasOnlyEarlierParents && hasParentQuorum && isVoteValid;
    }

    /// <summary>Resolves a block's references to admitted blocks. Returns true if all are resolved.</summary>
    private bool TryResolveParents(Vertex vertex)
    {
        var parents = vertex.Parents;
        var references = vertex.Block.References;
        while (parents.Count < references.Length
            && _held.TryGetValue(references[parents.Count], out var parent)
            && parent.IsAdmitted)
        {
            parents.Add(parent);
        }

        return parents.Count == references.Length;
    }

    private VoteSet GetOrCreateVotes(VotePhase phase, int round, in Digest value)
    {
        if (!_voteSets.TryGetValue((phase, round, value), out var votes))
        {
            votes = new VoteSet(settings.Replicas);
            _voteSets[(phase, round, value)] = votes;
        }

        return votes;
    }
}
