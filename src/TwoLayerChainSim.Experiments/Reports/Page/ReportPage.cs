using System.Security.Cryptography;
using System.Text;
using TwoLayerChainSim.Experiments.Measurements;
using TwoLayerChainSim.Experiments.Reports.Figures;
using TwoLayerChainSim.Model.Schemes;

namespace TwoLayerChainSim.Experiments.Reports;

/// <summary>
/// The writer of report.html, a self-contained page whose content security policy forbids network access.
/// </summary>
/// <remarks>The page begins with the short answer and one figure. The details follow under headings.</remarks>
internal static class ReportPage
{
    public const string FileName = "report.html";

    /// <summary>Starts a page, up to the opening body tag. Only the given scripts are allowed to run in it.</summary>
    public static Html Begin(string title, params Markup[] scripts) => BeginStyled(title, css: default, scripts);

    /// <summary>Returns a content security policy that allows only these scripts, and no network access.</summary>
    public static string WritePolicy(params Markup[] scripts)
    {
        var hashes = scripts.Select(script => SHA256.HashData(Encoding.UTF8.GetBytes(script.Text)));
        var allowedScripts = string.Join(' ', hashes.Select(hash => $"'sha256-{Convert.ToBase64String(hash)}'"));
        return $"default-src 'none'; style-src 'unsafe-inline'; img-src data:; script-src {allowedScripts}";
    }

    /// <summary>Starts a page like <see cref="Begin"/>, with additional style rules.</summary>
    public static Html BeginStyled(string title, Markup css, params Markup[] scripts)
    {
        var policy = WritePolicy(scripts);
        return new Html()
            .Add($"<!doctype html>")
            .Add($"<html lang=\"en\">")
            .Add($"<head>")
            .Add($"<meta charset=\"utf-8\" />")
            .Add($"<meta http-equiv=\"Content-Security-Policy\" content=\"{new Markup(policy)}\" />")
            .Add($"<meta name=\"viewport\" content=\"width=device-width, initial-scale=1\" />")
            .Add($"<title>{title}</title>")
            .Add($"<style>").Add($"{ReportStyle.Css}{css}").Add($"</style>")
            .Add($"</head>")
            .Add($"<body>");
    }

    /// <summary>Returns a page that has only an episode player, which starts by itself.</summary>
    public static string WritePlayer(EpisodePlayer player, string title)
    {
        var html =
            Begin(title, EpisodePlayer.Script).Add($"<header><h1>{title}</h1></header><main class=\"autoplay\">");
        player.AddSection(html);
        return html.Add($"</main></body></html>").ToString();
    }

    /// <summary>Returns the page of a study.</summary>
    /// <param name="table">The rows of metrics.csv.</param>
    /// <param name="summary">The rows of summary.csv.</param>
    public static string Write(
        ResultPlan plan, ExperimentFacts facts, MetricTable table, IReadOnlyList<SummaryRow> summary,
        ReportContent content)
    {
        var html = Begin(
            facts.Title, content.Player is null ? [ReportScript.Text] : [ReportScript.Text, EpisodePlayer.Script]);
        AddHeader(html, plan, facts, table);
        html.Add($"<main>");
        var mainFigure = AddShortAnswer(html, content);
        AddWarnings(html, [.. content.Answer.Caveats.Where(caveat => caveat.Importance == Importance.Warning)]);

        // If a verdict is unexpected, the verdicts come before the findings. A study that answers a user's question is
        // an exception, because its short answer already gives the outcome.
        var hasSurprise = !facts.AnswersQuestion && facts.Verdicts.Any(verdict => verdict.IsAsExpected == false);
        if (hasSurprise)
        {
            AddVerdicts(html, facts);
        }

        AddFindings(html, content.Answer);
        AddFigures(html, content with { Figures = [.. content.Figures.Where(figure => figure != mainFigure)] });
        content.Player?.AddSection(html);
        if (!hasSurprise)
        {
            AddVerdicts(html, facts);
        }

        ReportTables.AddSection(html, content, summary);
        AddConfiguration(html, plan, facts, table);
        AddList(
            html, "Limitations",
            [.. content.LeftOut, .. facts.Notes, .. facts.Limitations, .. ReportLimitations.List(summary)]);
        return html.Add($"</main>").Add($"<script>{ReportScript.Text}</script>").Add($"</body>").Add($"</html>")
            .ToString();
    }

    /// <summary>Appends a figure with its caption and its download links.</summary>
    public static void AddFigure(Html html, Figure figure) => AddDrawing(
        html, figure.WidthMillimetres, figure.Id, figure.Title, figure.Caption, figure.ToSvg(),
        ("csv", "text/csv", figure.ToTable().ToCsv()), ("tex", "text/plain", figure.ToTex()));

    private static void AddHeader(Html html, ResultPlan plan, ExperimentFacts facts, MetricTable table)
    {
        double?[] completed = [.. table.GetRows(Metrics.Completed).Select(row => row.Measurement.Value)];
        var allOrCount = completed.Length > 1 && completed.Sum() == completed.Length ? "All" : $"{completed.Sum()} of";

        // A search has no planned number of runs.
        var state = facts.IsInterrupted && plan.IsOpen
            ? $"Interrupted after {Phrases.Count([completed.Length], "run")}."
            : $"{(facts.IsInterrupted ? "Interrupted: " : "")}{allOrCount} {completed.Length} planned runs completed.";
        html.Add($"<header><h1>{facts.Title}</h1>");
        html.Add($"<p class=\"soft\">Scenario {plan.Scenario}.").Add($"{state}</p></header>");
    }

