using TwoLayerChainSim.Studies.Storage.Ledger;

namespace TwoLayerChainSim.Answers.Page.Ledger;

/// <summary>The sentences about a recorded ledger, in the short answer and on the page.</summary>
internal static class LedgerText
{
    private const string Files = $"{LedgerFiles.BlocksName} and {LedgerFiles.EntriesName}";

    private static string Limit => FormattableString.Invariant($"the limit of {LedgerRecorder.MaxRows:N0} rows");

    public static string DescribeFiles(RecordedLedger ledger, bool areWritten)
    {
        if (ledger.Episodes == 0)
        {
            return $"No {Files}: the first episode exceeds {Limit}.";
        }

        if (!areWritten)
        {
            return $"{Files} were not written, because you have a file of such a name in the result folder.";
        }

        var extent = ledger.IsCut ? $" It ends after episode {ledger.Episodes}, at {Limit}." : "";
        return $"Ledger: {Phrases.Count([ledger.Blocks.Length], "block")} in {LedgerFiles.BlocksName}.{extent}";
    }

    public static IEnumerable<string> Introduce(LedgerExcerpt excerpt)
    {
        var ledger = excerpt.Ledger;
        var extent = ledger.IsCut ? $"up to episode {ledger.Episodes}" : $"in {Count(ledger.Episodes, "episode")}";
        yield return $"Replication 0 decided {Count(ledger.Blocks.Length, "block")} {extent}.";
        if (excerpt.HasLocalChains)
        {
            yield return "Each site's local chain (LMUC) records the updates of its devices. The global chain (GMUC) "
                + "of its shard anchors those blocks, and records opinions, payments and the model.";
        }

        RecordedBlock[] captured = [.. ledger.Blocks.Where(block => block.IsCaptured)];
        if (captured.Length > 0)
        {
            yield return $"Attackers captured {Count(captured.Length, "block")}, first on {captured[0].Chain} in "
                + $"episode {captured[0].Episode}.";
        }

        if (ledger.Stalls.Length > 0)
        {
            yield return $"{Count(ledger.Stalls.Length, "decision")} stalled, first on {ledger.Stalls[0].Chain} in "
                + $"episode {ledger.Stalls[0].Episode}.";
        }

        if (excerpt.Blocks.Length < ledger.Blocks.Length || excerpt.Stalls.Length < ledger.Stalls.Length)
        {
            var episodes = excerpt.Blocks.Select(block => block.Episode)
                .Concat(excerpt.Stalls.Select(stall => stall.Episode));
            yield return $"The drawing has {Count(excerpt.Blocks.Length, "block")} on {excerpt.Chains.Length} of "
                + $"{Count(ledger.Chains.Length, "chain")}, and ends in episode {episodes.Max()}.";
        }
    }

    private static string Count(int count, string noun) => Phrases.Count([count], noun);
}
