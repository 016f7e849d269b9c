using TwoLayerChainSim.Model.Incentives.Payments;
using TwoLayerChainSim.Model.Ledger;

namespace TwoLayerChainSim.Model.Schemes.World;

/// <summary>One episode of one task.</summary>
internal sealed record TaskEpisode(int Task, int Episode);

/// <summary>The fields that the digest of a payment covers.</summary>
/// <param name="Number">A serial number that distinguishes equal payments made at different times.</param>
internal sealed record PaymentContent(long Number, Account Payer, Account Payee, Tokens Amount);

/// <summary>A block that was due but not decided.</summary>
internal sealed record LoggedStall(Blockchain Chain, SimTime At, TaskEpisode DueIn);

/// <summary>A decided block, with the facts that its entries do not keep.</summary>
/// <param name="DecidedIn">The episode whose faults applied to the decision.</param>
internal sealed record LoggedBlock(Blockchain Chain, Block Block, SimTime At, TaskEpisode DecidedIn)
{
    /// <summary>True if attackers chose the content.</summary>
    public bool IsCaptured { get; set; }

    /// <summary>The episode of each leading entry, on a chain whose blocks can combine several.</summary>
    public List<TaskEpisode> Origins { get; } = [];

    /// <summary>The devices whose updates passed the check of a local chain, but are not aggregated.</summary>
    public HashSet<int> OnProbation { get; } = [];

    /// <summary>Returns the episode of an entry; null for a transaction of the chain's other users.</summary>
    public TaskEpisode? FindOrigin(int index) => Block.Transactions[index].Kind == TransactionKind.Background
        ? null
        : Origins.ElementAtOrDefault(index) ?? DecidedIn;
}

/// <summary>The decisions of all chains of a run in order, and the content behind their entries' digests.</summary>
/// <remarks>The simulation never reads the log, so a run is the same with and without it.</remarks>
/// <param name="capacity">The maximum number of blocks, stalls and entries together.</param>
internal sealed class LedgerLog(Simulator simulator, int capacity)
{
    private readonly Dictionary<Digest, LoggedBlock> _blocksByDigest = [];
    private readonly Dictionary<Digest, object> _contents = [];
    private readonly Dictionary<Blockchain, int> _lengths = [];
    private long _size;

    public List<LoggedBlock> Blocks { get; } = [];

    public List<LoggedStall> Stalls { get; } = [];

    /// <summary>True once the log has refused an item. It then refuses all later ones.</summary>
    public bool IsFull { get; private set; }

    public void AddBlock(Blockchain chain, Block block, TaskEpisode episode)
    {
        if (TryReserve(1 + block.Transactions.Length))
        {
            Blocks.Add(_blocksByDigest[block.Digest] = new LoggedBlock(chain, block, simulator.Now, episode));
            _lengths[chain] = CountBlocks(chain) + 1;
        }
    }

    public int CountBlocks(Blockchain chain) => _lengths.GetValueOrDefault(chain);

    public void AddStall(Blockchain chain, TaskEpisode episode)
    {
        if (TryReserve(1))
        {
            Stalls.Add(new LoggedStall(chain, simulator.Now, episode));
        }
    }

    public void AddPayment(Digest digest, PaymentContent payment) => AddContent(digest, payment);

    public void AddOpinions(Digest digest, IReadOnlyDictionary<int, bool> opinions) => AddContent(digest, opinions);

    /// <summary>Returns a decided block; null if the log was full.</summary>
    public LoggedBlock? FindBlock(Digest digest) => _blocksByDigest.GetValueOrDefault(digest);

    public PaymentContent? FindPayment(Digest digest) => _contents.GetValueOrDefault(digest) as PaymentContent;

    public IReadOnlyDictionary<int, bool>? FindOpinions(Digest digest) =>
        _contents.GetValueOrDefault(digest) as IReadOnlyDictionary<int, bool>;

    private void AddContent(Digest digest, object content)
    {
        // Content arrives before its block, which may never be decided, so it needs its own bound.
        IsFull |= _contents.Count >= capacity;
        if (!IsFull)
        {
            _contents[digest] = content;
        }
    }

    private bool TryReserve(int items)
    {
        _size += items;
        IsFull |= _size > capacity;
        return !IsFull;
    }
}
