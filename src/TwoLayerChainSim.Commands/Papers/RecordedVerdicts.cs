namespace TwoLayerChainSim.Commands.Papers;

/// <summary>
/// The expected verdicts on the papers' claims, parsed from docs/reproduce.md. The page is embedded in the program, so
/// the manual and the program share one record.
/// </summary>
/// <remarks>
/// The page has a heading per figure and a table row per claim. The row's last column has one entry per reading, of the
/// form <c>reading: **verdict** (numbers)</c>.
/// </remarks>
internal sealed class RecordedVerdicts(string page)
{
    private readonly string[] _lines = page.ReplaceLineEndings("\n").Split('\n');

    /// <summary>The verdicts in the page that was built into this program.</summary>
    public static RecordedVerdicts OfThisVersion { get; } = new(BuiltInFile.Read(ReproductionPage.FileName));

    /// <summary>Returns one sentence for each verdict of a run that differs from the record.</summary>
    /// <remarks>A verdict that is missing from the record also counts as a difference.</remarks>
    public IEnumerable<string> Changes(ReproductionRun run) =>
        from row in run.Findings
        let recorded = Find(run, row.Claim, row.Finding)
        where recorded?.Verdict != row.Finding.Verdict
        select $"{run.Reproduction.Id}, {row.Claim.Source}, {row.Finding.Reading}: "
            + $"{VerdictTables.GetName(row.Finding.Verdict)} "
            + $"is not the verdict on record ({row.Claim.Says}).";

    /// <summary>Returns the recorded finding for the same claim and reading, or null if there is none.</summary>
    internal Finding? Find(ReproductionRun run, Claim claim, Finding finding)
    {
        var heading = ReproductionPage.Heading(run);
        var start = ReproductionPage.StartOfRow(claim);
        // Find the claim's row under the figure's heading. The verdicts follow the row's known start.
        var section = _lines.SkipWhile(line => line != heading).Skip(1).TakeWhile(line => !line.StartsWith('#'));
        var row = section.FirstOrDefault(line => line.StartsWith(start, StringComparison.Ordinal));
        var verdictsText = row?[start.Length..].Trim(' ', '|').Replace("\\|", "|", StringComparison.Ordinal);
        // Format this reading with each possible verdict, and take the verdict whose text begins one of the entries.
        return (
            from entry in verdictsText?.Split(ReproductionPage.LineBreak) ?? []
            from verdict in Enum.GetValues<ClaimVerdict>()
            let prefix = ReproductionPage.Verdict(finding with { Verdict = verdict })
            where entry.StartsWith(prefix, StringComparison.Ordinal)
            select new Finding(finding.Reading, verdict, ParseNumbers(entry[prefix.Length..])))
            .FirstOrDefault();
    }

    /// <summary>Returns the text inside " (...)", or an empty string.</summary>
    private static string ParseNumbers(string suffix) =>
        suffix.StartsWith(" (", StringComparison.Ordinal) && suffix.EndsWith(')') ? suffix[2..^1] : "";
}
