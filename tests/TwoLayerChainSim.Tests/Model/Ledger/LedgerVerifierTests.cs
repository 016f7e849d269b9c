using System.Collections.Immutable;
using TwoLayerChainSim.Engine;
using TwoLayerChainSim.Model.Ledger;

namespace TwoLayerChainSim.Tests.Model.Ledger;

/// <summary>The verifier detects tampering with a finished ledger and names the affected block.</summary>
public class LedgerVerifierTests
{
    private static readonly KeyRing Keys = new(42);
    private static readonly Committee Four = new([10, 11, 12, 13], 3);

    [Fact]
    public void An_untouched_ledger_verifies() =>
        Assert.Equal(new(4, null, ""), Verifier(certified: true).Verify(Chain(certified: true)));

    [Fact]
    public void An_empty_ledger_verifies() =>
        Assert.True(Verifier(certified: true).Verify(new Blockchain("lmuc-0")).IsValid);

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void A_flip_of_any_bit_of_any_byte_names_the_block(bool certified)
    {
        var chain = Chain(certified);
        var bytes = LedgerEncoding.Encode(chain);
        var owner =
            chain.Blocks.SelectMany((block, i) => Enumerable.Repeat(i, LedgerEncoding.Encode(block).Length)).ToArray();
        var missed = new List<string>();
        for (var position = 0; position < bytes.Length; position++)
        {
            for (var bit = 0; bit < 8; bit++)
            {
                bytes[position] ^= (byte)(1 << bit);
                var verdict = Verifier(certified).Verify(bytes);
                bytes[position] ^= (byte)(1 << bit);
                if (verdict.FirstBadBlock != owner[position])
                {
                    missed.Add($"byte {position} bit {bit} of block {owner[position]}: {verdict}");
                }
            }
        }

        Assert.True(missed.Count == 0, string.Join('\n', missed));
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void A_ledger_truncated_inside_a_block_names_that_block(bool certified)
    {
        var chain = Chain(certified);
        var bytes = LedgerEncoding.Encode(chain);
        var start = 0;
        for (var index = 0; index < chain.Blocks.Count; index++)
        {
            var end = start + LedgerEncoding.Encode(chain.Blocks[index]).Length;
            Assert.Equal(new(index, null, ""), Verifier(certified).Verify(bytes.AsSpan(0, start)));
            for (var cut = start + 1; cut < end; cut++)
            {
                Assert.Equal(index, Verifier(certified).Verify(bytes.AsSpan(0, cut)).FirstBadBlock);
            }

            start = end;
        }
    }

    [Theory]
    [InlineData("chain", "on chain 'lmuc-0'")]
    [InlineData("height", "height 4 where 3 is due")]
    [InlineData("previous", "previous digest")]
    [InlineData("time", "older than the previous one")]
    [InlineData("transactions", "Merkle root")]
    public void A_forged_header_with_a_correct_digest_fails_the_link_checks(string field, string reason)
    {
        var chain = Chain(certified: false);
        var (previous, block) = (chain.Blocks[2], chain.Blocks[3]);
        var forged = field switch
        {
            "chain" => block with { Header = block.Header with { Chain = "lmuc-1" } },
            "height" => block with { Header = block.Header with { Height = 4 } },
            "previous" => block with { Header = block.Header with { Previous = block.Header.MerkleRoot } },
            "time" => block with { Header = block.Header with { Time = new(previous.Header.Time.Nanoseconds - 1) } },
            _ => block with { Transactions = block.Transactions.RemoveAt(0) },
        };
        var verdict = Verify(chain, forged);
        Assert.Equal(3, verdict.FirstBadBlock);
        Assert.Contains(reason, verdict.Reason, StringComparison.Ordinal);
    }

    [Fact]
    public void A_block_may_have_the_same_time_as_the_previous_one()
    {
        var chain = Chain(certified: false);
        var block = chain.Blocks[3];
        Assert.True(
            Verify(chain, block with { Header = block.Header with { Time = chain.Blocks[2].Header.Time } }).IsValid);
    }

    [Fact]
    public void A_missing_last_block_shows_in_the_block_count()
    {
        var chain = Chain(certified: true);
        var last = LedgerEncoding.Encode(chain.Blocks[3]).Length;
        var bytes = LedgerEncoding.Encode(chain);
        Assert.Equal(3, Verifier(certified: true).Verify(bytes.AsSpan(0, bytes.Length - last)).Blocks);
    }

    [Fact]
    public void A_block_rewritten_with_matching_hashes_breaks_its_certificate()
    {
        var forged = Forge(Chain(certified: true), height: 3, keepCertificate: true);
        Assert.Equal(
            (3, true), (forged.FirstBadBlock, forged.Reason.Contains("another block", StringComparison.Ordinal)));
    }

    [Fact]
    public void A_block_rewritten_without_certificate_breaks_the_link_of_the_next()
    {
        var forged = Forge(Chain(certified: false), height: 1, keepCertificate: false);
        Assert.Equal(
            (2, true), (forged.FirstBadBlock, forged.Reason.Contains("previous digest", StringComparison.Ordinal)));
    }

    [Fact]
    public void A_chain_rejects_a_block_that_does_not_follow_its_head()
    {
        var chain = Chain(certified: true);
        var block = chain.Blocks[1];
        Assert.Throws<InvariantException>(() => chain.Append(block));
    }

    private static LedgerVerdict Forge(Blockchain chain, int height, bool keepCertificate)
    {
        var old = chain.Blocks[height];
        var forged = Block.Propose(
            chain.Name, chain.Blocks[height - 1], old.Header.Proposer, old.Header.Time, old.Transactions.RemoveAt(0));
        forged = forged with { Certificate = keepCertificate ? old.Certificate : null };
        byte[] bytes = [.. chain.Blocks.SelectMany((block, i) => LedgerEncoding.Encode(i == height ? forged : block))];
        return Verifier(keepCertificate).Verify(bytes);
    }

    /// <summary>Verifies the chain with another last block, whose digest is computed anew.</summary>
    private static LedgerVerdict Verify(Blockchain chain, Block last) => Verifier(certified: false).Verify(
        [.. chain.Blocks.SkipLast(1).Append(last).SelectMany(LedgerEncoding.Encode)]);

    private static LedgerVerifier Verifier(bool certified) => new("lmuc-0", Keys, _ => certified ? Four : null);

    private static Blockchain Chain(bool certified)
    {
        var chain = new Blockchain("lmuc-0");
        for (var height = 0; height < 4; height++)
        {
            ImmutableArray<Transaction> transactions = [.. MerkleTreeTests.Transactions(height + 1)];
            var block = Block.Propose(chain.Name, chain.Head, 10 + height, new(height * 1_000_000_000L), transactions);
            var certificate = QuorumCertificate.Sign(Keys, block.Header.ComputeDigest(), [10, 11, 12 + (height % 2)]);
            chain.Append(block with { Certificate = certified ? certificate : null });
        }

        return chain;
    }
}
