using TwoLayerChainSim.Answers.Figures.Drawing;
using TwoLayerChainSim.Answers.Figures.Formats;
using TwoLayerChainSim.Model.Schemes.Chains.Loads;
using TwoLayerChainSim.Model.World;

namespace TwoLayerChainSim.Answers.Page;

/// <summary>The links of a network on a map. The width of a line grows with the link's share of time busy.</summary>
/// <param name="loads">The links with traffic, the busiest first; empty if the loads are not known.</param>
internal sealed class MapLinks(BackboneGraph graph, IReadOnlyList<LinkLoad> loads)
{
    private const string LoadedColor = "#A6A6A6";

    // Sizes are in points.
    private const double MinWidth = 0.75;
    private const double MaxWidth = 5;
    private const double SampleLength = 18;

    private double MaxShare => loads.Count > 0 ? loads[0].BusyShare : 0;

    public bool HasLoads => MaxShare > 0;

    /// <summary>Places the nodes of a network without positions on a circle, neighbours next to each other.</summary>
    public static ImmutableArray<Position?> ArrangeInCircle(BackboneGraph graph, double radiusMetres)
    {
        var positions = new Position?[graph.Nodes.Length];
        var nodes = Enumerable.Range(0, positions.Length);

        // A depth-first walk from a node with the fewest links follows a line or a ring without crossings.
        var pending = new Stack<int>(nodes.OrderBy(graph.Edges.AdjacentDegree).Reverse());
        var placed = 0;
        while (pending.TryPop(out var node))
        {
            if (positions[node] is not null)
            {
                continue;
            }

            var (sine, cosine) = Math.SinCos(2 * Math.PI * placed++ / positions.Length);
            positions[node] = new Position(radiusMetres * sine, radiusMetres * cosine);
            var neighbours = graph.Edges.AdjacentEdges(node).Select(edge => graph.Links[edge.Tag].OtherEnd(node));
            foreach (var neighbour in neighbours.OrderByDescending(graph.Edges.AdjacentDegree))
            {
                pending.Push(neighbour);
            }
        }

        return [.. positions];
    }

    /// <param name="points">The point of each node on the canvas; null for a node without a position.</param>
    public void Draw(SvgCanvas canvas, IReadOnlyList<(double X, double Y)?> points)
    {
        var shares = loads.ToDictionary(load => load.Link, load => load.BusyShare);
        foreach (var (index, link) in graph.Links.Index().OrderBy(entry => shares.ContainsKey(entry.Index)))
        {
            if (points[link.From] is not { } from || points[link.To] is not { } to)
            {
                continue;
            }

            if (HasLoads && shares.TryGetValue(index, out var share))
            {
                canvas.Curve([from, to], LoadedColor, GetWidth(share), dash: string.Empty);
                canvas.AddTooltip(
                    (from.X + to.X) / 2, (from.Y + to.Y) / 2,
                    $"{DeploymentLoads.NameLink(graph, index)}: busy {DeploymentLoads.FormatShare(share)} of the time");
            }
            else
            {
                canvas.Line(from.X, from.Y, to.X, to.Y, SchemeStyle.Grid);
            }
        }
    }

    /// <summary>Draws lines for the highest load, a quarter of it and none, with their labels.</summary>
    public void DrawLegend(SvgCanvas canvas, double x, double y)
    {
        foreach (var share in new[] { MaxShare, MaxShare / 4 })
        {
            var label = $"busy {DeploymentLoads.FormatShare(share)} of the time";
            canvas.Curve([(x, y), (x + SampleLength, y)], LoadedColor, GetWidth(share), dash: string.Empty);
            canvas.CentredText(x + SampleLength + 4, y, label, TextAnchor.Start);
            x += SampleLength + 18 + FigureText.Width(label);
        }

        canvas.Line(x, y, x + SampleLength, y, SchemeStyle.Grid);
        canvas.CentredText(x + SampleLength + 4, y, "no traffic", TextAnchor.Start);
    }

    private double GetWidth(double share) => MinWidth + ((MaxWidth - MinWidth) * share / MaxShare);
}
