namespace TwoLayerChainSim.Model.Ledger;

/// <summary>Result of verifying a ledger.</summary>
/// <param name="Blocks">Number of valid blocks before the first invalid one, or of all blocks.</param>
/// <param name="FirstBadBlock">Index of the first invalid block; null if all are valid.</param>
/// <param name="Reason">The reason why that block is invalid; empty if all are valid.</param>
internal sealed record LedgerVerdict(int Blocks, int? FirstBadBlock, string Reason)
{
    public bool IsValid => FirstBadBlock is null;
}

/// <summary>
/// The verifier of a finished ledger from its bytes alone. It checks each block's format, its link to the previous
/// block, its Merkle root, its digest and its certificate. If any byte was changed, it reports the block that contains
/// that byte as the first invalid one.
/// </summary>
/// <param name="chain">The expected name of the chain.</param>
/// <param name="committeeOf">Returns the committee that had to certify a block; null if none had to.</param>
internal sealed class LedgerVerifier(string chain, KeyRing keys, Func<BlockHeader, Committee?> committeeOf)
{
    public LedgerVerdict Verify(ReadOnlySpan<byte> encoded)
    {
        Block? previous = null;
        var index = 0;
        for (; !encoded.IsEmpty; index++)
        {
            if (!LedgerEncoding.TryRead(encoded, out var block, out var storedDigest, out var length))
            {
                return new LedgerVerdict(
                    Blocks: index, FirstBadBlock: index, "the bytes do not have the form of a block");
            }

            if (CheckBlock(encoded[..length], block!, storedDigest, previous) is { } problem)
            {
                return new LedgerVerdict(Blocks: index, FirstBadBlock: index, problem);
            }

            previous = block;
            encoded = encoded[length..];
        }

        return new LedgerVerdict(Blocks: index, FirstBadBlock: null, Reason: "");
    }

    public LedgerVerdict Verify(Blockchain blockchain) => Verify(LedgerEncoding.Encode(blockchain));

    /// <summary>Returns the first reason why a block is invalid, or null.</summary>
    private string? CheckBlock(ReadOnlySpan<byte> bytes, Block block, in Digest storedDigest, Block? previous) =>
        (block.Digest == storedDigest ? null : "the header does not match its digest")
        ?? block.LinkProblem(chain, previous)
        ?? CommitAudit.CheckCertificate(block, committeeOf(block.Header), keys)
        // Encoding the block again finds changed bytes that decode to the same values.
        ?? (bytes.SequenceEqual(LedgerEncoding.Encode(block)) ? null : "the encoding is not canonical");
}
