using TwoLayerChainSim.Experiments.Measurements;

namespace TwoLayerChainSim.Experiments.Reports;

/// <summary>The answer that fits one screen. The terminal prints it, and report.html begins with it.</summary>
/// <param name="Verdict">The direct answer to the user's question.</param>
/// <param name="Table">One table that supports the verdict; null if there is none.</param>
/// <param name="Caveats">All findings that could make the verdict wrong, the most serious first.</param>
/// <param name="Setup">A description of the simulated system; empty if there is none.</param>
internal sealed record ShortAnswer(
    string Verdict, ResultTable? Table, IReadOnlyList<StudyFinding> Caveats, string Setup)
{
    /// <summary>The maximum number of caveats that are shown. The others are only counted.</summary>
    public const int MaxCaveats = 3;

    /// <summary>The number of characters, about four lines, up to which findings are joined into a verdict.</summary>
    private const int MaxJoinedLength = 300;

    /// <summary>The id of the finding that gives the success of a backdoor.</summary>
    public const string BackdoorId = "backdoor";

    /// <summary>
    /// The ids of the most serious caveats, in order: an interruption, failed runs, overload, divergence, a backdoor.
    /// </summary>
    private static readonly string[] UrgentIds =
        ["interrupted", FailedRuns.FindingId, "overload", "diverged", BackdoorId];

    /// <summary>Sentences that follow the verdict; empty if there are none.</summary>
    public string Explanation { get; init; } = string.Empty;

    /// <summary>Builds the answer of a study from its findings, by their <see cref="Importance"/>.</summary>
    /// <param name="findings">All findings, in reading order.</param>
    /// <param name="tables">The study's rounded tables, the most important first.</param>
    /// <param name="conclusion">The study's own verdict and table; null to take them from the other arguments.</param>
    /// <param name="briefSetup">The sentence that replaces the long <see cref="SetupSentence"/>; may be empty.</param>
    public static ShortAnswer Select(
        IReadOnlyList<StudyFinding> findings,
        IEnumerable<ResultTable> tables,
        Conclusion? conclusion,
        string briefSetup)
    {
        var caveats = RankCaveats([.. conclusion?.Caveats ?? [], .. findings]);
        var verdict = conclusion?.Verdict ?? JoinVerdicts(findings);
        if (verdict.Length == 0 && caveats.Count > 0)
        {
            // A study without a verdict answers with the reason why it has none.
            verdict = caveats[0].Text;
            caveats.RemoveAt(0);
        }

        var otherSetup = findings
            .Where(finding => finding is { Importance: Importance.Setup, Id: not SetupSentence.FindingId })
            .Select(finding => finding.Text);
        var setup = string.Join(' ', otherSetup.Prepend(conclusion?.Setup ?? briefSetup)).Trim();
        var table = conclusion?.Table ?? tables.FirstOrDefault(HasValues);
        return new ShortAnswer(verdict, table, caveats, setup) { Explanation = conclusion?.Explanation ?? "" };
    }

    /// <summary>Returns a copy of a table with only its first rows, and a title that says so.</summary>
    public static ResultTable LimitRows(ResultTable table, int maxRows)
    {
        if (table.Rows.Length <= maxRows)
        {
            return table;
        }

        var note = $"first {maxRows} of {table.Rows.Length} rows";
        return table with
        {
            Title = table.Title.Length > 0 ? $"{table.Title} ({note})" : $"The {note}",
            Rows = table.Rows[..maxRows],
        };
    }

    /// <summary>Returns the first finding that is a verdict, followed by as many further verdicts as fit.</summary>
    private static string JoinVerdicts(IReadOnlyList<StudyFinding> findings)
    {
        var joined = string.Empty;
        foreach (var verdict in findings.Where(finding => finding.Importance == Importance.Verdict))
        {
            if (joined.Length > 0 && joined.Length + verdict.Text.Length > MaxJoinedLength)
            {
                break;
            }

            joined = $"{joined} {verdict.Text}".TrimStart();
        }

        return joined;
    }

    /// <summary>Returns whether a table has any value outside the columns that name its rows.</summary>
    private static bool HasValues(ResultTable table) =>
        table.Rows.Any(row => row.Skip(table.KeyColumns).Any(cell => cell.ToString().Length > 0));

    /// <summary>
    /// Orders the warnings and caveats by seriousness. The first finding of every kind (id) precedes the second finding
    /// of any kind, so that many findings of one kind cannot hide another kind.
    /// </summary>
    private static List<StudyFinding> RankCaveats(IEnumerable<StudyFinding> findings)
    {
        var kinds = findings
            .Where(finding => finding.Importance is Importance.Warning or Importance.Caveat)
            .DistinctBy(finding => finding.Text)
            .GroupBy(finding => finding.Id);
        var numbered = kinds.SelectMany(kind => kind.Select((finding, i) => (Finding: finding, IndexInKind: i)));
        return
        [
            .. numbered
                .OrderBy(entry => entry.IndexInKind)
                .ThenBy(entry => GetUrgencyRank(entry.Finding))
                .ThenBy(entry => entry.Finding.Importance)
                .Select(entry => entry.Finding),
        ];
    }

    /// <summary>Returns a finding's position in <see cref="UrgentIds"/>; findings of other kinds rank last.</summary>
    private static int GetUrgencyRank(StudyFinding finding) =>
        UrgentIds.Contains(finding.Id) ? Array.IndexOf(UrgentIds, finding.Id) : UrgentIds.Length;
}
