using TwoLayerChainSim.Model.Incentives.Payments;
using TwoLayerChainSim.Model.Ledger;
using TwoLayerChainSim.Model.Schemes.Episodes;
using TwoLayerChainSim.Model.Schemes.TwoLayer;
using TwoLayerChainSim.Studies.Tables;

namespace TwoLayerChainSim.Studies.Storage.Ledger;

/// <param name="Problem">The first altered block, or the reason why none can be checked; null if all match.</param>
internal sealed record LedgerCheckResult(int Blocks, string? Problem);

/// <summary>The check of digests, Merkle roots, links and anchors from blocks.csv and entries.csv alone.</summary>
internal sealed class LedgerCheck(List<LedgerLine> blocks, List<LedgerLine> entries)
{
    private const string GlobalChainPrefix = "gmuc-shard-";

    /// <summary>The built-in chains with payments. A user's design may record some that have only a digest.</summary>
    private static readonly string[] PayingChainPrefixes =
        [GlobalChainPrefix, "flchain-channel-", "blade-", "crowdsensing-task-"];

    private readonly ILookup<string, LedgerLine> _blocksByName = blocks.ToLookup(line => line.BlockName);
    private readonly ILookup<string, LedgerLine> _entriesByBlock = entries.ToLookup(line => line.BlockName);
    private readonly HashSet<string> _digests = [.. blocks.Select(line => line["digest"])];

    private IEnumerable<IGrouping<string, LedgerLine>> EntriesWithoutBlock =>
        _entriesByBlock.Where(group => !_blocksByName.Contains(group.Key));

    public static LedgerCheckResult Run(string folder)
    {
        try
        {
            var blocks = LedgerFiles.Read(folder, LedgerFiles.BlocksName);
            var entries = LedgerFiles.Read(folder, LedgerFiles.EntriesName);
            return new LedgerCheckResult(blocks.Count, new LedgerCheck(blocks, entries).FindProblem());
        }
        catch (FormatException error)
        {
            return new(Blocks: 0, $"the ledger cannot be checked: {error.Message}; run config.yaml to write it again");
        }
    }

    /// <summary>Describes the first altered block in the order of blocks.csv; null if there is none.</summary>
    public string? FindProblem()
    {
        foreach (var block in blocks)
        {
            if (FindAlteration(block) is { } alteration)
            {
                return $"{FindOriginalName(block)} was altered: {alteration}{DescribeRounding(block)}";
            }

            if ((CheckLink(block) ?? CheckAnchors(block)) is { } problem)
            {
                return problem;
            }
        }

        return EntriesWithoutBlock.Select(group => $"{group.Key} is missing: {group.First().Place} belongs to it")
            .FirstOrDefault();
    }

    private static Digest ComputeRoot(IEnumerable<LedgerLine> lines)
    {
        var transactions = ImmutableArray.CreateBuilder<Transaction>();
        foreach (var line in lines.OrderBy(line => line.ReadInt("index")))
        {
            if (line.ReadInt("index") != transactions.Count)
            {
                throw new FormatException($"entry {transactions.Count} is due, but {line.Place} has another index");
            }

            transactions.Add(line.ReadTransaction());
        }

        return MerkleTree.Summarise(transactions.ToImmutable(), index: 0).Root;
    }

    /// <remarks>Only hashed fields decide which content is due, so that no further edit can hide an erasure.</remarks>
    private static string? FindErasure(LedgerLine entry, BlockHeader header)
    {
        bool IsOnChain(string prefix) => header.Chain.StartsWith(prefix, StringComparison.Ordinal);
        var kind = entry.ReadTransaction().Kind;
        if (kind == TransactionKind.Payment && PayingChainPrefixes.Any(IsOnChain) && entry.ReadPayment() is null)
        {
            return $"the payment in {entry.Place} was erased";
        }

        // On other chains, this kind stands for an update or for scores, which the files do not store.
        if (kind == TransactionKind.Reputation && IsOnChain(GlobalChainPrefix) && entry.ReadOpinions() is null)
        {
            return $"the opinions in {entry.Place} were erased";
        }

        return null;
    }

