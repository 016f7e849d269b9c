using TwoLayerChainSim.Answers.Web;

namespace TwoLayerChainSim.Answers.Page;

/// <summary>The style sheet of the report page, with rules for phones, dark mode and print.</summary>
internal static class ReportStyle
{
    /// <summary>The CSS text.</summary>
    /// <remarks>
    /// <para>
    /// The class <c>brief</c> marks the short answer, and <c>curves</c> a row of buttons that show or hide curves. The
    /// class <c>player</c> marks the animation of an episode, and <c>lanes</c> its timelines. The selector with
    /// <c>nth-last-child</c> gives the first figure a whole row if the number of narrow figures is odd.
    /// </para>
    /// <para>
    /// In dark mode, white in a figure becomes the page colour and black becomes light grey; curve colours keep a 3:1
    /// contrast on both backgrounds. CSS overrides SVG presentation attributes, so the SVG files need no dark version.
    /// </para>
    /// </remarks>
    public static Markup Css { get; } = new($$"""
        :root { color-scheme: light dark; }
        :root { --page: #ffffff; --ink: #1b1b1f; --soft: #5b5b66; --line: #d9d9d9; --card: #f6f6f8; }
        :root { --alarm: #d0191c; }
        * { box-sizing: border-box; }
        body { margin: 0; background: var(--page); color: var(--ink); }
        body { font: 16px/1.5 system-ui, "Segoe UI", Roboto, Helvetica, Arial, sans-serif; }
        header, main { max-width: 76rem; margin: 0 auto; padding: 0 1rem; }
        h1 { font-size: 1.6rem; line-height: 1.25; margin: 1rem 0 0; }
        header p { margin: .25rem 0 1rem; }
        h2 { font-size: 1.2rem; margin: 2rem 0 .5rem; border-bottom: 1px solid var(--line); }
        .soft, figcaption { color: var(--soft); }
        .verdicts { list-style: none; padding: 0; }
        .verdicts li { background: var(--card); border-left: .3rem solid var(--soft); }
        .verdicts li { padding: .5rem .75rem; margin: .5rem 0; }
        .verdicts .expected { border-color: #009E73; }
        .verdicts .unexpected { border-color: #D55E00; }
        .figures { display: grid; gap: 1.5rem; }
        .figures { grid-template-columns: repeat(auto-fit, minmax(min(100%, 30rem), 1fr)); }
        figure { margin: 0; break-inside: avoid; }
        figure.wide { grid-column: 1 / -1; }
        figure.wide svg { max-width: 60rem; }
        figure:first-child:nth-last-child(odd of :not(.wide)) { grid-column: 1 / -1; }
        figure svg { display: block; width: 100%; height: auto; max-width: 40rem; }
        .brief > * { min-width: 0; }
        .brief .verdict { font-size: 1.2rem; font-weight: 600; line-height: 1.35; margin: 0 0 .5rem; }
        .brief table { width: 100%; margin: .5rem 0 0; }
        .brief > p { margin: .5rem 0; }
        .brief caption { font-weight: 400; color: var(--soft); }
        .brief .soft, .brief figcaption { font-size: .85rem; }
        .brief > figure.wide svg { max-width: 68rem; margin-inline: auto; }
        @media screen and (min-width: 62rem) {
          [data-layout="beside"] { display: grid; grid-template: auto auto 1fr / 1fr 1fr; gap: 0 2rem; }
          [data-layout="beside"]:has(> .wide) { grid-template-columns: 2fr 3fr; }
          .brief[data-layout="beside"] > figure { grid-area: 1 / 2 / 4; }
          [data-layout="beside"] > figure:not(.wide) svg { max-height: 20rem; }
          [data-layout="beside"] > .scroll { grid-area: 4 / 1 / 5 / 3; }
        }
        .curves { margin: 0 0 .25rem; }
        nav.sections { display: flex; flex-wrap: wrap; gap: .25rem 1.5rem; margin: 1rem 0; }
        details { margin: .4rem 0; }
        summary { cursor: pointer; }
        .caveats { list-style: none; padding: 0; margin: .75rem 0; font-size: .9rem; line-height: 1.35; }
        .caveats li { border-left: .25rem solid #D55E00; padding-left: .6rem; margin: .4rem 0; }
        .answer { margin: .5rem 0; max-width: 60rem; }
        p:empty { display: none; }
        button { font: inherit; font-size: .8rem; margin: .25rem .25rem 0 0; padding: .15rem .5rem; cursor: pointer; }
        button { color: inherit; background: var(--card); border: 1px solid var(--line); border-radius: 1rem; }
        .curves [aria-pressed="false"] { text-decoration: line-through; opacity: .6; }
        .scroll { overflow-x: auto; }
        table { border-collapse: collapse; font-variant-numeric: tabular-nums; margin: .5rem 0 1rem; font-size: .9rem; }
        caption { text-align: left; font-weight: 600; padding: .25rem 0; }
        th, td { padding: .25rem .5rem; border-bottom: 1px solid var(--line); text-align: right; white-space: nowrap; }
        th[scope="col"] { white-space: normal; vertical-align: bottom; }
        th:first-child, td:first-child { text-align: left; }
        pre { background: var(--card); padding: .75rem; overflow-x: auto; font-size: .85rem; }
        code { overflow-wrap: anywhere; }
        a { color: #0072B2; }
        :is(a, .scroll, summary):focus-visible { outline: .15rem solid #0072B2; outline-offset: .1rem; }
        header, main { overflow-wrap: break-word; }
        .player .controls { display: flex; flex-wrap: wrap; align-items: center; gap: .25rem .5rem; }
        .player .controls { position: sticky; top: 0; z-index: 1; background: var(--page); padding: .4rem 0; }
        .player .controls :is(button, select) { font: inherit; font-size: .9rem; }
        .player .controls :is(button, select) { min-height: 2.4rem; min-width: 4rem; margin: 0; }
        .player input { flex: 1 1 8rem; min-width: 0; min-height: 2rem; }
        .player output { min-width: 5rem; text-align: right; font-variant-numeric: tabular-nums; }
        .episodes { display: grid; gap: 0 2rem; }
        .episodes { grid-template-columns: repeat(auto-fit, minmax(min(100%, 20rem), 1fr)); }
        body:has(.autoplay) :is(header, main) { max-width: none; }
        .autoplay h2 { margin: 0; border: 0; }
        .episode { min-width: 0; container-type: inline-size; }
        .episode h3 { font-size: 1rem; margin: .25rem 0; }
        .episode canvas { display: block; width: 100%; }
        .episode .now { min-height: 3.6em; margin: 0 0 .5rem; padding: .25rem .75rem; background: var(--card); }
        .episode .now { border-left: .3rem solid var(--soft); }
        @container (max-width: 60rem) { .episode .now { min-height: 6.6em; font-size: .9rem; } }
        @container (max-width: 26rem) { .episode .now { min-height: 8.1em; } }
        .episode .now b { display: block; }
        .episode .trouble { border-left-color: var(--alarm); }
        .legend { font-size: .8rem; margin: .25rem 0 .5rem; }
        .legend span { white-space: nowrap; margin-right: .6rem; }
        .legend b { color: var(--alarm); }
        .steps, .steps ul { list-style: none; margin: 0; padding: 0; }
        .steps { display: grid; gap: .5rem; grid-template-columns: repeat(auto-fit, minmax(min(100%, 13rem), 1fr)); }
        .episodes:has(.episode:not([hidden]) ~ .episode:not([hidden])) .steps { grid-template-columns: 1fr; }
        .steps h4 { margin: 0 0 .25rem; font-size: .85rem; border-bottom: .15rem solid var(--line); }
        .steps > li:has([aria-current="true"]) h4 { border-color: var(--ink); }
        .steps ul { position: relative; max-height: 36rem; overflow-y: auto; font-size: .8rem; line-height: 1.3; }
        .steps ul li { padding: .1rem .4rem; margin: .15rem 0; border-left: .2rem solid var(--line); cursor: pointer; }
        .steps ul .trouble { border-left-color: var(--alarm); }
        .steps .ahead { color: var(--soft); }
        .steps [aria-current="true"] { background: var(--line); }
        .marks { overflow-x: auto; }
        .marks :is(th, td) { white-space: normal; text-align: left; font-size: .8rem; vertical-align: top; }
        .lanes { display: grid; grid-template-columns: 6.5rem minmax(0, 1fr); align-items: center; font-size: .85rem; }
        .lanes { margin: .5rem 0; }
        .lanes canvas { height: 1rem; }
        .episode summary, .waiting { margin: .25rem 0; font-size: .85rem; color: var(--soft); }
        @media screen and (max-width: 46rem) {
          figure.wide { overflow-x: auto; }
          figure.wide svg { min-width: 44rem; }
          figure.wide > :not(svg) { position: sticky; left: 0; }
          figure.wide figcaption::before { content: "Swipe to see the whole figure."; }
          figure.wide figcaption::before { display: block; font-style: italic; }
          caption { max-width: calc(100vw - 2rem); }
          button { min-height: 2rem; }
          .brief :is(th, td) { white-space: normal; }
          .brief :is(th, td) { padding: .25rem .2rem; font-size: .8rem; }
        }
        @media screen and (prefers-color-scheme: dark) {
          :root { --page: #1b1b1f; --ink: #e8e8e8; --soft: #a9a9b3; --line: #45454d; --card: #26262b; }
          :root { --alarm: #ff6b6b; }
          a { color: #56B4E9; }
          svg [fill="#FFFFFF"] { fill: #1b1b1f; }
          svg [fill="{{SchemeStyle.Black}}"] { fill: #E8E8E8; }
          svg [stroke="{{SchemeStyle.Black}}"] { stroke: #E8E8E8; }
          svg [stroke="#D9D9D9"] { stroke: #45454d; }
        }
        @media print {
          .downloads, figcaption :is(a, button) { display: none; }
          :root { --page: #ffffff; --ink: #000000; --soft: #333333; --line: #999999; --card: #ffffff; }
          body { font-size: 10pt; }
          figure:not(.wide) svg { max-width: 88mm; }
          .figures { grid-template-columns: 1fr 1fr; }
          h2 { break-after: avoid; }
          .curves, .player .controls > :not(output) { display: none; }
          .player .controls { position: static; }
          .steps ul { max-height: none; }
          pre { white-space: pre-wrap; }
          .scroll { overflow: visible; }
          table { break-inside: avoid; font-size: 7.5pt; }
          th, td { padding: .15rem .3rem; white-space: normal; }
        }
        """);
}
