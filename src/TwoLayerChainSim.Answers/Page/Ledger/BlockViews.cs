using TwoLayerChainSim.Answers.Explaining;
using TwoLayerChainSim.Studies.Storage.Ledger;

namespace TwoLayerChainSim.Answers.Page.Ledger;

/// <summary>The description of each drawn block with its entries, and of each stall.</summary>
internal sealed class BlockViews(LedgerExcerpt excerpt)
{
    /// <summary>The most entries of all blocks together, which bounds the size of the page.</summary>
    private const int MaxEntries = 4000;

    private const int DigestDigits = 8;

    private readonly HashSet<int> _followed = [.. excerpt.Ledger.Devices.Select(device => device.Device)];

    public static string GetTitle(RecordedBlock block) =>
        Phrases.Capitalise(Name(block)) + (block.IsCaptured ? " (captured)" : "");

    public static string GetTitle(RecordedStall stall) => $"Stall of {stall.Chain} in episode {stall.Episode}";

    public static string Name(RecordedBlock block) => $"block {block.Height} of {block.Chain}";

    public IEnumerable<LedgerView> List()
    {
        var limit = MaxEntries;
        while (excerpt.Blocks.Sum(block => Math.Min(limit, block.Entries.Length)) > MaxEntries)
        {
            limit /= 2;
        }

        return excerpt.Blocks.Select(block => Describe(block, limit)).Concat(excerpt.Stalls.Select(Describe));
    }

    private static string FormatTime(long nanoseconds) => EstimateText.Seconds(new SimTime(nanoseconds).TotalSeconds);

    private static string DescribeOpinions(int[] passed, int[] failed)
    {
        string[] good = passed.Length > 0 ? [$"good opinion of {NodeWords.List("device", passed)}"] : [];
        string[] bad = failed.Length > 0 ? [$"bad opinion of {NodeWords.List("device", failed)}"] : [];
        return string.Join("; ", [.. good, .. bad]);
    }

    private LedgerView Describe(RecordedStall stall) => new(
        excerpt.GetId(stall),
        GetTitle(stall),
        $"A decision was due, but none was reached. The attempt ended at {FormatTime(stall.EndedNs)}.");

    private LedgerView Describe(RecordedBlock block, int limit) =>
        new(excerpt.FindId(block)!, GetTitle(block), string.Join(' ', ListFacts(block, limit)))
        {
            Columns = ["Entry", "Sender", "Content", "Digest"],
            Rows = [.. block.Entries.Take(limit).Select(CreateRow)],
        };

    private IEnumerable<string> ListFacts(RecordedBlock block, int limit)
    {
        var duration = block.DecidedNs - block.TimeNs;
        yield return $"Episode {block.Episode}. Proposed by {NameNode(block.Proposer)} at {FormatTime(block.TimeNs)}"
            + (duration > 0 ? $", and appended {FormatTime(duration)} later." : ".");
        if (block.Signers is { } signers)
        {
            yield return $"Signed by {Phrases.JoinFirst(signers.Select(NameNode), 6)}; the quorum is {block.Quorum}.";
        }

        if (block.IsCaptured)
        {
            yield return "Attackers chose its content.";
        }

        if (excerpt.AnchoringBlocks.TryGetValue(block.Digest, out var global))
        {
            yield return $"Anchored in {Name(global)}.";
        }
        else if (excerpt.Chains.Any(chain => chain.Name == block.Chain && chain.Site is not null))
        {
            yield return "No global block anchors it, so its updates were lost.";
        }

        var entries = block.Entries.Length == 1 ? "1 entry" : $"{block.Entries.Length} entries";
        yield return $"It has {entries}, and its digest begins with {block.Digest[..DigestDigits]}.";
        if (block.Entries.Length > limit)
        {
            yield return $"These are the first {limit}; {LedgerFiles.EntriesName} has all.";
        }
    }

    private ViewCell[] CreateRow(RecordedEntry entry, int index)
    {
        // The senders of other users' transactions are not simulated.
        var sender = entry.Episode is null ? "another user" : entry.Payment?.Payer ?? NameNode(entry.Sender);
        return
        [
            new($"{index}: {entry.Kind}"), new(sender, FindDeviceId(entry.Sender - excerpt.Ledger.Sites)),
            DescribeContent(entry), new(entry.PayloadDigest[..DigestDigits]),
        ];
    }

    private ViewCell DescribeContent(RecordedEntry entry)
    {
        if (entry.Payment is { } payment)
        {
            var unit = payment.Amount == "1" ? "token" : "tokens";
            return new($"{payment.Amount} {unit} to {payment.Payee}", FindDeviceId(entry.Device));
        }

        if (excerpt.BlocksByDigest.TryGetValue(entry.PayloadDigest, out var anchored))
        {
            return new(Name(anchored), excerpt.FindId(anchored));
        }

        return new(entry switch
        {
            { Passed: { } passed, Failed: { } failed } => DescribeOpinions(passed, failed),
            { Verdict: LedgerWords.Probation } => "update passed, but is not used during probation",
            { Verdict: { } verdict } => $"update {verdict}",
            { Kind: LedgerWords.Update, Device: null } => "update of the whole site",
            { Kind: LedgerWords.Aggregate } => "result of the aggregation",
            { Kind: LedgerWords.Reputation } => "scores of the updates",
            _ => "",
        });
    }

    private string? FindDeviceId(int? device) =>
        device is { } number && _followed.Contains(number) ? LedgerExcerpt.GetDeviceId(number) : null;

    private string NameNode(int node) =>
        node < excerpt.Ledger.Sites ? $"site {node}" : $"device {node - excerpt.Ledger.Sites}";
}