    private static string? CheckContent(LedgerLine entry)
    {
        var digest = entry.ReadDigest("payload_digest");
        var payment = entry.ReadPayment();
        if (payment is not null && PaymentEntry.Hash(payment) != digest)
        {
            return $"the payment in {entry.Place} does not match its digest";
        }

        if (payment?.Payee.Owner == AccountOwner.Device && entry.ReadInt("device") != payment.Payee.Number)
        {
            return $"the device in {entry.Place} is not the payee";
        }

        if (entry.ReadOpinions() is { } opinions
            && (LocalRecord.Hash(opinions) != digest || opinions.Length != entry.ReadInt("opinions")))
        {
            return $"the opinions in {entry.Place} do not match their digest";
        }

        return null;
    }

    /// <summary>Checks a block and its entries without regard to other blocks.</summary>
    private string? FindAlteration(LedgerLine block)
    {
        try
        {
            var header = block.ReadHeader();
            var isOnItsChain = block["chain"] == header.Chain
                || block["chain"].StartsWith($"{header.Chain}-task-", StringComparison.Ordinal);
            if (!isOnItsChain || header.ComputeDigest() != block.ReadDigest("digest"))
            {
                return $"its header in {block.Place} does not match its digest";
            }

            var first = _blocksByName[block.BlockName].First();
            if (first != block)
            {
                return $"it is both in {first.Place} and in {block.Place}";
            }

            var own = _entriesByBlock[block.BlockName];
            if (own.Count() != block.ReadInt("entries"))
            {
                return $"{block.Place} counts {block["entries"]} entries, {LedgerFiles.EntriesName} has {own.Count()}";
            }

            if (ComputeRoot(own) != header.MerkleRoot)
            {
                return $"its rows in {LedgerFiles.EntriesName} do not match its Merkle root";
            }

            return own.Select(entry => FindErasure(entry, header) ?? CheckContent(entry))
                .FirstOrDefault(problem => problem is not null);
        }
        catch (FormatException error)
        {
            return error.Message;
        }
    }

    private string DescribeRounding(LedgerLine block)
    {
        var rounded = _entriesByBlock[block.BlockName].Prepend(block).FirstOrDefault(line => line.HasRoundedNumber);
        return rounded is null
            ? ""
            : $"; a spreadsheet probably rounded a number in {rounded.Place}, so run config.yaml to write it again";
    }

    /// <summary>Names a block as its entries do, in case its own chain or height was changed.</summary>
    private string FindOriginalName(LedgerLine block)
    {
        try
        {
            var root = block.ReadDigest("merkle_root");
            return EntriesWithoutBlock.FirstOrDefault(group => ComputeRoot(group) == root)?.Key ?? block.BlockName;
        }
        catch (FormatException)
        {
            return block.BlockName;
        }
    }

    private string? CheckLink(LedgerLine block)
    {
        var header = block.ReadHeader();
        if (header.Height == 0)
        {
            return header.Previous == default ? null : $"{block.BlockName} was altered: it links to an earlier block";
        }

        var name = $"block {header.Height - 1} of {block["chain"]}";
        if (_blocksByName[name].FirstOrDefault() is not { } previous)
        {
            return $"{name} is missing: {block.Place} links to it";
        }

        return previous["digest"] == block["previous"]
            ? null
            : $"{name} or its successor was replaced: {block.Place} links to another digest";
    }

    private string? CheckAnchors(LedgerLine block)
    {
        var anchor = _entriesByBlock[block.BlockName].FirstOrDefault(entry =>
            entry.ReadTransaction().Kind == TransactionKind.RelayedBlock
            && !_digests.Contains(entry["payload_digest"]));
        if (anchor is null)
        {
            return null;
        }

        var anchored = entries.Select(entry => entry["payload_digest"]).ToHashSet();
        var replacement = blocks.Find(local => !anchored.Contains(local["digest"])
            && local["episode"] == anchor["episode"]
            && CsvNumbers.TryParse(local["site"]) == anchor.ReadInt("sender"));
        return replacement is null
            ? $"a local block of site {anchor["sender"]} is missing: {block.BlockName} anchors it in {anchor.Place}"
            : $"{replacement.BlockName} was replaced: {block.BlockName} anchors another digest in {anchor.Place}";
    }
}
