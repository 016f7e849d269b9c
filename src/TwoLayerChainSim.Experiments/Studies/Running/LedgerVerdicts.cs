using TwoLayerChainSim.Experiments.Measurements;
using TwoLayerChainSim.Model.Schemes;

namespace TwoLayerChainSim.Experiments.Studies;

/// <summary>The verdicts on the ledgers of all finished runs.</summary>
/// <param name="expected">Verdicts that a ledger may have; null when the verb takes them as data.</param>
internal sealed class LedgerVerdicts(IReadOnlyList<ReplicationResult> results, ImmutableArray<VerdictKind>? expected)
{
    private readonly int _captured = results.Sum(result => result.Captured);

    /// <summary>The rows of verdicts.csv, in no order.</summary>
    public LedgerRow[] Rows { get; } =
        [.. results.SelectMany(result => result.Ledgers, (result, verdict) => new LedgerRow(result.Run, verdict))];

    /// <summary>The claim that all is well, judged; none without ledgers.</summary>
    public IReadOnlyList<Verdict> Verdicts
    {
        get
        {
            if (Rows.Length == 0)
            {
                return [];
            }

            var problems = Rows.Where(entry => entry.Verdict.Problem is not null).ToArray();
            bool? isAsExpected = expected is { } kinds ? Rows.All(entry => kinds.Contains(entry.Verdict.Kind)) : null;
            var outcome = problems.Length == 0 ? "holds"
                : isAsExpected == true ? "does not hold, as the scenario expects"
                : "does not hold";
            return [new("Every ledger is safe and live", outcome, isAsExpected, Evidence(problems))];
        }
    }

    /// <summary>All ledgers with their verdicts, for programs.</summary>
    public ResultTable Table => TableOf(Rows.Select(entry => entry.Verdict));

    /// <summary>The ledgers that failed, stood still or lost entries, for people; <see cref="Verdicts"/> count all.</summary>
    public ResultTable Failed => TableOf(Rows.Select(entry => entry.Verdict).Where(
        verdict => verdict.Problem is not null || verdict.Stalls > 0 || verdict.EntriesLost > 0));

    private static ResultTable TableOf(IEnumerable<ChainVerdict> verdicts) => ResultTable.Of(
        "ledgers",
        "Ledgers",
        [
            new("ledger", verdict => verdict.Chain),
            new("verdict", verdict => verdict.Words),
            new("blocks", verdict => verdict.Blocks),
            new("stalls", verdict => verdict.Stalls),
            new("entries_lost", verdict => verdict.EntriesLost),
        ],
        verdicts.OrderBy(verdict => verdict.Chain, StringComparer.Ordinal));

    private string Evidence(LedgerRow[] problems)
    {
        var recovered = Rows.Sum(entry => entry.Verdict.Stalls)
            - Rows.Count(entry => entry.Verdict.Kind is VerdictKind.NoProgress or VerdictKind.Outvoted);
        var remarks = (recovered == 0 ? string.Empty
            : recovered == 1 ? "; progress resumed after 1 stall"
            : $"; progress resumed after {recovered} stalls")
            + (_captured == 0 ? string.Empty : $"; captured by a coalition: {_captured} of the decisions");
        if (problems.Length == 0)
        {
            return (Rows.Length == 1 ? "The ledger is" : $"All {Rows.Length:N0} ledgers are")
                + $" safe and live ({Rows.Sum(entry => entry.Verdict.Blocks):N0} blocks verify){remarks}";
        }

        var diverged = problems.Count(problem => problem.Verdict.Kind == VerdictKind.Diverged);
        var fate = diverged == 0 ? "stopped making progress"
            : diverged == problems.Length ? "diverged" : $"failed ({diverged} diverged, the others stopped making progress)";
        var isForeseen = expected is { } kinds && Rows.All(entry => kinds.Contains(entry.Verdict.Kind));
        var details = !isForeseen ? $": {First(problems)}"
            : $", as the scenario expects: {(problems.All(IsOutvoted) ? Outvoted(problems) : First(problems))}";
        return $"{problems.Length:N0} of {Rows.Length:N0} ledgers {fate}{details}{remarks}";
    }

    private static bool IsOutvoted(LedgerRow problem) => problem.Verdict.Kind == VerdictKind.Outvoted;

    /// <summary>The usual fate of some ledgers under attack; nobody needs to look up a single run for it.</summary>
    private static string Outvoted(LedgerRow[] problems) => "malicious devices blocked the last decision in "
        + string.Join(", ", problems.Select(problem => problem.Run.Scheme).Distinct().Order(StringComparer.Ordinal))
        + " (see verdicts.csv)";

    private static string Swept(RunKey run) => string.Concat(run.Swept.Select(swept => $"{swept}, "));

    private static string First(LedgerRow[] problems)
    {
        var most = problems.Any(problem => problem.Run.Swept.Count > 0) ? 1 : 5; // Points of a study have long names.
        var sentences = problems
            .OrderByDescending(problem => problem.Verdict.Kind)
            .ThenBy(problem => problem.Run.Scheme, StringComparer.Ordinal)
            .ThenBy(problem => problem.Run.Replication)
            .ThenBy(problem => problem.Run.RunId, StringComparer.Ordinal)
            .ThenBy(problem => problem.Verdict.Chain, StringComparer.Ordinal)
            .Select(problem => $"{problem.Verdict.Chain} of {problem.Run.Scheme}, {Swept(problem.Run)}replication "
                + $"{problem.Run.Replication}: {problem.Verdict.Problem}");
        return string.Join("; ", sentences.Take(most)) + (problems.Length > most ? "; the rest are in verdicts.csv" : string.Empty);
    }
}
