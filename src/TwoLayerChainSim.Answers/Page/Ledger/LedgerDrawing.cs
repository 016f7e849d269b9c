using TwoLayerChainSim.Answers.Figures.Drawing;
using TwoLayerChainSim.Answers.Web;
using TwoLayerChainSim.Studies.Storage.Ledger;

namespace TwoLayerChainSim.Answers.Page.Ledger;

/// <summary>The drawing of a ledger over time, with one lane for each chain. Lengths are in pixels.</summary>
internal sealed class LedgerDrawing
{
    public const int LaneHeight = 44;

    private const int BoxSize = 26, MinSpacing = 32, Margin = 28, AxisHeight = 26;
    private const int MaxIntervals = 8, IntervalWidth = 117;

    private readonly LedgerExcerpt _excerpt;
    private readonly List<Mark> _ticks;
    private readonly List<Mark> _stalls;
    private readonly Dictionary<string, Mark> _blocksByDigest;

    public LedgerDrawing(LedgerExcerpt excerpt)
    {
        _excerpt = excerpt;
        _blocksByDigest =
            excerpt.Blocks.ToDictionary(block => block.Digest, block => CreateMark(block.Chain, block.DecidedNs));
        _stalls = [.. excerpt.Stalls.Select(stall => CreateMark(stall.Chain, stall.EndedNs))];

        Mark[] boxes = [.. _blocksByDigest.Values, .. _stalls];
        var end = boxes.Max(box => box.Seconds);
        var intervals = Math.Min(MaxIntervals, boxes.GroupBy(box => box.Lane).Max(lane => lane.Count()));
        var times = Ticks.Linear(0, end, intervals + 2).Major.Where(seconds => seconds <= end);
        _ticks = [.. times.Select(seconds => new Mark(excerpt.Chains.Length, seconds))];
        Width = Place([.. _ticks, .. boxes], pixelsPerSecond: end > 0 ? intervals * IntervalWidth / end : 0) + Margin;
    }

    private int Width { get; }

    public void AddTo(Html html)
    {
        html.Add($"<div class=\"chains\"><ul>");
        foreach (var chain in _excerpt.Chains)
        {
            var owner = Markup.Quote(NameOwner(chain, html));
            var layer = chain.Layer;
            html.Add($"<li class=\"{layer}\" title=\"{owner}\"><span>{owner}</span><small>{chain.Name}</small></li>");
        }

        var bottom = _excerpt.Chains.Length * LaneHeight;
        html.Add($"</ul><div class=\"scroll\">")
            .Add($"<svg width=\"{Width}\" height=\"{bottom + AxisHeight}\" role=\"group\" aria-label=\"Blocks\">");
        foreach (var tick in _ticks)
        {
            html.Add($"<path class=\"tick\" d=\"M{tick.X} 0V{bottom}\" />")
                .Add($"<text x=\"{tick.X}\" y=\"{bottom + (AxisHeight / 2)}\">{tick.Seconds:G6} s</text>");
        }

        Array.ForEach(_excerpt.Blocks, block => AddLinks(html, block));
        AddBoxes(html);
        html.Add($"</svg></div></div>");
    }

    /// <summary>
    /// Sets the positions in the order of time, and returns the last. Where boxes would overlap, everything later
    /// moves to the right, including the ticks.
    /// </summary>
    private int Place(Mark[] marks, double pixelsPerSecond)
    {
        var firstFree = new int[_excerpt.Chains.Length + 1];
        var (x, seconds) = ((double)Margin, 0.0);
        foreach (var mark in marks.OrderBy(mark => mark.Seconds))
        {
            x = Math.Max(x + ((mark.Seconds - seconds) * pixelsPerSecond), firstFree[mark.Lane]);
            seconds = mark.Seconds;
            mark.X = (int)x;
            firstFree[mark.Lane] = mark.X + MinSpacing;
        }

        return (int)x;
    }

    private Mark CreateMark(string chain, long nanoseconds) =>
        new(Array.FindIndex(_excerpt.Chains, lane => lane.Name == chain), new SimTime(nanoseconds).TotalSeconds);

    private string NameOwner(RecordedChain chain, Html html)
    {
        if (chain.Site is null)
        {
            return _excerpt.HasLocalChains ? "Global chain" : "Chain";
        }

        return chain.SiteName is "" ? html.Reword($"Site {chain.Site}") : $"{chain.Site}: {chain.SiteName}";
    }

    private void AddLinks(Html html, RecordedBlock block)
    {
        var box = _blocksByDigest[block.Digest];
        if (_blocksByDigest.TryGetValue(block.Previous, out var previous))
        {
            html.Add($"<path class=\"link\" d=\"M{previous.X} {box.Y}H{box.X}\" />");
        }

        if (_excerpt.AnchoringBlocks.TryGetValue(block.Digest, out var global)
            && _blocksByDigest.TryGetValue(global.Digest, out var end))
        {
            // The curve leaves to the right, so that it does not hide behind the local blocks above it.
            html.Add($"<path class=\"anchor\" data-from=\"{_excerpt.FindId(block)}\"")
                .Add($"d=\"M{box.X} {box.Y}Q{Math.Max(end.X, box.X + (2 * BoxSize))} {box.Y} {end.X} {end.Y}\" />");
        }
    }

    private void AddBoxes(Html html)
    {
        foreach (var block in _excerpt.Blocks)
        {
            var box = _blocksByDigest[block.Digest];
            var style = _excerpt.Chains[box.Lane].Layer;
            var (id, title) = (_excerpt.FindId(block)!, BlockViews.GetTitle(block));
            if (block.IsCaptured)
            {
                AddBox(html, box, id, "captured", $"{block.Height}!", title);
            }
            else
            {
                AddBox(html, box, id, style, $"{block.Height}", title);
            }
        }

        foreach (var (stall, box) in _excerpt.Stalls.Zip(_stalls))
        {
            AddBox(html, box, _excerpt.GetId(stall), "stalled", "✕", BlockViews.GetTitle(stall));
        }
    }

    private static void AddBox(Html html, Mark box, string id, string style, string text, string title)
    {
        var (left, top) = (box.X - (BoxSize / 2), box.Y - (BoxSize / 2));
        html.Add($"<g class=\"{style}\" data-view=\"{id}\" role=\"button\" tabindex=\"0\"><title>{title}</title>")
            .Add($"<rect x=\"{left}\" y=\"{top}\" width=\"{BoxSize}\" height=\"{BoxSize}\" rx=\"4\" />")
            .Add($"<text x=\"{box.X}\" y=\"{box.Y}\">{text}</text></g>");
    }

    /// <summary>The centre of a box, or a tick in the lane below the chains.</summary>
    private sealed record Mark(int Lane, double Seconds)
    {
        public int X { get; set; }

        public int Y => (Lane * LaneHeight) + (LaneHeight / 2);
    }
}
