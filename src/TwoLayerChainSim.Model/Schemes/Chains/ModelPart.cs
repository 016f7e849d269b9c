using TwoLayerChainSim.Model.Consensus.Misbehaviour;
using TwoLayerChainSim.Model.Ledger;

namespace TwoLayerChainSim.Model.Schemes.Chains;

/// <summary>The content that a task wants recorded in a block along with its new global model.</summary>
/// <param name="Entries">The entries that precede the model's entry.</param>
/// <param name="SizeBits">The size of a block with only this content, including the header.</param>
/// <param name="Submitted">The entries as their senders submitted them; the audit compares the block with them.</param>
/// <param name="FurtherCheck">An additional audit of the decided block, which returns a problem or null.</param>
/// <param name="IsRecomputed">
/// True if the nodes compute the model themselves, so that a malfunctioning node arrives at a wrong one. False if the
/// block records a given model, such as the initial one.
/// </param>
internal sealed record ModelBlock(
    ImmutableArray<Transaction> Entries, long SizeBits, ImmutableArray<RelayedEntry> Submitted,
    Func<Block, string?>? FurtherCheck = null, bool IsRecomputed = true)
{
    /// <summary>The size of the updates and the model that the block names only by their digests.</summary>
    public long ReferencedBits { get; init; }
}

/// <summary>
/// One task's request to a <see cref="ModelChain"/>. It is called a part because one block may combine the requests of
/// several tasks.
/// </summary>
/// <param name="Before">The task's current model.</param>
/// <param name="Next">The next model as a correct node computes it.</param>
/// <param name="Done">The signal that the chain has decided on this part, or failed to.</param>
internal sealed record ModelPart(
    Episode Episode, GlobalModel Before, GlobalModel Next, ModelBlock Content, Completion Done)
{
    /// <summary>The wrong models that faulty nodes have proposed in place of <see cref="Next"/>, by digest.</summary>
    private readonly Dictionary<Digest, (GlobalModel Model, bool IsPoisoned)> _alternatives = [];

    /// <summary>The time at which the part joined the chain's queue.</summary>
    public required SimTime QueuedAt { get; init; }

    /// <summary>The recorded model, which is a wrong one if faulty nodes won; null without a decision.</summary>
    public GlobalModel? Decided { get; private set; }

    /// <summary>Number of entries that the part takes in a block, including the model's.</summary>
    public int EntryCount => Content.Entries.Length + 1;

    /// <summary>Returns the part's entries for a block that records the given model.</summary>
    /// <param name="proposer">The ledger's node number of the proposer.</param>
    public ImmutableArray<Transaction> CreateEntries(GlobalModel model, int proposer) =>
        [
            .. Content.Entries,
            new Transaction(TransactionKind.Aggregate, proposer, Transaction.RecordBits, model.Digest),
        ];

    /// <summary>
    /// Returns the next model as a MEC node computes it; the model is corrupt if that node malfunctions.
    /// </summary>
    /// <param name="node">The index of the MEC node.</param>
    public GlobalModel ComputeModelAt(int node) => Episode.Forwarding[node].Publish(Before, Next);

    /// <summary>
    /// Returns the model that colluding malicious members propose: the current model plus the aggregate update
    /// multiplied by -<paramref name="strength"/>.
    /// </summary>
    public GlobalModel Poison(double strength)
    {
        // The coalition acts like a malfunctioning MEC node with a number that no real node has.
        var coalition = new MalfunctioningForwarding(
            LearningAttacks.ReversedUpdate.Name,
            strength,
            new Dictionary<int, LocalUpdate>(),
            Episode.World.Streams,
            mec: Episode.World.Options.MecNodes,
            Episode.Number);
        return coalition.Publish(Before, Next);
    }

    /// <summary>Remembers a wrong model that a node proposes, because the block records only its digest.</summary>
    /// <param name="isPoisoned">
    /// True if colluding malicious members propose it. If it wins, the episode counts the block as captured by them.
    /// </param>
    /// <returns>The given model.</returns>
    public GlobalModel RegisterAlternative(GlobalModel model, bool isPoisoned)
    {
        _alternatives[model.Digest] = (model, isPoisoned);
        return model;
    }

    /// <summary>Counts what the members of the chain keep for this part of a decided block.</summary>
    /// <param name="isFirst">True for the block's first part, which counts the header and the certificate.</param>
    public void CountStorage(ImmutableArray<int> members, Block block, bool isFirst)
    {
        var chain = Episode.World.Options.Chain;
        var blockBits = Content.SizeBits + (isFirst ? chain.CertificateBits(block) : -chain.BlockHeaderBits);
        Episode.Traffic.Storage.AddAtSites(blockBits + Content.ReferencedBits, members.AsSpan());
    }

    /// <summary>
    /// Sets <see cref="Decided"/> from this part's entries in a decided block. The last entry has the model's digest.
    /// </summary>
    public void ReadDecision(Block block, ImmutableArray<Transaction> entries)
    {
        var logged = Episode.World.LedgerLog?.FindBlock(block.Digest);
        logged?.Origins.AddRange(Enumerable.Repeat(Episode.Key, entries.Length));
        if (!_alternatives.TryGetValue(entries[^1].PayloadDigest, out var alternative))
        {
            Decided = Next;
            return;
        }

        Episode.Counts = Episode.Counts with { Captured = Episode.Counts.Captured + (alternative.IsPoisoned ? 1 : 0) };
        logged?.IsCaptured |= alternative.IsPoisoned;
        Decided = alternative.Model;
    }
}
