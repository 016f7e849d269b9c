using TwoLayerChainSim.Model.Schemes;

namespace TwoLayerChainSim.Experiments.Measurements;

/// <summary>A row of verdicts.csv: how one ledger of one run ended.</summary>
internal sealed record LedgerRow(RunKey Run, ChainVerdict Verdict);

/// <summary>verdicts.csv: one ledger of one run a row, for all runs that finished.</summary>
internal static class LedgerCsv
{
    /// <returns>Its entry in the data dictionary.</returns>
    public static TableDescription WriteTo(ResultFolder folder, IEnumerable<LedgerRow> ledgers)
    {
        var sweptKeys = folder.Plan.SweptKeys;
        LedgerRow[] rows = [.. ledgers];
        Array.Sort(rows, (a, b) => RowOrder.OfRuns(a.Run, b.Run, sweptKeys) is var order and not 0
            ? order
            : string.CompareOrdinal(a.Verdict.Chain, b.Verdict.Chain));
        return TableDescription.Write(
            folder, "verdicts.csv", "how each ledger of each run ended",
            [
                RunColumns.RunId<LedgerRow>(row => row.Run),
                .. RunColumns.Point<LedgerRow>(sweptKeys, row => row.Run.Scheme, (row, key) => row.Run.ValueOf(key)),
                RunColumns.Replication<LedgerRow>(row => row.Run),
                new("ledger", "string", "name of the ledger", row => row.Verdict.Chain),
                new("verdict", "string", "safe-and-live, no-progress or diverged", row => KeyChoice.Word(row.Verdict.Kind.ToString())),
                new("no_progress_since_s", "number", "instant of the last progress in s; empty unless there was none since",
                    row => row.Verdict.NoProgressSince?.TotalSeconds),
                new("diverged_at", "integer", "height at which safety failed; empty when it did not", row => row.Verdict.DivergedAt),
                new("blocks", "integer", "number of blocks", row => row.Verdict.Blocks),
                new("stalls", "integer", "rows of decisions that were due and not reached", row => row.Verdict.Stalls),
                new("entries_lost", "integer", "entries relayed for decisions that were not reached", row => row.Verdict.EntriesLost),
            ],
            rows, "run_id", "ledger");
    }
}
