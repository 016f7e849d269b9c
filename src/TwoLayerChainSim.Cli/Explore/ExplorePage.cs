using TwoLayerChainSim.Answers;
using TwoLayerChainSim.Answers.Explaining;
using TwoLayerChainSim.Answers.Figures.Data;
using TwoLayerChainSim.Answers.Page;
using TwoLayerChainSim.Answers.Web;
using TwoLayerChainSim.Commands.Plan.Answer.Figures;

namespace TwoLayerChainSim.Cli.Explore;

/// <summary>The HTML of the page of <c>explore</c> and of its parts.</summary>
internal static class ExplorePage
{
    private static readonly Markup Script = ReadResource("explore.js");

    private static readonly (string Id, string Heading)[] Charts =
    [
        ("delay", "Delay against devices"), ("accuracy", "Accuracy against episode"), ("reputation", "Reputation"),
    ];

    /// <summary>The content security policy of all responses. Only the page and the player have scripts.</summary>
    /// <remarks>VS Code's built-in browser is a frame within pages of the editor's own schemes.</remarks>
    public static string Policy { get; } = ReportPage.WritePolicy(Script, EpisodePlayer.Script)
        + "; connect-src 'self'; frame-src 'self'; frame-ancestors 'self' vscode-webview: vscode-file:"
        + "; form-action 'none'; base-uri 'none'";

    public static string Write(ExploreForm form)
    {
        var html = new Html()
            .Add($"<!doctype html><html lang=\"en\"><head><meta charset=\"utf-8\"><title>TwoLayerChainSim</title>")
            .Add($"<meta name=\"viewport\" content=\"width=device-width, initial-scale=1\">")
            .Add($"<link rel=\"icon\" href=\"data:,\"><style>{ReportStyle.Css}{ReadResource("explore.css")}</style>")
            .Add($"</head><body><form id=\"controls\" autocomplete=\"off\" data-start=\"{form.StartValues}\">")
            .Add($"<h1>TwoLayerChainSim</h1>")
            .Add($"<noscript>This page needs JavaScript.</noscript><div role=\"group\" aria-label=\"Presets\">");
        foreach (var (name, values) in form.Presets)
        {
            html.Add($"<button type=\"button\" data-preset=\"{values}\">{name}</button>");
        }

        html.Add($"</div>");
        Array.ForEach(form.Controls, control => AddControl(html, control));
        html.Add($"</form><main><div class=\"bar\"><span id=\"status\" role=\"status\"></span>")
            .Add($"<button type=\"button\" id=\"again\" hidden>Run again</button>")
            .Add($"<button type=\"button\" id=\"watch\">Watch an episode</button></div>")
            .Add($"<div class=\"top\"><div id=\"answer\" class=\"part\"></div>");
        AddPart(html, "stages", "Where an episode's time goes");
        html.Add($"</div><div class=\"charts\">");
        Array.ForEach(Charts, chart => AddPart(html, chart.Id, chart.Heading));
        html.Add($"</div>");
        AddPart(html, "shards", "Delay and risk against shards");
        AddPart(html, "command", "This comparison as a command");
        return html.Add($"</main><dialog id=\"player\" aria-label=\"Episode player\">")
            .Add($"<button type=\"button\" id=\"close\">Close</button></dialog>")
            .Add($"<script type=\"module\">{Script}</script></body></html>").ToString();
    }

    public static string WriteNote(string text) => new Html().Add($"<p class=\"note\">{text}</p>").ToString();

    public static string WriteAnswer(StudyAnswer answer)
    {
        var html = new Html();
        var furtherCaveats = AnswerSection.AddOpening(html, answer, figure: null);
        ReportPage.AddFolded(html, "More warnings", hasContent: furtherCaveats.Length > 0, () =>
        {
            foreach (var caveat in furtherCaveats)
            {
                html.Add($"<ul class=\"caveats\"><li>{caveat.Text}</li></ul>");
            }
        });
        return html.ToString();
    }

    public static string WriteFigure(Figure figure)
    {
        var html = new Html();
        ReportPage.AddFigure(html, figure with { WidthMillimetres = Figure.OneColumn });
        return html.ToString();
    }

    public static string WriteCommand(ShownCommand question)
    {
        var yaml = ReportPage.ToDataUrl("text/yaml", question.Scenario.ToYaml());
        return new Html().Add($"<p><code>{question.Text}</code>")
            .Add($"<a download=\"{question.Name}.yaml\" href=\"{yaml}\">Scenario</a></p>").ToString();
    }

    public static string WriteShards(ReportContent content, ShownCommand question)
    {
        var panels = content.Figures.Where(figure => figure.Id == ShardFigure.Id).SelectMany(figure => figure.Subplots)
            .Select(panel => WriteFigure(panel with { Id = $"{panel.Id}-{panel.Y.Column}" }));
        var answer = WriteAnswer(content.Answer with { Table = null });
        return $"<div class=\"charts\">{string.Concat(panels)}<div>{answer}</div></div>{WriteCommand(question)}";
    }

    private static void AddPart(Html html, string id, string heading) =>
        html.Add($"<section><h2>{heading}</h2><div id=\"{id}\" class=\"part\"></div></section>");

    private static void AddControl(Html html, ExploreControl control)
    {
        var (id, choices) = (control.Id, control.Choices);
        html.Add($"<div class=\"control\" data-name=\"{id}\" data-initial=\"{control.Initial}\">");
        if (control.Kind == ControlKind.Slider)
        {
            html.Add($"<label for=\"{id}-input\">{control.Label}</label><b aria-hidden=\"true\"></b>")
                .Add($"<input id=\"{id}-input\" type=\"range\" max=\"{choices.Length - 1}\"")
                .Add($"data-values=\"{string.Join('|', choices.Select(choice => choice.Value))}\">");
        }
        else if (control.Kind == ControlKind.List)
        {
            html.Add($"<label for=\"{id}-input\">{control.Label}</label><select id=\"{id}-input\">");
            Array.ForEach(choices, choice => html.Add($"<option value=\"{choice.Value}\">{choice.Text}</option>"));
            html.Add($"</select>");
        }
        else if (control.Kind == ControlKind.Switch)
        {
            html.Add($"<label for=\"{id}-input\" title=\"{choices[0].Text}\">{control.Label}</label>")
                .Add($"<input id=\"{id}-input\" type=\"checkbox\" role=\"switch\" value=\"{choices[0].Value}\">");
        }
        else
        {
            html.Add($"<fieldset><legend>{control.Label}</legend>");
            Array.ForEach(choices, choice =>
                html.Add($"<label><input type=\"checkbox\" value=\"{choice.Value}\"> {choice.Text}</label>"));
            html.Add($"</fieldset>");
        }

        html.Add($"<div id=\"{id}-error\" class=\"error\" role=\"alert\"></div></div>");
    }

    private static Markup ReadResource(string name)
    {
        using var reader = new StreamReader(typeof(ExplorePage).Assembly.GetManifestResourceStream(name)!);
        return new Markup(reader.ReadToEnd().ReplaceLineEndings("\n"));
    }
}
