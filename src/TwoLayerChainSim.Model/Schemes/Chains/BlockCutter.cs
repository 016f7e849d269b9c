using System.Runtime.InteropServices;
using TwoLayerChainSim.Model.Schemes.World.Transactions;

namespace TwoLayerChainSim.Model.Schemes.Chains;

/// <summary>
/// The first-in, first-out queue of a <see cref="ModelChain"/>, which it cuts into blocks as Hyperledger Fabric's
/// orderer does. A block is due when it reaches the count limit or the size limit, or when its oldest request has
/// waited for the batch time.
/// </summary>
/// <remarks>A due block stays in the queue, and may still grow, until the chain is ready to propose it.</remarks>
internal sealed class BlockCutter(WorldOptions options)
{
    private readonly List<ChainRequest> _requests = [];

    /// <summary>The index of the oldest request. Earlier ones are removed in bulk, as the queue may be long.</summary>
    private int _first;

    /// <summary>The sum of the payloads of all queued requests.</summary>
    private long _queuedBits;

    /// <summary>The number of queued requests.</summary>
    public int Count => _requests.Count - _first;

    /// <summary>
    /// The time for which a block that is not full waits for more requests. It is zero if each task has its own chain.
    /// </summary>
    public SimDuration BatchTime => DoTasksShareChains ? options.Gmuc.BatchTime : SimDuration.Zero;

    /// <summary>The request whose batch time ends first; null if the queue is empty.</summary>
    public ChainRequest? Oldest => Count > 0 ? _requests[_first] : null;

    /// <summary>True if tasks share chains. The setting <c>load.tasks: 0</c> gives each task its own chains.</summary>
    private bool DoTasksShareChains => options.Load.Tasks > 0;

    // The section Gmuc is named after two-layer's global chain, but its block limits apply to every ModelChain.
    private int MaxCount => options.Gmuc.MaxRequestsPerBlock;

    private long MaxPayloadBits => options.Gmuc.BlockLimitBits - options.Chain.BlockHeaderBits;

    public void Add(ChainRequest request)
    {
        _requests.Add(request);
        _queuedBits += request.PayloadBits;
    }

    /// <summary>
    /// Checks whether the oldest request has waited for <see cref="BatchTime"/>, or the next block is full.
    /// </summary>
    public bool IsBlockDue(SimTime now)
    {
        if (Count == 0)
        {
            return false;
        }

        var hasTimedOut = _requests[_first].QueuedAt + BatchTime <= now;

        // A block counts as full if it has no room for one more request as large as the newest one.
        var isFull = Count >= MaxCount || _queuedBits + _requests[^1].PayloadBits > MaxPayloadBits;
        return hasTimedOut || isFull;
    }

    /// <summary>Removes the requests of the next block: the oldest, and the following ones while they fit.</summary>
    /// <param name="periodEnd">The time until which the chain's block period has held the block back.</param>
    public CutBlock Cut(SimTime periodEnd)
    {
        var queue = CollectionsMarshal.AsSpan(_requests)[_first..];
        var count = 1;
        var payloadBits = queue[0].PayloadBits;
        while (count < Math.Min(Count, MaxCount) && payloadBits + queue[count].PayloadBits <= MaxPayloadBits)
        {
            payloadBits += queue[count].PayloadBits;
            count++;
        }

        var block = new CutBlock([.. queue[..count]], SizeBits: options.Chain.BlockHeaderBits + payloadBits)
        {
            ClosedBy = FindClosingLimit(count, payloadBits, periodEnd),
        };
        _first += count;
        _queuedBits -= payloadBits;
        if (_first >= Count)
        {
            _requests.RemoveRange(0, _first);
            _first = 0;
        }

        return block with { IsFull = Count > 0 };
    }

    /// <summary>Moves the tasks' models ahead of all transactions.</summary>
    public void PromoteParts()
    {
        var byIsPart = _requests.Skip(_first).ToLookup(request => request.Part is not null);
        _requests.Clear();
        _requests.AddRange(byIsPart[true].Concat(byIsPart[false]));
        _first = 0;
    }

    /// <summary>Puts the requests of an abandoned block back into the queue, in order of their arrival.</summary>
    public void PutBack(CutBlock block)
    {
        var firstLater = _requests.FindIndex(_first, other => other.QueuedAt > block.Requests[0].QueuedAt);
        _requests.InsertRange(firstLater < 0 ? _requests.Count : firstLater, block.Requests);
        _queuedBits += block.Requests.Sum(request => request.PayloadBits);
    }

    /// <summary>Returns the limit that closes a block of the oldest requests.</summary>
    private BlockClosing FindClosingLimit(int count, long payloadBits, SimTime periodEnd)
    {
        if (count >= MaxCount)
        {
            return BlockClosing.BatchCount;
        }

        if (count < Count || payloadBits + _requests[^1].PayloadBits > MaxPayloadBits)
        {
            return BlockClosing.BlockLimit;
        }

        return periodEnd > _requests[_first].QueuedAt + BatchTime ? BlockClosing.BlockPeriod : BlockClosing.BatchTime;
    }
}

/// <summary>
/// A request for room in a block. It holds a learning task's model, or one transaction of another user of the chain.
/// </summary>
/// <param name="PayloadBits">The size that the request adds to a block.</param>
/// <param name="Part">The task's share of the block; null for another user's transaction.</param>
internal readonly record struct ChainRequest(SimTime QueuedAt, long PayloadBits, ModelPart? Part)
{
    /// <summary>The arrival at the leader of the first shard. A relayed transaction is queued later.</summary>
    public SimTime ArrivedAt { get; init; } = QueuedAt;

    /// <summary>A relayed transaction's time on the way to that leader; null for any other request.</summary>
    public SimDuration? FirstTravel { get; init; }

    /// <summary>The index, among the other shards, of the one that commits it next; null for none.</summary>
    public int? Target { get; init; }
}

/// <summary>The requests that go into one block, in order of their arrival.</summary>
/// <param name="SizeBits">The size of the block, including its header.</param>
internal sealed record CutBlock(ImmutableArray<ChainRequest> Requests, long SizeBits)
{
    /// <summary>The learning tasks' models in the block.</summary>
    public ImmutableArray<ModelPart> Parts { get; } = [.. Requests.Select(request => request.Part).OfType<ModelPart>()];

    /// <summary>The other users' transactions in the block.</summary>
    public IEnumerable<ChainRequest> Transactions => Requests.Where(request => request.Part is null);

    /// <summary>True if the block had no room for all waiting requests.</summary>
    public bool IsFull { get; init; }

    public BlockClosing ClosedBy { get; init; }

    public int TransactionCount => Requests.Length - Parts.Length;
}
