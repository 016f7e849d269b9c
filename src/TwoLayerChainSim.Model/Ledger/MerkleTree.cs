namespace TwoLayerChainSim.Model.Ledger;

/// <summary>
/// Merkle tree over transactions in the form of RFC 6962, section 2.1: leaves and nodes are hashed with different prefixes,
/// and a node without a sibling moves up unchanged, so no two different lists have the same root.
/// </summary>
internal static class MerkleTree
{
    private const int LeafBytes = 1 + Transaction.EncodedBytes;
    private const int NodeBytes = 1 + (2 * Digest.Bytes);

    /// <summary>Leaves of a subtree that one core hashes in its cache.</summary>
    private const int Part = 1024;

    /// <summary>Root over <paramref name="transactions"/>; the digest of nothing when there are none.</summary>
    public static Digest Root(ImmutableArray<Transaction> transactions) =>
        transactions.IsEmpty ? Digest.Of([]) : Climb(Parts(transactions));

    /// <summary>Proof that entry <paramref name="index"/> is in the list.</summary>
    public static MerkleProof Prove(ImmutableArray<Transaction> transactions, int index)
    {
        var siblings = ImmutableArray.CreateBuilder<Digest>();
        Climb(Leaves(transactions, index / Part), index % Part, siblings);
        Climb(Parts(transactions), index / Part, siblings);
        return new(index, transactions.Length, siblings.ToImmutable());
    }

    internal static Digest Leaf(in Transaction transaction)
    {
        Span<byte> bytes = stackalloc byte[LeafBytes];
        WriteLeaf(transaction, bytes);
        return Digest.Of(bytes);
    }

    internal static Digest Node(in Digest left, in Digest right)
    {
        Span<byte> bytes = stackalloc byte[NodeBytes];
        WriteNode(left, right, bytes);
        return Digest.Of(bytes);
    }

    /// <summary>The roots of all subtrees, which are a level of the tree.</summary>
    private static Digest[] Parts(ImmutableArray<Transaction> transactions) => ParallelLoop.Array(
        (transactions.Length + Part - 1) / Part, part => Climb(Leaves(transactions, part)), small: 10);

    /// <summary>The leaves of a subtree.</summary>
    private static Digest[] Leaves(ImmutableArray<Transaction> transactions, int part)
    {
        var first = part * Part;
        return DigestBatch.Of(
            Math.Min(Part, transactions.Length - first), LeafBytes, (bytes, i) => WriteLeaf(transactions[first + i], bytes));
    }

    /// <summary>The one digest above a level.</summary>
    /// <param name="position">Place of a digest in the level, on the way of which <paramref name="siblings"/> are gathered.</param>
    private static Digest Climb(Digest[] level, int position = 0, ImmutableArray<Digest>.Builder? siblings = null)
    {
        for (; level.Length > 1; level = Above(level), position /= 2)
        {
            if ((position ^ 1) < level.Length)
            {
                siblings?.Add(level[position ^ 1]);
            }
        }

        return level[0];
    }

    /// <summary>The next level towards the root.</summary>
    private static Digest[] Above(Digest[] level)
    {
        var nodes = DigestBatch.Of(level.Length / 2, NodeBytes, (bytes, i) => WriteNode(level[2 * i], level[(2 * i) + 1], bytes));
        return level.Length % 2 == 0 ? nodes : [.. nodes, level[^1]];
    }

    private static void WriteLeaf(in Transaction transaction, Span<byte> bytes)
    {
        bytes[0] = 0;
        transaction.CopyTo(bytes[1..]);
    }

    private static void WriteNode(in Digest left, in Digest right, Span<byte> bytes)
    {
        bytes[0] = 1;
        left.CopyTo(bytes[1..]);
        right.CopyTo(bytes[(1 + Digest.Bytes)..]);
    }
}

/// <summary>Proof that one transaction is in a block, checked against the block's Merkle root alone.</summary>
/// <param name="Index">Position of the transaction, from 0.</param>
/// <param name="Siblings">Hashes beside the path from the leaf to the root.</param>
internal sealed record MerkleProof(int Index, int Count, ImmutableArray<Digest> Siblings)
{
    /// <summary>True when <paramref name="transaction"/> at <see cref="Index"/> leads to <paramref name="root"/>.</summary>
    public bool Verifies(in Transaction transaction, in Digest root)
    {
        if (Index < 0 || Index >= Count)
        {
            return false;
        }

        var (hash, position, used) = (MerkleTree.Leaf(transaction), Index, 0);
        for (var count = Count; count > 1; count = (count + 1) / 2, position /= 2)
        {
            if ((position ^ 1) >= count)
            {
                continue;
            }

            if (used == Siblings.Length)
            {
                return false;
            }

            var sibling = Siblings[used++];
            hash = position % 2 == 0 ? MerkleTree.Node(hash, sibling) : MerkleTree.Node(sibling, hash);
        }

        return used == Siblings.Length && hash == root;
    }
}
