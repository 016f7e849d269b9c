using System.Security.Cryptography;
using System.Text;
using TwoLayerChainSim.Answers.Explaining;
using TwoLayerChainSim.Answers.Findings;
using TwoLayerChainSim.Answers.Page.Ledger;
using TwoLayerChainSim.Answers.Web;
using TwoLayerChainSim.Studies.Storage;

namespace TwoLayerChainSim.Answers.Page;

/// <summary>One format of a figure or table, which the page offers as a file.</summary>
internal sealed record Download(string Extension, string MediaType, string Content);

/// <summary>
/// The writer of report.html, a self-contained page whose content security policy forbids network access.
/// </summary>
/// <remarks>The page begins with the short answer and one figure. Sections follow, and the rest is folded.</remarks>
internal static class ReportPage
{
    public const string FileName = "report.html";

    /// <summary>Returns a content security policy that allows only these scripts, and no network access.</summary>
    public static string WritePolicy(params Markup[] scripts)
    {
        var hashes = scripts.Select(script => SHA256.HashData(Encoding.UTF8.GetBytes(script.Text)));
        var allowedScripts = string.Join(' ', hashes.Select(hash => $"'sha256-{Convert.ToBase64String(hash)}'"));
        return $"default-src 'none'; style-src 'unsafe-inline'; img-src data:; script-src {allowedScripts}";
    }

    /// <summary>Starts a page, up to the opening body tag. Only the given scripts are allowed to run in it.</summary>
    public static Html Begin(string title, Vocabulary? vocabulary, Markup css, params Markup[] scripts)
    {
        var policy = WritePolicy(scripts);
        return new Html(vocabulary)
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
        var html = Begin(title, player.Vocabulary, css: default, EpisodePlayer.Script)
            .Add($"<header><h1>{title}</h1></header><main class=\"autoplay\">");
        player.AddSection(html);
        return html.Add($"</main></body></html>").ToString();
    }

    /// <summary>Returns whether a text begins like a page from <see cref="WritePlayer"/>.</summary>
    public static bool IsPlayer(string text) =>
        text.StartsWith("<!doctype html>", StringComparison.Ordinal)
        && text.Contains("<meta http-equiv=\"Content-Security-Policy\"", StringComparison.Ordinal)
        && text.Contains("</h1></header><main class=\"autoplay\">", StringComparison.Ordinal);

    /// <summary>Returns the page of a study.</summary>
    /// <param name="table">The rows of metrics.csv.</param>
    /// <param name="summary">The rows of summary.csv.</param>
    public static string Write(
        ResultPlan plan, ExperimentFacts facts, MetricTable table, IReadOnlyList<SummaryRow> summary,
        ReportContent content, Vocabulary? vocabulary = null)
    {
        List<Markup> scripts = [ReportScript.Text];
        List<(string Id, string Text)> links = [];
        if (content.Ledger is not null)
        {
            scripts.Add(LedgerSection.Script);
            links.Add((LedgerSection.Id, LedgerSection.Title));
        }

        if (content.Player is not null)
        {
            scripts.Add(EpisodePlayer.Script);
            links.Add(("player", "Watch an episode"));
        }

        var html = Begin(facts.Title, vocabulary, content.Ledger is null ? default : LedgerSection.Css, [.. scripts]);
        AddHeader(html, plan, facts, table, vocabulary?.Definitions ?? string.Empty);
        html.Add($"<main>");
        var answer = content.Answer;
        var figures = content.Figures.ToList();
        Figure? Take(string? id) => figures.Find(figure => figure.Id == id) is { } found && figures.Remove(found)
            ? found
            : null;
        var caveats = answer.Verdict.Length > 0
            ? AnswerSection.AddOpening(html, answer, Take(answer.FigureId) ?? Take(figures.FirstOrDefault()?.Id))
            : [.. answer.Caveats];
        AnswerSection.AddAll(html, [.. answer.Sections.Select(one => (one, Take(one.FigureId)))], links);

        var isMapOpen = content.Map is { ShowsOwnNetwork: true };
        AddFolded(html, "Map", isMapOpen, () => AddMap(html, content.Map!), isOpen: true);

        // Without sections, the figures are the rest of the answer.
        var areOpen = answer.Sections.Count == 0;
        AddFolded(html, "Figures", areOpen && figures.Count > 0, () => AddFigures(html, figures), isOpen: true);
        content.Ledger?.AddTo(html);
        content.Player?.AddSection(html);
        html.Add($"<section><h2 id=\"more\">More</h2>");
        AddFolded(
            html, "Further caveats", caveats.Length > 0, () => AddList(html, caveats.Select(caveat => caveat.Text)),
            isOpen: caveats.Any(caveat => caveat.IsWarning));
        string[] details = [.. answer.Details, .. answer.Statistics];
        AddFolded(html, "Details and definitions", details.Length > 0, () => AddList(html, details));
        AddFolded(html, "Further figures", !areOpen && figures.Count > 0, () => AddFigures(html, figures));
        AddFolded(html, "Map", content.Map is not null && !isMapOpen, () => AddMap(html, content.Map!));
        AddFolded(
            html, "Verdicts", facts.Verdicts.Count > 0, () => AddVerdicts(html, facts),
            isOpen: !facts.AnswersQuestion && facts.Verdicts.Any(verdict => verdict.IsAsExpected == false));
        AddFolded(html, "Tables", summary.Count > 0, () => ReportTables.AddAll(html, content, summary));
        string[] limits =
            [.. content.LeftOut, .. facts.Notes, .. facts.Limitations, .. ReportLimitations.List(summary)];
        AddFolded(html, "Limitations", limits.Length > 0, () => AddList(html, limits));
        AddFolded(html, "Configuration", hasContent: true, () => AddConfiguration(html, plan, facts, table));
        html.Add($"</section>");
        return End(html);
    }

