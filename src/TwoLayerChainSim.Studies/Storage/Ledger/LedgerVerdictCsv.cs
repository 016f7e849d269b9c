using TwoLayerChainSim.Engine.Settings;
using TwoLayerChainSim.Studies.Measurements;
using TwoLayerChainSim.Studies.Tables;

namespace TwoLayerChainSim.Studies.Storage.Ledger;

/// <summary>The file verdicts.csv, with one row for each ledger of each finished run.</summary>
internal static class LedgerVerdictCsv
{
    /// <summary>Writes the file and returns its description for the data dictionary, datapackage.json.</summary>
    public static TableDescription WriteTo(ResultFolder folder, IEnumerable<LedgerRow> ledgers)
    {
        var sweptKeys = folder.Plan.SweptKeys;
        var runOrder = Comparer<RunKey>.Create((a, b) => RowOrder.CompareRuns(a, b, sweptKeys));
        var rows = ledgers.OrderBy(row => row.Run, runOrder).ThenBy(row => row.Verdict.Chain, StringComparer.Ordinal);
        return TableDescription.Write(
            folder, path: "verdicts.csv", title: "how each ledger of each run ended",
            ListColumns(sweptKeys), rows, primaryKey: ["run_id", "ledger"]);
    }

    /// <summary>Returns the columns.</summary>
    private static Column<LedgerRow>[] ListColumns(IReadOnlyList<string> sweptKeys) =>
    [
        RunColumns.RunId<LedgerRow>(row => row.Run),
        .. RunColumns.Point<LedgerRow>(sweptKeys, row => row.Run.Scheme, (row, key) => row.Run.GetSweptValue(key)),
        RunColumns.Replication<LedgerRow>(row => row.Run),
        new("ledger", "string", "name of the ledger", row => row.Verdict.Chain),

        // With no-progress, the last block was not decided. With outvoted, it was not decided and malicious devices had
        // a vote on it. With diverged, a safety check failed.
        new("verdict", "string", "safe-and-live, outvoted, no-progress or diverged",
            row => KeyChoice.Word(row.Verdict.Kind.ToString())),

        new("no_progress_since_s", "number", "instant of the last progress in s; empty unless there was none since",
            row => row.Verdict.NoProgressSince?.TotalSeconds),
        new("diverged_at", "integer", "height at which safety failed; empty when it did not",
            row => row.Verdict.DivergedAt),
        new("blocks", "integer", "number of blocks", row => row.Verdict.Blocks),

        // A stall is a series of consecutive blocks that were due but not decided. Lost entries were submitted for
        // such blocks.
        new("stalls", "integer", "rows of decisions that were due and not reached", row => row.Verdict.Stalls),
        new("entries_lost", "integer", "entries relayed for decisions that were not reached",
            row => row.Verdict.EntriesLost),
    ];
}
