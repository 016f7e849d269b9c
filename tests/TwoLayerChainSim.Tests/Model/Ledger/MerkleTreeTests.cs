using System.Collections.Immutable;
using System.Numerics;
using FsCheck.Fluent;
using TwoLayerChainSim.Model.Ledger;

namespace TwoLayerChainSim.Tests.Model.Ledger;

public class MerkleTreeTests
{
    [Fact] // RFC 6962, section 2.1.
    public void The_root_of_an_empty_list_is_the_digest_of_empty_input() =>
        Assert.Equal(Digest.Of([]), MerkleTree.Summarise([], 0).Root);

    [Fact] // RFC 6962, section 2.1: the tree over three leaves splits after the second.
    public void An_odd_leaf_moves_up_unchanged()
    {
        var list = Transactions(3);
        var left = Hash(1, MerkleTree.HashLeaf(list[0]), MerkleTree.HashLeaf(list[1]));
        Assert.Equal(Hash(1, left, MerkleTree.HashLeaf(list[2])), MerkleTree.Summarise(list, 0).Root);
    }

    [Fact] // The flaw of duplicating the last leaf (CVE-2012-2459).
    public void Repeating_the_last_transaction_changes_the_root()
    {
        var list = Transactions(3);
        Assert.NotEqual(MerkleTree.Summarise(list, 0).Root, MerkleTree.Summarise([.. list, list[2]], 0).Root);
    }

    [Fact]
    public void A_leaf_cannot_pass_for_a_node()
    {
        var list = Transactions(2);
        var entry = new byte[Transaction.EncodedBytes];
        list[0].CopyTo(entry);
        Assert.Equal(Digest.Of([0, .. entry]), MerkleTree.HashLeaf(list[0]));
        Assert.NotEqual(
            MerkleTree.Summarise(list, 0).Root,
            Hash(0, MerkleTree.HashLeaf(list[0]), MerkleTree.HashLeaf(list[1])));
    }

    [Fact]
    public void Every_proof_verifies_its_transaction_and_no_other() =>
        Assert.All(Enumerable.Range(1, 40), count =>
        {
            var list = Transactions(count);
            var root = MerkleTree.Summarise(list, 0).Root;
            for (var index = 0; index < count; index++)
            {
                var proof = MerkleTree.Summarise(list, index).Proof!;
                Assert.Equal([index], Enumerable.Range(0, count).Where(other => proof.Verify(list[other], root)));
            }
        });

    [Fact]
    public void A_proof_with_a_changed_sibling_or_length_fails()
    {
        var list = Transactions(5);
        var root = MerkleTree.Summarise(list, 0).Root;
        var proof = MerkleTree.Summarise(list, 2).Proof!;
        var altered = proof with { Siblings = proof.Siblings.SetItem(1, Digest.Of([9])) };
        var shorter = proof with { Siblings = proof.Siblings.RemoveAt(2) };
        var longer = proof with { Siblings = proof.Siblings.Add(root) };
        Assert.True(proof.Verify(list[2], root));
        Assert.DoesNotContain(true, new[] { altered, shorter, longer }.Select(wrong => wrong.Verify(list[2], root)));
    }

    [Theory] // RFC 6962, section 2.1: the left subtree has the most leaves that are a power of two, but not all.
    [InlineData(1024)]
    [InlineData(1025)]
    [InlineData(2500)]
    public void Large_trees_match_the_definition(int count)
    {
        var list = Transactions(count);
        var root = MerkleTree.Summarise(list, 0).Root;
        Assert.Equal(Defined(list.AsSpan()), root);
        Assert.All(
            [0, 1023, count - 1],
            index => Assert.True(MerkleTree.Summarise(list, index).Proof!.Verify(list[index], root)));
    }

    internal static ImmutableArray<Transaction> Transactions(int count) =>
    [
        .. Enumerable.Range(0, count).Select(i =>
            new Transaction(TransactionKind.LocalUpdate, i, 5000, Digest.Of([(byte)(i & 0xFF), (byte)(i >> 8)]))),
    ];

    private static Digest Defined(ReadOnlySpan<Transaction> list)
    {
        var left = 1 << BitOperations.Log2((uint)Math.Max(1, list.Length - 1));
        return list.Length == 1 ? MerkleTree.HashLeaf(list[0]) : Hash(1, Defined(list[..left]), Defined(list[left..]));
    }

    private static Digest Hash(byte prefix, Digest left, Digest right)
    {
        var bytes = new byte[1 + (2 * Digest.Bytes)];
        bytes[0] = prefix;
        left.CopyTo(bytes.AsSpan(1));
        right.CopyTo(bytes.AsSpan(1 + Digest.Bytes));
        return Digest.Of(bytes);
    }
}
