using System.Buffers.Binary;
using System.Text;

namespace TwoLayerChainSim.Model.Ledger;

/// <summary>
/// The header of a block. A block's digest is that of its header, which covers the transactions through their Merkle
/// root.
/// </summary>
/// <param name="Chain">Name of the chain, which binds the block to it; 1 to 64 ASCII characters.</param>
/// <param name="Height">Position in the chain, from 0.</param>
/// <param name="Previous">Digest of the previous block's header; all zero at height 0.</param>
/// <param name="Proposer">The proposing node's number in the whole network, not its index in a committee.</param>
public sealed record BlockHeader(
    string Chain, long Height, Digest Previous, Digest MerkleRoot, int Proposer, SimTime Time)
{
    internal const int MaxChainNameLength = 64;

    /// <summary>The encoded size without the name: name length, height, two digests, proposer and time.</summary>
    private const int FixedBytes = 1 + sizeof(long) + Digest.Bytes + Digest.Bytes + sizeof(int) + sizeof(long);

    internal int EncodedBytes => FixedBytes + Chain.Length;

    /// <summary>
    /// Computes the SHA-256 digest of the canonical encoding, which the next block and the certificate refer to.
    /// </summary>
    public Digest ComputeDigest()
    {
        Span<byte> bytes = stackalloc byte[EncodedBytes];
        CopyTo(bytes);
        return Digest.Of(bytes);
    }

    /// <summary>Writes the canonical encoding; integers are big-endian.</summary>
    internal void CopyTo(Span<byte> destination)
    {
        Require.That(
            Chain.Length is > 0 and <= MaxChainNameLength, $"chain name '{Chain}' has {Chain.Length} characters");
        destination[0] = (byte)Chain.Length;
        var rest = destination[1..];
        var nameBytes = Encoding.ASCII.GetBytes(Chain, rest);
        rest = rest[nameBytes..];
        BinaryPrimitives.WriteInt64BigEndian(rest, Height);
        rest = rest[sizeof(long)..];
        Previous.CopyTo(rest);
        rest = rest[Digest.Bytes..];
        MerkleRoot.CopyTo(rest);
        rest = rest[Digest.Bytes..];
        BinaryPrimitives.WriteInt32BigEndian(rest, Proposer);
        BinaryPrimitives.WriteInt64BigEndian(rest[sizeof(int)..], Time.Nanoseconds);
    }
}

/// <summary>A block: header, transactions and, where a committee decides, the certificate of its quorum.</summary>
/// <param name="Certificate">Signatures of the header's digest; null on a chain without a committee.</param>
public sealed record Block(
    BlockHeader Header, ImmutableArray<Transaction> Transactions, QuorumCertificate? Certificate = null)
{
    // A copy of a block inherits these results, so each is kept with the input for which it holds.
    private MerkleSummary? _tree;
    private Tuple<BlockHeader, Digest>? _digest;

    /// <summary>The root that the transactions really have, and the proof of the one that the height selects.</summary>
    internal MerkleSummary Tree =>
        _tree is { } known && known.Transactions == Transactions ? known : _tree = Hash(Transactions, Header.Height);

    /// <summary>The digest of the header.</summary>
    internal Digest Digest =>
        (ReferenceEquals(_digest?.Item1, Header) ? _digest : _digest = new(Header, Header.ComputeDigest())).Item2;

    /// <summary>Sum of the payload sizes in bits.</summary>
    public long PayloadBits => Transactions.Sum(transaction => transaction.PayloadBits);

    /// <summary>Creates the uncertified block that follows <paramref name="previous"/> on a chain.</summary>
    /// <param name="previous">The last block of the chain; null for the first block.</param>
    public static Block Propose(
        string chain, Block? previous, int proposer, SimTime time, ImmutableArray<Transaction> transactions)
    {
        var (height, previousDigest) = GetLinkAfter(previous);
        var tree = Hash(transactions, height);
        return new Block(new(chain, height, previousDigest, tree.Root, proposer, time), transactions) { _tree = tree };
    }

    /// <summary>Compares the header, the transactions and the certificate.</summary>
    public bool Equals(Block? other) => other is not null
        && (Header, Transactions, Certificate) == (other.Header, other.Transactions, other.Certificate);

    /// <inheritdoc/>
    public override int GetHashCode() => Header.GetHashCode();

    /// <summary>Returns the reason why this block cannot follow <paramref name="previous"/>; null if it can.</summary>
    public string? LinkProblem(string chain, Block? previous)
    {
        var (height, previousDigest) = GetLinkAfter(previous);
        if (Header.Chain != chain)
        {
            return $"a block of chain '{Header.Chain}' on chain '{chain}'";
        }

        if (Header.Height != height)
        {
            return $"height {Header.Height} where {height} is due";
        }

        if (Header.Previous != previousDigest)
        {
            return "the previous digest does not match the previous block";
        }

        if (previous is not null && Header.Time < previous.Header.Time)
        {
            return "the block is older than the previous one";
        }

        return Header.MerkleRoot == Tree.Root ? null : "the Merkle root does not match the transactions";
    }

    /// <summary>
    /// Returns the height and the previous digest that the block after <paramref name="previous"/> must have. The first
    /// block has height 0 and an all-zero previous digest.
    /// </summary>
    private static (long Height, Digest PreviousDigest) GetLinkAfter(Block? previous) =>
        previous is null ? (0L, default) : (previous.Header.Height + 1, previous.Digest);

    private static MerkleSummary Hash(ImmutableArray<Transaction> transactions, long height) =>
        MerkleTree.Summarise(transactions, index: (int)(Math.Max(0, height) % Math.Max(1, transactions.Length)));
}

/// <summary>An append-only ledger in memory, which checks each block against its predecessor.</summary>
/// <param name="name">Name of the chain; 1 to 64 ASCII characters.</param>
public sealed class Blockchain(string name)
{
    private readonly List<Block> _blocks = [];

    /// <summary>Name of the chain.</summary>
    public string Name { get; } = name;

    /// <summary>The blocks by height.</summary>
    public IReadOnlyList<Block> Blocks => _blocks;

    /// <summary>The last block; null while the chain is empty.</summary>
    public Block? Head => _blocks.Count > 0 ? _blocks[^1] : null;

    /// <summary>Appends a block.</summary>
    /// <exception cref="InvariantException">The block does not follow the head, or has a wrong Merkle root.</exception>
    public void Append(Block block)
    {
        var problem = block.LinkProblem(Name, Head);
        Require.That(problem is null, $"chain '{Name}' refuses a block at height {block.Header.Height}: {problem}");
        _blocks.Add(block);
    }
}
