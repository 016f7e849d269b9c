namespace TwoLayerChainSim.Papers;

/// <summary>
/// The verdicts that are on record: those of docs/reproduce.md, which is built into the program, so that there is one
/// record.
/// </summary>
public sealed class RecordedVerdicts(string page)
{
    private readonly string[] _lines = page.ReplaceLineEndings("\n").Split('\n');

    /// <summary>The record of this version of the program.</summary>
    public static RecordedVerdicts OfThisVersion { get; } = new(BuiltInFile.Read(ReproductionPage.FileName));

    /// <summary>Each verdict of a figure that is not the recorded one, in a sentence.</summary>
    public IEnumerable<string> Changes(ReproductionRun run) =>
        from row in run.Findings
        let recorded = Find(run, row.Claim, row.Finding)
        where recorded?.Verdict != row.Finding.Verdict
        select $"{run.Reproduction.Id}, {row.Claim.Source}, {row.Finding.Reading}: {VerdictTables.Word(row.Finding.Verdict)} "
            + $"is not the verdict on record ({row.Claim.Says}).";

    /// <summary>What the record has for the same claim and reading; null for nothing.</summary>
    internal Finding? Find(ReproductionRun run, Claim claim, Finding finding)
    {
        var (heading, start) = (ReproductionPage.Heading(run), ReproductionPage.StartOfRow(claim));
        var row = _lines.SkipWhile(line => line != heading).Skip(1).TakeWhile(line => !line.StartsWith('#'))
            .FirstOrDefault(line => line.StartsWith(start, StringComparison.Ordinal));
        var cell = row?[start.Length..].Trim(' ', '|').Replace("\\|", "|", StringComparison.Ordinal);
        return (
            from entry in cell?.Split(ReproductionPage.LineBreak) ?? []
            from verdict in Enum.GetValues<ClaimVerdict>()
            let words = ReproductionPage.Verdict(finding with { Verdict = verdict })
            where entry.StartsWith(words, StringComparison.Ordinal)
            select new Finding(finding.Reading, verdict, entry[words.Length..] is [' ', '(', .. var found, ')'] ? found : ""))
            .FirstOrDefault();
    }
}
