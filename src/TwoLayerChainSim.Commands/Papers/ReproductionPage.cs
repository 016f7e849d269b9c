using System.Text;
using TwoLayerChainSim.Answers.Web;
using static TwoLayerChainSim.Answers.Web.MarkdownTable;

namespace TwoLayerChainSim.Commands.Papers;

/// <summary>
/// Formats the verdicts on the papers' claims as Markdown, for the generated section of docs/reproduce.md.
/// <see cref="RecordedVerdicts"/> parses this format.
/// </summary>
internal static class ReproductionPage
{
    /// <summary>The page's path in the repository.</summary>
    public const string FileName = "docs/reproduce.md";

    /// <summary>The separator between the verdicts in a table cell.</summary>
    internal const string LineBreak = "<br>";

    /// <summary>
    /// Returns the Markdown for some figures: for each a heading, the modelling choices and a table of claims.
    /// </summary>
    /// <param name="runs">The reproduced figures, each with its result.</param>
    public static string Section(IEnumerable<ReproductionRun> runs, ReproductionSettings settings)
    {
        var text = new StringBuilder();
        foreach (var run in runs)
        {
            text.Append(
                $"{Heading(run)}\n\n{run.Reproduction.Title}: {run.Reproduction.Source}. Seed {settings.Seed}, ")
                .Append($"{settings.Replications} replications unless stated below.\n\n")
                .AppendJoin("", run.Result.Choices.Select(choice => $"* {choice}\n"))
                .Append(run.Result.Choices.Count > 0 ? "\n" : "")
                .Append("| where | claim | judged by | verdict |\n|---|---|---|---|\n");
            foreach (var claim in run.Result.Claims)
            {
                var findings = claim.Findings.Select(finding => Verdict(finding) + FormatNumbers(finding));
                text.Append(StartOfRow(claim)).Append(FormatCells(string.Join(LineBreak, findings))).Append('\n');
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
    /// Returns the table cells that precede a claim's verdicts: its place in the paper, its statement, and the
    /// statistic by which it is judged.
    /// </summary>
    internal static string StartOfRow(Claim claim) => "|" + FormatCells(claim.Source, claim.Says, claim.Statistic);

    /// <summary>Formats a verdict, prefixed with the reading under which it was reached.</summary>
    internal static string Verdict(Finding finding) =>
        $"{finding.Reading}: **{VerdictTables.GetName(finding.Verdict)}**";

    /// <summary>Returns the numbers that support a verdict, in parentheses; empty if there are none.</summary>
    private static string FormatNumbers(Finding finding) => finding.Found.Length == 0 ? "" : $" ({finding.Found})";
}
