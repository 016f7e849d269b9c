using TwoLayerChainSim.Studies.Storage.Disk;
using TwoLayerChainSim.Studies.Tables;

namespace TwoLayerChainSim.Studies.Storage.Ledger;

/// <summary>The files blocks.csv and entries.csv.</summary>
internal static class LedgerFiles
{
    public const string BlocksName = "blocks.csv", EntriesName = "entries.csv";

    private static readonly Column<BlockRow>[] BlockColumns =
    [
        new("chain", "string", "name of the chain, as in verdicts.csv", row => row.Block.Chain),
        new("layer", "string", "local or global; a design's only chain is global", row => row.Chain.Layer),
        new("height", "integer", "position in the chain, from 0", row => Format(row.Block.Height)),
        new("episode", "integer", "episode; the earliest if it combines several", row => row.Block.Episode),
        new("time_ns", "integer", "simulated time of the proposal", row => Format(row.Block.TimeNs)),
        new("proposer", "integer", "node that built the block", row => row.Block.Proposer),
        new("previous", "string", "digest of the previous block; zeros at height 0", row => row.Block.Previous),
        new("merkle_root", "string", "root of the Merkle tree of the entries", row => row.Block.MerkleRoot),
        new("digest", "string", "SHA-256 digest of the header", row => row.Block.Digest),
        new("entries", "integer", "number of entries", row => row.Block.Entries.Length),
        new("signers", "string", "nodes in the certificate, separated by spaces; empty without a vote",
            row => Join(row.Block.Signers)),
        new("signatures", "integer", "number of signers", row => row.Block.Signers?.Length),
        new("quorum", "integer", "number of signers that the block needs", row => row.Block.Quorum),
        new("decided_ns", "integer", "simulated time at which it was appended", row => Format(row.Block.DecidedNs)),
        new("captured", "integer", "1 if attackers chose its content", row => row.Block.IsCaptured ? 1 : 0),
        new("header_name", "string", "chain's name in the header; tasks that follow each other share it",
            row => row.Chain.HeaderName),
        new("site", "integer", "site of a local chain", row => row.Chain.Site),
        new("site_name", "string", "its name in the table or the network file", row => row.Chain.SiteName),
    ];

    private static readonly Column<EntryRow>[] EntryColumns =
    [
        new("chain", "string", "chain of the block", row => row.Block.Chain),
        new("height", "integer", "height of the block", row => Format(row.Block.Height)),
        new("index", "integer", "position in the block, from 0", row => row.Index),
        new("kind", "string", "task, update, aggregate, anchor, reputation, payment or background",
            row => row.Entry.Kind),
        new("sender", "integer", "node that submitted it", row => row.Entry.Sender),
        new("payload_bits", "integer", "simulated size of the payload", row => Format(row.Entry.PayloadBits)),
        new("payload_digest", "string", "digest of the payload; of an anchor, that of the local block",
            row => row.Entry.PayloadDigest),
        new("device", "integer", "device that sent the entry, or that is paid", row => row.Entry.Device),
        new("task", "integer", "number of the learning task", row => row.Entry.Task),
        new("episode", "integer", "episode of that task", row => row.Entry.Episode),
        new("verdict", "string", "of a device's update: accepted, rejected, probation or unused",
            row => row.Entry.Verdict),
        new("opinions", "integer", "number of devices of which a site gives its opinion",
            row => row.Entry.Passed?.Length + row.Entry.Failed?.Length),
        new("passed", "string", "those with a good opinion, separated by spaces", row => Join(row.Entry.Passed)),
        new("failed", "string", "those with a bad opinion", row => Join(row.Entry.Failed)),
        new("serial", "integer", "number that tells a payment from equal ones of other episodes",
            row => Format(row.Entry.Payment?.Number)),
        new("payer", "string", "account that pays, such as publisher 0", row => row.Entry.Payment?.Payer),
        new("payee", "string", "account that is paid, such as device 7", row => row.Entry.Payment?.Payee),
        new("amount", "number", "tokens paid", row => row.Entry.Payment?.Amount),
    ];

    /// <summary>Reads the lines of either file.</summary>
    /// <exception cref="FormatException">The file is no table with its columns.</exception>
    public static List<LedgerLine> Read(string folder, string name)
    {
        IEnumerable<Column> columns = name == BlocksName ? BlockColumns : EntryColumns;
        using var text = new DiskStore().Open(Path.Combine(folder, name));
        return LedgerLine.ReadAll(text, name, required: columns.Select(column => column.Name));
    }

    /// <summary>Writes both files and returns their descriptions; none if a user's own file is in the way.</summary>
    public static TableDescription[] WriteTo(ResultFolder folder, RecordedLedger ledger)
    {
        var chains = ledger.Chains.ToDictionary(chain => chain.Name);
        var blocks = ledger.Blocks.Select(block => new BlockRow(chains[block.Chain], block));
        var entries = ledger.Blocks.SelectMany(
            block => block.Entries.Select((entry, index) => new EntryRow(block, index, entry)));
        if (!folder.MayWrite(BlocksName) || !folder.MayWrite(EntriesName))
        {
            return [];
        }

        return
        [
            TableDescription.Write(
                folder, BlocksName, "the decided blocks of replication 0", BlockColumns, blocks, "chain", "height"),
            TableDescription.Write(
                folder, EntriesName, "the entries of those blocks", EntryColumns, entries, "chain", "height", "index"),
        ];
    }

    /// <summary>Formats a hashed number exactly. A numeric cell is a double, which would round a late time.</summary>
    private static string? Format(long? number) => number?.ToString(CultureInfo.InvariantCulture);

    private static string Join(int[]? numbers) => string.Join(' ', numbers ?? []);

    private sealed record BlockRow(RecordedChain Chain, RecordedBlock Block);

    private sealed record EntryRow(RecordedBlock Block, int Index, RecordedEntry Entry);
}
