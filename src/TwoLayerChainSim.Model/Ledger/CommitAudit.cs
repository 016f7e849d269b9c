namespace TwoLayerChainSim.Model.Ledger;

/// <summary>The checks on a block when it is appended to a chain.</summary>
/// <remarks>
/// "Relayed" means submitted: a node passed the entry to the chain for recording in this block. There are three checks:
/// the committee's certificate must be valid, the Merkle proof of one entry must hold, and the block must record each
/// relayed entry exactly once.
/// </remarks>
internal static class CommitAudit
{
    /// <summary>Returns the first violation in a newly appended block, or null.</summary>
    /// <param name="committee">The committee that had to certify the block; null if blocks have no certificate.</param>
    /// <param name="relayed">
    /// The entries submitted for this block, including rejected updates, whose rejection is recorded.
    /// </param>
    public static string? Check(
        Block block, Committee? committee, KeyRing keys, IReadOnlyCollection<RelayedEntry> relayed) =>
            CheckCertificate(block, committee, keys) ?? CheckMerkleProof(block) ?? CheckEntries(block, relayed);

    /// <summary>
    /// Returns the reason why a block's certificate is invalid, missing or unexpected; otherwise null.
    /// </summary>
    public static string? CheckCertificate(Block block, Committee? committee, KeyRing keys)
    {
        if (committee is null)
        {
            return block.Certificate is null ? null : "a certificate where none is due";
        }

        return block.Certificate is null
            ? "the certificate is missing"
            : block.Certificate.Problem(block.Digest, committee, keys);
    }

    /// <summary>
    /// Checks the Merkle proof of one entry, chosen by the block's height. Checking all entries would take quadratic
    /// time.
    /// </summary>
    private static string? CheckMerkleProof(Block block) =>
        block.Tree.Proof is not { } proof || proof.Verify(block.Transactions[proof.Index], block.Header.MerkleRoot)
            ? null
            : $"the Merkle proof of entry {proof.Index} does not lead to the root";

    private static string? CheckEntries(Block block, IReadOnlyCollection<RelayedEntry> relayed)
    {
        if (AreSortedAndEqual(block.Transactions, relayed))
        {
            return null;
        }

        var missing = relayed.ToHashSet();
        if (missing.Count < relayed.Count)
        {
            return "an entry was relayed twice";
        }

        foreach (var entry in block.Transactions.Where(entry => IsRelayed(entry)))
        {
            if (!missing.Remove(new RelayedEntry(entry.Sender, entry.PayloadDigest)))
            {
                return $"the entry of node {entry.Sender} was not relayed, or is recorded twice";
            }
        }

        return missing.Count == 0 ? null : $"the entry of node {missing.Min(entry => entry.Sender)} is lost";
    }

    /// <summary>
    /// Returns true if the block records exactly the relayed entries, in the same order, and their senders strictly
    /// ascend, which rules out duplicates. This fast path avoids a hash set for blocks with a million entries.
    /// </summary>
    private static bool AreSortedAndEqual(
        ImmutableArray<Transaction> entries, IReadOnlyCollection<RelayedEntry> relayed)
    {
        using var expected = relayed.GetEnumerator();
        var previousSender = int.MinValue;
        foreach (var entry in entries)
        {
            if (!IsRelayed(entry))
            {
                continue;
            }

            if (entry.Sender <= previousSender || !expected.MoveNext()
                || expected.Current != new RelayedEntry(entry.Sender, entry.PayloadDigest))
            {
                return false;
            }

            previousSender = entry.Sender;
        }

        return !expected.MoveNext();
    }

    /// <summary>
    /// Returns true for the kinds of entries that must match the relayed ones. Other kinds, such as the aggregate, are
    /// not compared.
    /// </summary>
    private static bool IsRelayed(in Transaction entry) =>
        entry.Kind is TransactionKind.LocalUpdate or TransactionKind.Reputation or TransactionKind.RelayedBlock
            or TransactionKind.Registration;
}
