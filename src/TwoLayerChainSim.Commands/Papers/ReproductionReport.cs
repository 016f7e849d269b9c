using TwoLayerChainSim.Answers.Page;
using TwoLayerChainSim.Answers.Web;
using TwoLayerChainSim.Scenarios.Migrating;

namespace TwoLayerChainSim.Commands.Papers;

/// <summary>
/// The page report.html of the command <c>reproduce</c>. For each claim it shows the paper's statement, the verdict
/// recorded in docs/reproduce.md and the verdict of this run.
/// </summary>
internal static class ReproductionReport
{
    private static readonly Markup Css = new("""
    header, main { max-width: 84rem; }
    .beside { display: grid; grid-template-columns: minmax(0, 2fr) minmax(0, 3fr); gap: 1.5rem; align-items: start; }
    .beside figure { margin-bottom: 1rem; font-size: .85rem; }
    .beside h3 { font-size: 1rem; margin: .5rem 0 0; break-after: avoid; }
    .beside p { margin: 0; font-size: .9rem; }
    .beside table { width: 100%; table-layout: fixed; }
    .beside th, .beside td { text-align: left; vertical-align: top; white-space: normal; overflow-wrap: break-word; }
    .beside .verdict { display: block; border-left: .3rem solid var(--soft); padding-left: .3rem; }
    .beside .verdict.Reproduced { border-color: #009E73; }
    .beside .verdict.Contradicted { border-color: #D55E00; }
    @media (max-width: 60rem) { .beside { display: block; } .beside td { padding: .25rem; font-size: .8rem; } }
    """);

    private static readonly (ClaimVerdict Verdict, string Meaning)[] Verdicts =
    [
        (ClaimVerdict.Reproduced, "the numbers agree with the paper"),
        (ClaimVerdict.TrendOnly, "only the direction agrees"),
        (ClaimVerdict.LowerBound, "the simulator is faster than the measurement, because it leaves something out"),
        (ClaimVerdict.NotReproducible, "the result depends on noise or on something that the paper does not state"),
        (ClaimVerdict.Contradicted, "the numbers disagree with the paper"),
    ];

    /// <summary>Returns the HTML of the page.</summary>
    /// <param name="runs">The reproduced figures, each with its result.</param>
    /// <param name="record">The verdicts that docs/reproduce.md records.</param>
    /// <param name="missing">One sentence for each figure that failed or did not run.</param>
    public static string Write(
        IReadOnlyList<ReproductionRun> runs, ReproductionSettings settings, RecordedVerdicts record,
        IEnumerable<string> missing)
    {
        const string Title = "The papers' claims, checked";
        const string Legend =
            "Where a paper can be read in several ways, a claim gets one check per reading. ± gives the 95 % interval.";
        var html = ReportPage.Begin(Title, vocabulary: null, Css, ReportScript.Text);
        html.Add($"<header><h1>{Title}</h1><p class=\"soft\">TwoLayerChainSim {ToolVersion.Text}.")
            .Add($"This run: {Describe(settings)}.")
            // The recorded verdicts were computed with the default settings.
            .Add($"The built-in record: {Describe(new ReproductionSettings())}.</p>")
            .Add($"</header><main>");
        var answer = VerdictTables.Conclude(runs, record, missing);

        // The first figure appears again beside its claims, so this copy needs an id of its own.
        var first = runs.SelectMany(run => run.Result.Figures).FirstOrDefault();
        var copy = first is null ? null : first with { Id = $"summary-{first.Id}" };
        var furtherCaveats = AnswerSection.AddOpening(html, answer, copy);
        html.Add($"<h2>Overview</h2>");
        AddList(html, [.. furtherCaveats.Select(caveat => caveat.Text)]);
        html.Add($"<p>{new Markup(Legend)}</p>");
        AddList(html, [.. Verdicts.Select(entry => $"{VerdictTables.GetName(entry.Verdict)}: {entry.Meaning}")]);
        AddOverview(html, runs, record);
        foreach (var run in runs)
        {
            var command = $"twolayerchain reproduce {run.Reproduction.Id}";
            html.Add($"<section id=\"{run.Reproduction.Id}\"><h2>{run.Reproduction.Title}</h2>")
                .Add($"<p class=\"soft\">{run.Reproduction.Source}. <code>{command}</code></p>");
            AddList(html, run.Result.Choices);
            // Two columns: the figures on the left, the claims on the right.
            html.Add($"<div class=\"beside\"><div>");
            foreach (var figure in run.Result.Figures)
            {
                ReportPage.AddFigure(html, figure);
            }

            html.Add($"</div><div>");
            foreach (var claim in run.Result.Claims)
            {
                AddClaim(html, claim, finding => record.Find(run, claim, finding));
            }

            html.Add($"</div></div></section>");
        }

        return html.Add($"</main><script>{ReportScript.Text}</script></body></html>").ToString();
    }

    /// <summary>Returns the seed, the number of replications and the source of the training images.</summary>
    public static string Describe(ReproductionSettings settings) =>
        $"seed {settings.Seed}, up to {settings.Replications} replications. {settings.Images}";

    private static void AddOverview(Html html, IReadOnlyList<ReproductionRun> runs, RecordedVerdicts record)
    {
        var caption = new Markup("<caption>Checks by verdict</caption>");
        html.Add($"<div class=\"scroll\" tabindex=\"0\"><table>{caption}<tr><th>figure</th><th>record</th>");
        foreach (var (verdict, _) in Verdicts)
        {
            html.Add($"<th>{VerdictTables.GetName(verdict)}</th>");
        }

        foreach (var run in runs)
        {
            // Each row begins by closing the previous one; the last row is closed after the loop.
            html.Add($"</tr><tr><td><a href=\"#{run.Reproduction.Id}\">{run.Reproduction.Id}</a></td>")
                .Add($"<td>{new Markup(record.Changes(run).Any() ? "<mark>differs</mark>" : "matches")}</td>");
            foreach (var (verdict, _) in Verdicts)
            {
                html.Add($"<td>{run.Findings.Count(row => row.Finding.Verdict == verdict)}</td>");
            }
        }

        html.Add($"</tr></table></div>");
    }

    private static void AddClaim(Html html, Claim claim, Func<Finding, Finding?> findRecorded)
    {
        html.Add($"<h3><span class=\"soft\">Published ({claim.Source}):</span> {claim.Says}</h3>")
            .Add($"<p class=\"soft\">Checked by: {claim.Statistic}.</p>")
            .Add($"<table><tr><th>reading</th><th>recorded</th><th>this run</th></tr>");
        foreach (var finding in claim.Findings)
        {
            var recorded = findRecorded(finding);
            var mark = new Markup(recorded?.Verdict == finding.Verdict ? "" : " <mark>differs</mark>");
            html.Add($"<tr><td>{finding.Reading}{mark}</td>");
            foreach (var shown in (Finding?[])[recorded, finding])
            {
                var word = shown is null ? "not on record" : VerdictTables.GetName(shown.Verdict);
                html.Add($"<td><strong class=\"verdict {shown?.Verdict}\">{word}</strong>{shown?.Found}</td>");
            }

            html.Add($"</tr>");
        }

        html.Add($"</table>");
    }

    private static void AddList(Html html, IReadOnlyList<string> sentences)
    {
        if (sentences.Count > 0)
        {
            html.Add($"<ul>");
            foreach (var sentence in sentences)
            {
                html.Add($"<li>{sentence}</li>");
            }

            html.Add($"</ul>");
        }
    }
}
