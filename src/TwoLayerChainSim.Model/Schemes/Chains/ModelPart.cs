using TwoLayerChainSim.Model.Ledger;

namespace TwoLayerChainSim.Model.Schemes;

/// <summary>What a block records beside the new global model.</summary>
/// <param name="Entries">Its entries before that of the model.</param>
/// <param name="SizeBits">Size of the whole block in bit.</param>
/// <param name="Relayed">What was handed to the chain for it.</param>
/// <param name="IsRecomputed">False where there is nothing to compute wrongly: a malfunctioning node then votes like the others.</param>
/// <param name="FurtherCheck">Finds what is wrong in the decided block that its own entries do not show; null for nothing.</param>
internal sealed record ModelBlock(
    ImmutableArray<Transaction> Entries, long SizeBits, ImmutableArray<RelayedEntry> Relayed,
    Func<Block, string?>? FurtherCheck = null, bool IsRecomputed = true);

/// <summary>What a task wants to have decided: one part of a block, which may hold parts of several tasks.</summary>
/// <param name="Next">The next model as a correct node computes it.</param>
internal sealed record ModelPart(Episode Episode, GlobalModel Before, GlobalModel Next, ModelBlock Content, Completion Done)
{
    private readonly Dictionary<Digest, (GlobalModel Model, bool IsPoisoned)> _others = [];

    /// <summary>When it joined the queue of the chain.</summary>
    public required SimTime Since { get; init; }

    /// <summary>The model that the chain decided on, not always the right one; null without a decision.</summary>
    public GlobalModel? Decided { get; private set; }

    /// <summary>Number of its entries in a block.</summary>
    public int Entries => Content.Entries.Length + 1;

    /// <summary>Its entries in a block that says that a model comes next.</summary>
    /// <param name="proposer">Ledger number of the proposing node.</param>
    public ImmutableArray<Transaction> Record(GlobalModel model, int proposer) =>
        [.. Content.Entries, new(TransactionKind.Aggregate, proposer, Transaction.RecordBits, model.Digest)];

    /// <summary>The model that a MEC node wants, which may malfunction in this episode.</summary>
    public GlobalModel PublishedBy(int node) => Episode.Forwarding[node].Publish(Before, Next);

    /// <summary>A model that someone wants instead of the right one.</summary>
    public GlobalModel RegisterAlternative(GlobalModel model, bool isPoisoned)
    {
        _others[model.Digest] = (model, isPoisoned);
        return model;
    }

    /// <summary>Reads in its entries of a decided block which model it is.</summary>
    public void Read(ImmutableArray<Transaction> entries)
    {
        if (!_others.TryGetValue(entries[^1].PayloadDigest, out var other))
        {
            Decided = Next;
            return;
        }

        Episode.Counts = Episode.Counts with { Captured = Episode.Counts.Captured + (other.IsPoisoned ? 1 : 0) };
        Decided = other.Model;
    }
}
