using System.Text;
using TwoLayerChainSim.Experiments.Reports;

namespace TwoLayerChainSim.Papers;

/// <summary>The verdicts as Markdown, and the generated section of docs/reproduce.md that holds them.</summary>
public static class ReproductionPage
{
    /// <summary>Where the page is in a checkout.</summary>
    public const string FileName = "docs/reproduce.md";

    /// <summary>Between the verdicts of a claim.</summary>
    internal const string LineBreak = "<br>";

    /// <summary>The verdicts of some figures.</summary>
    public static string Section(IEnumerable<ReproductionRun> runs, ReproductionSettings settings)
    {
        var text = new StringBuilder();
        foreach (var run in runs)
        {
            text.Append($"{Heading(run)}\n\n{run.Reproduction.Title}: {run.Reproduction.Source}. Seed {settings.Seed}, ")
                .Append($"{settings.Replications} replications unless stated below.\n\n")
                .AppendJoin("", run.Result.Choices.Select(choice => $"* {choice}\n")).Append(run.Result.Choices.Count > 0 ? "\n" : "")
                .Append("| where | claim | judged by | verdict |\n|---|---|---|---|\n");
            foreach (var claim in run.Result.Claims)
            {
                var findings = claim.Findings.Select(finding => Verdict(finding) + Reason(finding));
                text.Append(StartOfRow(claim)).Append(Cells(string.Join(LineBreak, findings))).Append('\n');
            }

            text.Append('\n');
        }

        return text.ToString();
    }

    /// <summary>A page with its generated section replaced; null when it has none.</summary>
    public static string? Replace(string page, string section) => GeneratedSection.Replace(page, section);

    /// <summary>The heading of a figure.</summary>
    internal static string Heading(ReproductionRun run) => $"### {run.Reproduction.Id}";

    /// <summary>The row of a claim up to its verdicts.</summary>
    internal static string StartOfRow(Claim claim) => "|" + Cells(claim.Source, claim.Says, claim.Statistic);

    /// <summary>A verdict under its reading.</summary>
    internal static string Verdict(Finding finding) => $"{finding.Reading}: **{VerdictTables.Word(finding.Verdict)}**";

    private static string Reason(Finding finding) => finding.Found.Length == 0 ? "" : $" ({finding.Found})";

    private static string Cells(params IEnumerable<string> cells) =>
        string.Concat(cells.Select(cell => $" {cell.Replace("|", "\\|", StringComparison.Ordinal)} |"));
}
