using System.Text.Json.Nodes;
using TwoLayerChainSim.Answers.Web;
using TwoLayerChainSim.Studies.Storage.Ledger;

namespace TwoLayerChainSim.Answers.Page.Ledger;

/// <summary>The section "The ledger" of report.html.</summary>
internal sealed class LedgerSection(LedgerExcerpt excerpt)
{
    public const string Id = "ledger", Title = "The ledger";

    public static Markup Script { get; } = Markup.EmbedScripts("ledger.js");

    public static Markup Css { get; } = new($$"""

        .chains { display: grid; grid-template-columns: clamp(6rem, 14vw, 11rem) minmax(0, 1fr); }
        .chains ul { list-style: none; margin: 0; padding: 0; font-size: .85rem; line-height: 1.2; }
        .chains li { height: {{LedgerDrawing.LaneHeight}}px; display: grid; align-content: center; }
        .chains li > * { overflow-x: auto; scrollbar-width: none; text-overflow: ellipsis; white-space: nowrap; }
        .chains li.local { padding-left: .6rem; }
        .chains li.global span { font-weight: 600; }
        .chains small { color: var(--soft); }
        .chains svg { display: block; font-size: 12px; text-anchor: middle; dominant-baseline: central; }
        .chains text { fill: var(--ink); }
        .chains path { fill: none; stroke: var(--soft); }
        .chains .tick { stroke: var(--line); }
        .chains .anchor { stroke: #3d94c9; stroke-dasharray: 4 2; }
        .chains g { cursor: pointer; }
        .chains rect { fill: var(--card); stroke: var(--soft); }
        .chains .global rect { fill: #0072B2; }
        .chains .captured rect { fill: #d0191c; }
        .chains :is(.global, .captured) text { fill: #ffffff; }
        .chains .stalled rect { fill: var(--page); stroke: var(--alarm); stroke-dasharray: 3 2; stroke-width: 2; }
        .chains .stalled text { fill: var(--alarm); }
        .chains .related rect, .chains path.related { stroke: #E69F00; stroke-width: 3; }
        .chains [aria-pressed="true"] rect { stroke: var(--ink); stroke-width: 4; }
        .ledger select { font: inherit; max-width: 100%; min-height: 2rem; }
        .ledger h3 { font-size: 1rem; margin: .75rem 0 0; }
        .ledger .view .scroll:has(tr:nth-child(16)) { max-height: 30rem; }
        .ledger :is(th, td) { text-align: left; }
        .ledger td button { margin: 0; }
        @media screen and (max-width: 46rem) {
          .ledger .legend::before { content: "Swipe to see later blocks."; display: block; font-style: italic; }
          .ledger :is(th, td) { white-space: normal; padding: .25rem .15rem; font-size: .7rem; font-weight: 400; }
          .ledger td button { padding: .1rem .2rem; border-radius: .3rem; font-size: inherit; }
        }
        """.ReplaceLineEndings("\n"));

    /// <summary>Creates the section; null if there is nothing to draw.</summary>
    public static LedgerSection? Create(RecordedLedger ledger)
    {
        var excerpt = new LedgerExcerpt(ledger);
        return excerpt.Blocks.Length + excerpt.Stalls.Length > 0 ? new LedgerSection(excerpt) : null;
    }

    public void AddTo(Html html)
    {
        LedgerView[] devices = [.. new DeviceViews(excerpt).List(html.Reword)];
        var views = new JsonObject();
        foreach (var view in new BlockViews(excerpt).List().Concat(devices))
        {
            views[view.Id] = view.ToJson(html.Reword);
        }

        // JSON strings have their apostrophes and HTML characters escaped, so they cannot end the attribute.
        html.Add($"<section class=\"ledger\" data-views='{new Markup(views.ToJsonString())}'>")
            .Add($"<h2 id=\"{Id}\">{Title}</h2>")
            .Add($"<p class=\"answer\">{string.Join(' ', LedgerText.Introduce(excerpt))}</p>");
        new LedgerDrawing(excerpt).AddTo(html);
        html.Add($"<p class=\"legend soft\"><span>▭ block with its height, when decided</span>")
            .Add($"<span><b>■!</b> captured</span> <span><b>✕</b> stalled</span>")
            .Add($"<span>{(excerpt.HasLocalChains ? "┄ anchor" : "")}</span></p>")
            .Add($"<noscript>Selecting a block needs JavaScript.</noscript>");
        AddChoice(html, devices);
        html.Add($"<div class=\"view\" aria-live=\"polite\"></div>")
            .Add($"<p class=\"soft\"><code>twolayerchain doctor FOLDER</code> recomputes the digests from")
            .Add($"{LedgerFiles.BlocksName} and {LedgerFiles.EntriesName}. Signatures are simulated.</p>")
            .Add($"<script>{Script}</script></section>");
    }

    private static void AddChoice(Html html, LedgerView[] devices)
    {
        if (devices.Length == 0)
        {
            html.Add($"<p>Select a block to list its entries.</p>");
            return;
        }

        html.Add($"<label>{"Select a block to list its entries, or follow a device:"}")
            .Add($"<select><option value=\"\" disabled=\"disabled\">Choose</option>");
        foreach (var device in devices)
        {
            html.Add($"<option value=\"{device.Id}\">{Markup.Quote(device.Title)}</option>");
        }

        html.Add($"</select></label>");
    }
}
