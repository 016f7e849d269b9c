using System.Text;
using TwoLayerChainSim.Experiments.Reports;
using static TwoLayerChainSim.Experiments.Reports.MarkdownTable;

namespace TwoLayerChainSim.Papers;

/// <summary>
/// Formats the verdicts on the papers' claims as Markdown, for the generated section of docs/reproduce.md.
/// <see cref="RecordedVerdicts"/> parses this format.
/// </summary>
public static class ReproductionPage
{
    /// <summary>The page's path in the repository.</summary>
    public const string FileName = "docs/reproduce.md";

    /// <summary>The separator between the verdicts in a table cell.</summary>
    internal const string LineBreak = "<br>";

    private static readonly ClaimColumn[] Columns =
    [
        new("where", "Source of all claims", claim => claim.Source),
        new("claim", SharedLabel: null, claim => claim.Says),
        new("judged by", "All are judged by", claim => claim.Statistic),
    ];

    /// <summary>
    /// Returns the Markdown for some figures: for each a heading, the modelling choices and a table of claims.
    /// </summary>
    /// <param name="runs">The reproduced figures, each with its result.</param>
    public static string Section(IEnumerable<ReproductionRun> runs, ReproductionSettings settings)
    {
        var text = new StringBuilder();
        text.Append($"Seed {settings.Seed}, {settings.Replications} replications unless stated below.\n\n");
        foreach (var run in runs)
        {
            var columns = SelectColumns(run);
            string[] notes =
            [
                .. run.Result.Choices,
                .. Columns.Except(columns)
                    .Select(column => $"{column.SharedLabel}: {column.GetText(run.Result.Claims[0])}."),
            ];
            text.Append($"{Heading(run)}\n\n{run.Reproduction.Title}: {run.Reproduction.Source}.\n\n")
                .AppendJoin("", notes.Select(note => $"* {note}\n"))
                .Append(notes.Length > 0 ? "\n" : "")
                .AppendJoin("", columns.Select(column => $"| {column.Heading} ")).Append("| verdict |\n")
                .AppendJoin("", columns.Select(_ => "|---")).Append("|---|\n");
            foreach (var claim in run.Result.Claims)
            {
                var findings = claim.Findings.Select(finding => Verdict(finding) + FormatNumbers(finding));
                text.Append(FormatStartOfRow(columns, claim))
                    .Append(FormatCells(string.Join(LineBreak, findings))).Append('\n');
            }

            text.Append('\n');
        }

        return text.ToString();
    }

    /// <summary>
    /// Returns the page with the text between its markers for generated content replaced by a new section; null if it
    /// has no such markers.
    /// </summary>
    public static string? Replace(string page, string section) => GeneratedSection.Replace(page, section);

    /// <summary>Returns the heading of a figure.</summary>
    internal static string Heading(ReproductionRun run) => $"### {run.Reproduction.Id}";

    /// <summary>
    /// Returns the table cells that can precede a claim's verdicts. A stored page may have all columns in every table.
    /// </summary>
    internal static string[] ListStartsOfRow(ReproductionRun run, Claim claim) =>
        [FormatStartOfRow(Columns, claim), FormatStartOfRow(SelectColumns(run), claim)];

    /// <summary>Formats a verdict, prefixed with the reading under which it was reached.</summary>
    internal static string Verdict(Finding finding) =>
        $"{finding.Reading}: **{VerdictTables.GetName(finding.Verdict)}**";

    /// <summary>Returns the numbers that support a verdict, in parentheses; empty if there are none.</summary>
    private static string FormatNumbers(Finding finding) => finding.Found.Length == 0 ? "" : $" ({finding.Found})";

    private static ClaimColumn[] SelectColumns(ReproductionRun run) =>
        [.. Columns.Where(column => !column.IsSharedBy(run.Result.Claims))];

    private static string FormatStartOfRow(ClaimColumn[] columns, Claim claim) =>
        "|" + FormatCells([.. columns.Select(column => column.GetText(claim))]);

    /// <param name="SharedLabel">Introduces the note that replaces a column of equal cells; null to keep it.</param>
    private sealed record ClaimColumn(string Heading, string? SharedLabel, Func<Claim, string> GetText)
    {
        public bool IsSharedBy(IReadOnlyList<Claim> claims) =>
            SharedLabel is not null && claims.Count > 2 && claims.DistinctBy(GetText).Count() == 1;
    }
}
