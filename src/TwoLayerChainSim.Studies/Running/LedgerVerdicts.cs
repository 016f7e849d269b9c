using TwoLayerChainSim.Model.Schemes.Chains;
using TwoLayerChainSim.Studies.Measurements;
using TwoLayerChainSim.Studies.Storage;
using TwoLayerChainSim.Studies.Tables;

namespace TwoLayerChainSim.Studies.Running;

/// <summary>The summary of the audits of all ledgers in the finished runs of a study.</summary>
/// <remarks>A ledger is safe if its replicas did not diverge, and live if it did not stop making progress.</remarks>
/// <param name="expected">
/// The audit results that the scenario accepts; null if the command reports the results without judging them.
/// </param>
internal sealed class LedgerVerdicts(IReadOnlyList<ReplicationResult> results, ImmutableArray<VerdictKind>? expected)
{
    private const int MaximumListedProblems = 5;

    private readonly int _capturedDecisions = results.Sum(result => result.Captured);

    /// <summary>Returns the name of a scheme or variant, given its id.</summary>
    public Func<string, string> NameDesign { get; init; } = id => id;

    /// <summary>The designs of the ids that stand for a further study of a design.</summary>
    public IReadOnlyDictionary<string, string> DesignsById { get; init; } = ImmutableDictionary<string, string>.Empty;

    /// <summary>
    /// The audit result (<see cref="ChainVerdict"/>) of each ledger, in no particular order. These are the rows of
    /// verdicts.csv.
    /// </summary>
    public LedgerRow[] Rows { get; } =
        [.. results.SelectMany(result => result.Ledgers, (result, verdict) => new LedgerRow(result.Run, verdict))];

    /// <summary>
    /// The report's one conclusion on the claim that every ledger is safe and live; empty if there are no ledgers.
    /// </summary>
    public IReadOnlyList<Verdict> Verdicts
    {
        get
        {
            if (Rows.Length == 0)
            {
                return [];
            }

            var problems = Rows.Where(row => row.Verdict.Problem is not null).ToArray();
            bool? isAsExpected = expected is null ? null : AreAllExpected;
            var failureText = isAsExpected == true ? "does not hold, as the scenario expects" : "does not hold";
            var outcome = problems.Length == 0 ? "holds" : failureText;
            return [new Verdict("Every ledger is safe and live", outcome, isAsExpected, DescribeEvidence(problems))];
        }
    }

    /// <summary>Says which chains had the worst problem, and in how many runs; null if none had any.</summary>
    public string? DescribeWorst()
    {
        var worst = Rows.Where(row => row.Verdict.Problem is not null)
            .GroupBy(row => (row.Verdict.Kind, IsGlobal: !IsLocal(row.Verdict)))
            .MaxBy(problem => problem.Key);
        if (worst is null)
        {
            return null;
        }

        string[] ids = [.. worst.Select(row => row.Run.Scheme).Distinct()];
        string[] designs = [.. ids.Select(id => DesignsById.GetValueOrDefault(id, id)).Distinct()];
        var names = designs.Length > 2 ? $"{designs.Length} designs" : string.Join(" and ", designs.Select(NameDesign));
        var failure = worst.Key.Kind == VerdictKind.Diverged ? "diverged" : "stopped making progress";
        var all = results.Count(result => ids.Contains(result.Run.Scheme));
        var runs = all == 1 ? "" : $" in {worst.DistinctBy(row => row.Run).Count():N0} of {all:N0} runs";
        var reason = worst.First().Verdict.Reason;
        return $"A {(worst.Key.IsGlobal ? "global chain" : "local chain")} of {names} {failure}{runs}"
            + $"{(reason.Length == 0 ? "" : $": {reason}")} (see verdicts.csv)";
    }

    public static bool IsLocal(ChainVerdict ledger) => ledger.Chain.StartsWith("lmuc-", StringComparison.Ordinal);

    /// <summary>The table of all ledgers with their verdicts, for JSON and CSV output.</summary>
    public ResultTable Table => CreateTable(Rows.Select(row => row.Verdict));

    /// <summary>
    /// The table for text output. It lists each ledger that failed. It also lists each ledger that passed, but lost
    /// submitted entries or had a stall.
    /// </summary>
    public ResultTable Failed => CreateTable(Rows.Select(row => row.Verdict).Where(
        verdict => verdict.Problem is not null || verdict.Stalls > 0 || verdict.EntriesLost > 0));

    private bool AreAllExpected => expected is { } kinds && Rows.All(row => kinds.Contains(row.Verdict.Kind));

