namespace TwoLayerChainSim.Model.Ledger;

/// <summary>The Merkle tree of a block's transactions, as in RFC 6962, section 2.1.</summary>
/// <remarks>
/// Leaves and inner nodes are hashed with different prefix bytes (0 and 1), and a node without a sibling moves up
/// unchanged, so different lists have different roots. Large trees are hashed as subtrees in parallel.
/// </remarks>
internal static class MerkleTree
{
    private const int LeafBytes = 1 + Transaction.EncodedBytes;
    private const int NodeBytes = 1 + (2 * Digest.Bytes);

    /// <summary>Number of leaves of a subtree, small enough for one core's cache.</summary>
    private const int SubtreeLeaves = 1024;

    /// <summary>Maximum number of subtrees that are hashed on the calling thread alone.</summary>
    private const int MaxSequentialSubtrees = 10;

    /// <summary>Computes the root and the proof of one transaction in a single pass.</summary>
    public static MerkleSummary Summarise(ImmutableArray<Transaction> transactions, int index)
    {
        if (transactions.IsEmpty)
        {
            return new MerkleSummary(transactions, Digest.Of([]), Proof: null);
        }

        // Collect the siblings from the leaf to the root of its subtree, and then from there to the root of the tree.
        var siblings = ImmutableArray.CreateBuilder<Digest>();
        var (own, position) = Math.DivRem(index, SubtreeLeaves);
        var subtrees = ParallelLoop.Array(
            (transactions.Length + SubtreeLeaves - 1) / SubtreeLeaves,
            subtree => ReduceToRoot(HashLeaves(transactions, subtree), position, subtree == own ? siblings : null),
            small: MaxSequentialSubtrees);
        var root = ReduceToRoot(subtrees, own, siblings);
        return new MerkleSummary(transactions, root, new(index, transactions.Length, siblings.ToImmutable()));
    }

    internal static Digest HashLeaf(in Transaction transaction)
    {
        Span<byte> bytes = stackalloc byte[LeafBytes];
        WriteLeaf(transaction, bytes);
        return Digest.Of(bytes);
    }

    internal static Digest HashNode(in Digest left, in Digest right)
    {
        Span<byte> bytes = stackalloc byte[NodeBytes];
        WriteNode(left, right, bytes);
        return Digest.Of(bytes);
    }

    /// <summary>Computes the leaf digests of one subtree.</summary>
    private static Digest[] HashLeaves(ImmutableArray<Transaction> transactions, int subtree)
    {
        var first = subtree * SubtreeLeaves;
        return DigestBatch.Compute(
            Math.Min(SubtreeLeaves, transactions.Length - first), LeafBytes,
            (bytes, i) => WriteLeaf(transactions[first + i], bytes));
    }

    /// <summary>Computes the root above a level of the tree.</summary>
    /// <param name="position">The index in the level at which a proof's path starts.</param>
    /// <param name="siblings">The list that receives the siblings along that path; null if no proof is needed.</param>
    private static Digest ReduceToRoot(Digest[] level, int position, ImmutableArray<Digest>.Builder? siblings)
    {
        while (level.Length > 1)
        {
            var siblingPosition = position % 2 == 0 ? position + 1 : position - 1;
            if (siblingPosition < level.Length)
            {
                siblings?.Add(level[siblingPosition]);
            }

            level = HashNextLevel(level);
            position /= 2;
        }

        return level[0];
    }

    /// <summary>Computes the next level towards the root.</summary>
    private static Digest[] HashNextLevel(Digest[] level)
    {
        var nodes = DigestBatch.Compute(
            level.Length / 2, NodeBytes, (bytes, i) => WriteNode(level[2 * i], level[(2 * i) + 1], bytes));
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

/// <summary>The root of a list's tree, and the proof of one transaction unless the list is empty.</summary>
internal sealed record MerkleSummary(ImmutableArray<Transaction> Transactions, Digest Root, MerkleProof? Proof);

/// <summary>Proof that one transaction is in a block, checked against the block's Merkle root alone.</summary>
/// <param name="Index">Position of the transaction, from 0.</param>
/// <param name="Count">Number of transactions in the block.</param>
/// <param name="Siblings">The siblings of the nodes on the path from the leaf to the root.</param>
internal sealed record MerkleProof(int Index, int Count, ImmutableArray<Digest> Siblings)
{
    /// <summary>
    /// Returns true if the proof leads from the transaction at <see cref="Index"/> to <paramref name="root"/>.
    /// </summary>
    public bool Verify(in Transaction transaction, in Digest root)
    {
        if (Index < 0 || Index >= Count)
        {
            return false;
        }

        var hash = MerkleTree.HashLeaf(transaction);
        var position = Index;
        var siblingsUsed = 0;
        for (var levelSize = Count; levelSize > 1; levelSize = (levelSize + 1) / 2, position /= 2)
        {
            var isLeftChild = position % 2 == 0;
            if (isLeftChild && position == levelSize - 1)
            {
                // The last node of an odd level has no sibling and moves up unchanged.
                continue;
            }

            if (siblingsUsed == Siblings.Length)
            {
                return false;
            }

            var sibling = Siblings[siblingsUsed++];
            hash = isLeftChild ? MerkleTree.HashNode(hash, sibling) : MerkleTree.HashNode(sibling, hash);
        }

        return siblingsUsed == Siblings.Length && hash == root;
    }
}
