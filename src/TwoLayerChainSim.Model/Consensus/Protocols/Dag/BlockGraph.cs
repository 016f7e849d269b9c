using TwoLayerChainSim.Model.Ledger;

namespace TwoLayerChainSim.Model.Consensus.Protocols.Dag;

/// <summary>A block as one replica holds it.</summary>
/// <param name="message">The author's message, to pass on.</param>
internal sealed class Vertex(DagBlock block, ConsensusMessage message)
{
    public DagBlock Block => block;

    public ConsensusMessage Message => message;

    public int Round => block.Round;

    /// <summary>The blocks that it refers to, as far as they are in the graph; its vote comes last.</summary>
    public List<Vertex> Parents { get; } = new(block.References.Length);

    /// <summary>The leader block that it votes for, once it has all its parents.</summary>
    public Vertex? Vote => block.VotesFor == default ? null : Parents[^1];

    /// <summary>Who vouched for it; null where that does not matter.</summary>
    public VoteSet? Echoes { get; set; }

    /// <summary>Whether it is in the graph, with its whole past.</summary>
    public bool IsAdmitted { get; set; }

    /// <summary>This block and all in its past that <paramref name="seen"/> lacks, which then has them; by round and author.</summary>
    public List<Vertex> Past(HashSet<Vertex> seen, int fromRound = 0)
    {
        List<Vertex> past = seen.Add(this) ? [this] : [];
        for (var i = 0; i < past.Count; i++)
        {
            past.AddRange(past[i].Parents.Where(parent => parent.Round >= fromRound && seen.Add(parent)));
        }

        return [.. past.OrderBy(vertex => (vertex.Round, vertex.Block.Author))];
    }
}

/// <summary>One replica's graph. A block waits outside until it has its whole past and the echoes that the protocol asks for.</summary>
/// <param name="echoes">Replicas that must vouch for a block, its author among them; 1 in an uncertified graph.</param>
internal sealed class BlockGraph(ReplicaSettings settings, int echoes)
{
    private readonly OrderedDictionary<Digest, Vertex> _held = [];
    private readonly List<Vertex> _waiting = [];
    private readonly List<List<Vertex>> _rounds = [];
    private readonly Dictionary<(VotePhase, int, Digest), VoteSet> _signatures = [];

    /// <summary>All blocks, admitted or not, in order of arrival.</summary>
    public IEnumerable<Vertex> Held => _held.Values;

    /// <summary>The blocks that refer to something that is not in the graph.</summary>
    public IEnumerable<Vertex> Orphans => _waiting.Where(vertex => !HasParents(vertex));

    public bool Holds(in Digest id) => _held.ContainsKey(id);

    /// <summary>The admitted blocks of a round.</summary>
    public IReadOnlyList<Vertex> Round(int round) => round >= 0 && round < _rounds.Count ? _rounds[round] : Array.Empty<Vertex>();

    /// <summary>The first admitted leader block of a round.</summary>
    public Vertex? Leader(int round) => Round(round).FirstOrDefault(vertex => vertex.Block is LeaderBlock);

    public bool HasQuorum(int round) => Round(round).Count >= settings.Quorum && Authors(Round(round), round) >= settings.Quorum;

    /// <summary>The number of distinct authors among those of some blocks that belong to a round.</summary>
    public int Authors(IEnumerable<Vertex> blocks, int round)
    {
        Span<bool> isAuthor = stackalloc bool[settings.Replicas];
        foreach (var vertex in blocks)
        {
            isAuthor[vertex.Block.Author] |= vertex.Round == round;
        }

        return isAuthor.Count(true);
    }

    /// <summary>Who voted in a round for a leader block, or for none; blocks that still wait count too.</summary>
    public VoteSet Votes(int round, in Digest leader) => Signatures(VotePhase.Commit, round, leader);

    /// <summary>Who vouched for a block.</summary>
    public VoteSet Echoes(int round, in Digest block) => Signatures(VotePhase.Prepare, round, block);

    public bool IsCertified(Vertex vertex) => echoes == 1 || vertex.Echoes!.Count(vertex.Block.Id) >= echoes;

    public VoteCertificate EchoCertificate(DagBlock block) =>
        Echoes(block.Round, block.Id).ToCertificate(VotePhase.Prepare, block.Certificate.Height, block.Round, block.Id);

    /// <summary>Takes a block that it does not hold yet.</summary>
    public void Add(DagBlock block, in ConsensusMessage message)
    {
        var vertex = _held[block.Id] = new(block, message);
        _waiting.Add(vertex);
        Votes(block.Round, block.VotesFor).Add(block.Author, block.VotesFor, block.Certificate.Signatures[0]);
        if (echoes > 1 || block is LeaderBlock)
        {
            (vertex.Echoes = Echoes(block.Round, block.Id)).Add(block.Author, block.Id, message.Signature);
        }
    }

    /// <summary>Admits one waiting block; null when none is ready. Malformed blocks stay outside for good.</summary>
    public Vertex? AdmitNext()
    {
        while (_waiting.Find(one => IsCertified(one) && HasParents(one)) is { } vertex)
        {
            _waiting.Remove(vertex);
            if (IsWellFormed(vertex))
            {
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

    private bool IsWellFormed(Vertex vertex) =>
        vertex.Parents.TrueForAll(parent => parent.Round < vertex.Round)
        && (vertex.Round == 0 || Authors(vertex.Parents, vertex.Round - 1) >= settings.Quorum)
        && (vertex.Vote is not { } vote || (vote.Block is LeaderBlock && vote.Round == vertex.Round - 1));

    private bool HasParents(Vertex vertex)
    {
        var (found, wanted) = (vertex.Parents, vertex.Block.References);
        while (found.Count < wanted.Length && _held.TryGetValue(wanted[found.Count], out var parent) && parent.IsAdmitted)
        {
            found.Add(parent);
        }

        return found.Count == wanted.Length;
    }

    private VoteSet Signatures(VotePhase phase, int round, in Digest value) =>
        _signatures.TryGetValue((phase, round, value), out var set) ? set : _signatures[(phase, round, value)] = new(settings.Replicas);
}