    private static ResultTable CreateTable(IEnumerable<ChainVerdict> verdicts) => ResultTable.Of(
        "ledgers", // The table's id, followed by its title.
        "Ledgers",
        [
            new("ledger", verdict => verdict.Chain),
            new("verdict", verdict => verdict.Words), // The audit result as text.
            new("blocks", verdict => verdict.Blocks),
            new("stalls", verdict => verdict.Stalls),
            new("entries_lost", verdict => verdict.EntriesLost),
        ],
        verdicts.OrderBy(verdict => verdict.Chain, StringComparer.Ordinal));

    private string DescribeEvidence(LedgerRow[] problems)
    {
        var remarks = DescribeStallsAndCaptures();
        if (problems.Length == 0)
        {
            var subject = Rows.Length == 1 ? "The ledger is" : $"All {Rows.Length:N0} ledgers are";
            var blocks = Rows.Sum(row => row.Verdict.Blocks);
            return $"{subject} safe and live ({blocks:N0} blocks verify){remarks}";
        }

        var expectation = AreAllExpected ? ", as the scenario expects" : string.Empty;
        var details = AreAllExpected && problems.All(IsOutvoted) ? DescribeOutvoted(problems) : ListProblems(problems);

        return $"{CountProblems(problems)}{expectation}: {details}{remarks}";
    }

    private string CountProblems(LedgerRow[] problems)
    {
        var diverged = problems.Count(problem => problem.Verdict.Kind == VerdictKind.Diverged);
        var failure = diverged switch
        {
            0 => "stopped making progress",
            _ when diverged == problems.Length => "diverged",
            _ => $"failed ({diverged} diverged, the others stopped making progress)",
        };
        return $"{problems.Length:N0} of {Rows.Length:N0} ledgers {failure}";
    }

    /// <summary>Returns clauses, each starting with "; ", to append to the supporting sentence; may be empty.</summary>
    private string DescribeStallsAndCaptures()
    {
        // A ledger that stopped, or whose last decision malicious devices blocked, did not recover from its last stall.
        var unrecovered = Rows.Count(row => row.Verdict.Kind is VerdictKind.NoProgress or VerdictKind.Outvoted);
        var recovered = Rows.Sum(row => row.Verdict.Stalls) - unrecovered;
        var stalls = recovered switch
        {
            0 => string.Empty,
            1 => "; progress resumed after 1 stall",
            _ => $"; progress resumed after {recovered} stalls",
        };
        return _capturedDecisions == 0
            ? stalls
            : $"{stalls}; captured by a coalition: {_capturedDecisions} of the decisions";
    }

    private static bool IsOutvoted(LedgerRow problem) => problem.Verdict.Kind == VerdictKind.Outvoted;

    /// <summary>
    /// Describes outvoted ledgers. Such ledgers are common under attack, so the text names only their schemes.
    /// </summary>
    private string DescribeOutvoted(LedgerRow[] problems)
    {
        var schemes = problems.Select(one => NameDesign(one.Run.Scheme)).Distinct().Order(StringComparer.Ordinal);
        return $"malicious devices blocked the last decision in {string.Join(", ", schemes)} (see verdicts.csv)";
    }

    private string ListProblems(LedgerRow[] problems)
    {
        // In a study that varies keys, each run is named with its values of those keys (Swept). Such names are long, so
        // only one run is listed.
        var limit = problems.Any(problem => problem.Run.Swept.Count > 0) ? 1 : MaximumListedProblems;
        var listed = problems
            .OrderByDescending(problem => problem.Verdict.Kind)
            .ThenBy(problem => problem.Run.Scheme, StringComparer.Ordinal)
            .ThenBy(problem => problem.Run.Replication)
            .ThenBy(problem => problem.Run.RunId, StringComparer.Ordinal)
            .ThenBy(problem => problem.Verdict.Chain, StringComparer.Ordinal)
            .Take(limit)
            .Select(DescribeProblem);
        var rest = problems.Length > limit ? "; the rest are in verdicts.csv" : string.Empty;
        return string.Join("; ", listed) + rest;
    }

    private string DescribeProblem(LedgerRow problem)
    {
        var run = problem.Run;
        var sweptValues = string.Concat(run.Swept.Select(swept => $"{swept}, "));
        return $"{problem.Verdict.Chain} of {NameDesign(run.Scheme)}, {sweptValues}replication {run.Replication}: "
            + problem.Verdict.Problem;
    }
}