    /// <summary>Appends the first screen, and returns the figure that it shows; null if it shows none.</summary>
    private static Figure? AddShortAnswer(Html html, ReportContent content)
    {
        if (content.Answer is not { Verdict.Length: > 0 } answer)
        {
            return null;
        }

        var figure = content.Figures.FirstOrDefault(candidate => candidate.Id == answer.FigureId)
            ?? content.Figures.ElementAtOrDefault(0);
        AnswerSection.Add(html, answer, figure);
        return figure;
    }

    private static void AddWarnings(Html html, IReadOnlyList<StudyFinding> warnings)
    {
        if (warnings.Count == 0)
        {
            return;
        }

        html.Add($"<section><h2>Warnings</h2><ul class=\"verdicts\">");
        foreach (var warning in warnings)
        {
            html.Add($"<li class=\"unexpected\">{warning.Text}</li>");
        }

        html.Add($"</ul></section>");
    }

    /// <summary>Appends the claims that the study checked, such as ledger integrity, with their outcomes.</summary>
    private static void AddVerdicts(Html html, ExperimentFacts facts)
    {
        html.Add($"<section><h2>Verdicts</h2>");
        if (facts.Verdicts.Count == 0)
        {
            html.Add($"<p>No claim was judged.</p></section>");
            return;
        }

        html.Add($"<ul class=\"verdicts\">");
        foreach (var verdict in facts.Verdicts)
        {
            var (cssClass, remark) = verdict.IsAsExpected switch
            {
                true => ("expected", string.Empty),
                false => ("unexpected", facts.AnswersQuestion ? string.Empty : " (not as expected)"),
                null => ("open", string.Empty),
            };
            html.Add($"<li class=\"{cssClass}\">“{verdict.Claim}” <strong>{verdict.Outcome}{remark}</strong>.");
            html.Add($"<span class=\"soft\">{verdict.Evidence}</span></li>");
        }

        html.Add($"</ul></section>");
    }

    private static void AddFindings(Html html, StudyAnswer answer)
    {
        AddList(html, "Further studies", answer.FurtherStudies);
        var otherCaveats =
            answer.Caveats.Skip(StudyAnswer.MaxCaveats).Where(caveat => caveat.Importance != Importance.Warning);
        string[] sentences = [.. otherCaveats.Select(caveat => caveat.Text), .. answer.Details];
        if (sentences.Length == 0)
        {
            return;
        }

        html.Add($"<section><h2>Findings</h2>");
        foreach (var sentence in sentences)
        {
            html.Add($"<p class=\"answer\">{sentence}</p>");
        }

        if (answer.Statistics.Count > 0)
        {
            html.Add($"<details><summary>With intervals and comparisons</summary><ul>");
            foreach (var sentence in answer.Statistics)
            {
                html.Add($"<li>{sentence}</li>");
            }

            html.Add($"</ul></details>");
        }

        html.Add($"</section>");
    }

    private static void AddList(Html html, string title, IReadOnlyList<string> sentences)
    {
        if (sentences.Count > 0)
        {
            html.Add($"<section><h2>{title}</h2><ul>");
            foreach (var sentence in sentences)
            {
                html.Add($"<li>{sentence}</li>");
            }

            html.Add($"</ul></section>");
        }
    }

    private static void AddFigures(Html html, ReportContent content)
    {
        if (content.Figures.Count == 0 && content.Map is null)
        {
            return;
        }

        html.Add($"<section><h2>Figures</h2><div class=\"figures\">");
        foreach (var figure in content.Figures)
        {
            AddFigure(html, figure);
        }

        if (content.Map is { } map)
        {
            AddDrawing(
                html, Figure.TwoColumns, WorldMap.Id, WorldMap.Title, map.Description, map.ToSvg(),
                ("csv", "text/csv", map.ToCsv()));
        }

        html.Add($"</div></section>");
    }

    /// <summary>Appends an SVG drawing, its caption, and links that download it and its other formats.</summary>
    private static void AddDrawing(
        Html html, int widthMillimetres, string id, string title, string description, string svg,
        params (string Extension, string MediaType, string Content)[] otherFormats)
    {
        var cssClass = new Markup(widthMillimetres == Figure.TwoColumns ? " class=\"wide\"" : string.Empty);
        html.Add($"<figure{cssClass}>").Add($"{new Markup(svg)}");
        html.Add($"<figcaption><strong>{title}.</strong> {description}");
        foreach (var (extension, mediaType, content) in otherFormats.Prepend(("svg", "image/svg+xml", svg)))
        {
            var name = extension == "tex" ? "LaTeX" : extension.ToUpperInvariant();
            html.Add($"<a download=\"{id}.{extension}\" href=\"{ToDataUrl(mediaType, content)}\">{name}</a>");
        }

        html.Add($"</figcaption></figure>");
    }

    private static void AddConfiguration(Html html, ResultPlan plan, ExperimentFacts facts, MetricTable table)
    {
        var seeds = string.Join(", ", table.Rows.Select(row => row.Run.Seed).Distinct().Order());
        html.Add($"<section><h2>Configuration</h2><ul>");
        html.Add($"<li>TwoLayerChainSim {facts.ToolVersion}, seed {seeds}</li>");
        html.Add($"<li>Configuration SHA-256 <code>{plan.ConfigSha256}</code></li>");
        if (facts.DataSet.Length > 0)
        {
            html.Add($"<li>Data set: {facts.DataSet}, SHA-256 <code>{facts.DataSetSha256}</code></li>");
        }

        html.Add($"</ul><details><summary>config.yaml</summary><pre>{plan.ConfigYaml}</pre></details></section>");
    }

    public static string ToDataUrl(string mediaType, string content) =>
        $"data:{mediaType};base64,{Convert.ToBase64String(Encoding.UTF8.GetBytes(content))}";
}