    /// <summary>Closes the element <c>main</c> and the page, and returns its text.</summary>
    public static string End(Html html) =>
        html.Add($"</main>").Add($"<script>{ReportScript.Text}</script>").Add($"</body>").Add($"</html>").ToString();

    /// <summary>Appends a figure with its caption and its download links.</summary>
    public static void AddFigure(Html html, Figure figure) => AddDrawing(
        html, figure.WidthMillimetres, figure.Id, figure.Title, figure.Caption, figure.ToSvg(),
        new("csv", "text/csv", figure.ToTable().ToCsv()), new("tex", "text/plain", figure.ToTex()));

    private static void AddHeader(
        Html html, ResultPlan plan, ExperimentFacts facts, MetricTable table, string definitions)
    {
        double?[] completed = [.. table.GetRows(Metrics.Completed).Select(row => row.Measurement.Value)];
        var allOrCount = completed.Length > 1 && completed.Sum() == completed.Length ? "All" : $"{completed.Sum()} of";

        // A search has no planned number of runs.
        var state = facts.IsInterrupted && plan.IsOpen
            ? $"Interrupted after {Phrases.Count([completed.Length], "run")}."
            : $"{(facts.IsInterrupted ? "Interrupted: " : "")}{allOrCount} {completed.Length} planned runs completed.";
        html.Add($"<header><h1>{facts.Title}</h1>");

        // These are the names of the scenarios that commands create from flags.
        var name = plan.Scenario is "question" or "plan" ? "" : $"Scenario {plan.Scenario}.";
        html.Add($"<p class=\"soft\">{name}").Add($"{state}").Add($"{Markup.Quote(definitions)}</p></header>");
    }

    public static void AddFolded(Html html, string title, bool hasContent, Action addContent, bool isOpen = false)
    {
        if (hasContent)
        {
            html.Add($"<details{new Markup(isOpen ? " open=\"open\"" : "")}><summary>{title}</summary>");
            addContent();
            html.Add($"</details>");
        }
    }

    /// <summary>Appends the claims that the study checked, such as ledger integrity, with their outcomes.</summary>
    private static void AddVerdicts(Html html, ExperimentFacts facts)
    {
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

        html.Add($"</ul>");
    }

    public static void AddList(Html html, IEnumerable<string> sentences, string cssClass = "plain")
    {
        html.Add($"<ul class=\"{cssClass}\">");
        foreach (var sentence in sentences)
        {
            html.Add($"<li>{sentence}</li>");
        }

        html.Add($"</ul>");
    }

    private static void AddFigures(Html html, List<Figure> figures)
    {
        html.Add($"<div class=\"figures\">");
        figures.ForEach(figure => AddFigure(html, figure));
        html.Add($"</div>");
    }

    private static void AddMap(Html html, IReportMap map) => AddDrawing(
        html, Figure.TwoColumns, WorldMap.Id, WorldMap.Title, map.Description, map.ToSvg(html.Reword),
        new Download("csv", "text/csv", map.ToCsv()));

    /// <summary>Appends an SVG drawing, its caption, and links that download it and its other formats.</summary>
    private static void AddDrawing(
        Html html, int widthMillimetres, string id, string title, string description, string svg,
        params Download[] otherFormats)
    {
        var cssClass = new Markup(widthMillimetres == Figure.TwoColumns ? " class=\"wide\"" : string.Empty);
        html.Add($"<figure{cssClass}>").Add($"{new Markup(svg)}");
        html.Add($"<figcaption><strong>{title}.</strong> {description}");
        AddDownloads(html, id, [new("svg", "image/svg+xml", svg), .. otherFormats]);
        html.Add($"</figcaption></figure>");
    }

    public static void AddDownloads(Html html, string id, Download[] formats)
    {
        foreach (var (extension, mediaType, content) in formats)
        {
            var name = extension switch
            {
                "tex" => "LaTeX",
                "md" => "Markdown",
                _ => extension.ToUpperInvariant(),
            };
            var address = Markup.Quote(ToDataUrl(mediaType, content));
            html.Add($"<a download=\"{id}.{extension}\" href=\"{address}\">{name}</a>");
        }
    }

    private static void AddConfiguration(Html html, ResultPlan plan, ExperimentFacts facts, MetricTable table)
    {
        var seeds = string.Join(", ", table.Rows.Select(row => row.Run.Seed).Distinct().Order());
        html.Add($"<ul>");
        html.Add($"<li>TwoLayerChainSim {facts.Version}, seed {seeds}</li>");
        html.Add($"<li>Configuration SHA-256 <code>{plan.ConfigSha256}</code></li>");
        if (facts.DataSet.Length > 0)
        {
            html.Add($"<li>Data set: {facts.DataSet}, SHA-256 <code>{facts.DataSetSha256}</code></li>");
        }

        html.Add($"</ul><pre>{Markup.Quote(plan.ConfigYaml)}</pre>");
    }

    public static string ToDataUrl(string mediaType, string content) =>
        $"data:{mediaType};base64,{Convert.ToBase64String(Encoding.UTF8.GetBytes(content))}";
}
