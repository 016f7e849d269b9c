using TwoLayerChainSim.Answers;
using TwoLayerChainSim.Answers.Findings.Caveats;
using TwoLayerChainSim.Engine.Settings;
using TwoLayerChainSim.Studies.Tables;

namespace TwoLayerChainSim.Commands.Papers;

/// <summary>Formats the verdicts on the papers' claims, one per reading, as tables and sentences.</summary>
/// <remarks>The record is the list of verdicts in docs/reproduce.md.</remarks>
internal static class VerdictTables
{
    /// <summary>Returns a verdict's display name, e.g. <c>trend only</c>.</summary>
    public static string GetName(ClaimVerdict verdict) => KeyChoice.Word(verdict.ToString()).Replace('-', ' ');

    /// <summary>Creates the machine-readable table with one row per verdict.</summary>
    public static ResultTable CreateFullTable(IEnumerable<ReproductionRun> runs) =>
        ResultTable.Of<(string Id, Claim Claim, Finding Finding)>(
            "verdicts",
            "verdicts about the claims",
            [
                // In "exact play", each player of a game uses its true optimum instead of the paper's formula.
                new("id", "string", "paper and figure", row => row.Id),
                new("source", "string", "where the paper makes the claim, and the erratum that concerns it", row =>
                    row.Claim.Source),
                new("claim", "string", "what the paper says", row => row.Claim.Says),
                new("statistic", "string", "by what it is judged", row => row.Claim.Statistic),
                new("reading", "string", "reading of the paper: its formulas as published, exact play, ...", row =>
                    row.Finding.Reading),
                new("verdict", "string", "what became of the claim, in words", row => GetName(row.Finding.Verdict)),
                new("found", "string", "the value of the statistic; intervals are 95 %", row => row.Finding.Found),
            ],
            from run in runs
            from row in run.Findings
            select (run.Reproduction.Id, row.Claim, row.Finding)) with
        {
            KeyColumns = 5,
        };

    /// <summary>
    /// Returns a headline that counts the reproduced checks and the verdicts that differ from those recorded in
    /// docs/reproduce.md. A check is one claim under one reading.
    /// </summary>
    public static string Headline(IReadOnlyList<ReproductionRun> runs, RecordedVerdicts record)
    {
        var checks = runs.Sum(run => run.Findings.Count());
        if (checks == 0)
        {
            return "No claim was checked.";
        }

        var changed = runs.SelectMany(record.Changes).Count();
        var reproduced = runs.Sum(run => run.Findings.Count(row => row.Finding.Verdict == ClaimVerdict.Reproduced));
        return $"{reproduced} of {checks} checks confirm what was published. " + changed switch
        {
            0 => "Every verdict matches the record.",
            1 => "1 verdict differs from the record.",
            _ => $"{changed} verdicts differ from the record.",
        };
    }

    /// <summary>
    /// Creates the short answer: the headline, the number of checks by verdict, and as caveats the missing figures and
    /// the verdicts that differ from the record.
    /// </summary>
    /// <param name="missing">One sentence for each figure that failed or did not run.</param>
    public static StudyAnswer Conclude(
        IReadOnlyList<ReproductionRun> runs, RecordedVerdicts record, IEnumerable<string> missing)
    {
        // The figures of several papers are counted by paper, so that the table fits a screen.
        static string GetPaper(ReproductionRun run) => run.Reproduction.Id.Split('/')[0];
        var isByPaper = runs.DistinctBy(GetPaper).Count() > 1;
        var checks = runs.SelectMany(run => run.Findings, (run, row) => (Run: run, row.Finding.Verdict)).ToArray();

        // A row holds the verdicts of one paper or figure. Each verdict that occurs gets a column that counts it.
        var rows = checks.GroupBy(
            check => isByPaper ? GetPaper(check.Run) : check.Run.Reproduction.Id, check => check.Verdict);
        static Column<IGrouping<string, ClaimVerdict>> CreateCountColumn(ClaimVerdict counted) =>
            new(GetName(counted), row => row.Count(verdict => verdict == counted));
        var countColumns = checks.Select(check => check.Verdict).Distinct().Order().Select(CreateCountColumn);
        var table = ResultTable.Of(
            "answer", "Checks by verdict", [new(isByPaper ? "paper" : "figure", row => row.Key), .. countColumns],
            rows);
        return new StudyAnswer(Headline(runs, record), table)
        {
            ShowsExplanation = true,
            Findings =
            [
                .. Caveat.From(CaveatKind.LeftOut, missing),
                .. Caveat.From(CaveatKind.ChangedVerdict, runs.SelectMany(record.Changes)),
                .. Caveat.From(CaveatKind.PaperFigure, runs.SelectMany(run => run.Result.Caveats)),
            ],
        };
    }

    /// <summary>Creates the display table of one figure, in which each claim appears only in its first row.</summary>
    public static ResultTable CreateDisplayTable(ReproductionRun run) => new(
        run.Reproduction.Id, $"{run.Reproduction.Id}: {run.Reproduction.Title}",
        ["source", "claim, judged by", "reading", "verdict", "found"],
        [
            .. from claim in run.Result.Claims
               from finding in claim.Findings
               let isFirst = finding == claim.Findings[0]
               select ImmutableArray.Create<ResultCell>(
                   isFirst ? claim.Source : "", isFirst ? $"{claim.Says}; {claim.Statistic}" : "", finding.Reading,
                   GetName(finding.Verdict), finding.Found),
        ]);
}
