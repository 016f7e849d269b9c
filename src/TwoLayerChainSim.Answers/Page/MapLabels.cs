using TwoLayerChainSim.Answers.Figures.Drawing;
using TwoLayerChainSim.Answers.Figures.Formats;

namespace TwoLayerChainSim.Answers.Page;

/// <summary>The names on a map. A name is left out if it would cover a marker or another name.</summary>
internal static class MapLabels
{
    /// <summary>The distance in points from the centre of a marker to its name.</summary>
    private const double Gap = 5;

    private const double MarkerRadius = 2.5;

    /// <param name="labels">The name and position of each marker, the most important first.</param>
    /// <param name="width">The width of the canvas.</param>
    public static void Draw(SvgCanvas canvas, IReadOnlyList<(string Name, double X, double Y)> labels, double width)
    {
        var taken = labels.Select(label => new Box(label.X, label.Y, MarkerRadius, MarkerRadius)).ToList();
        foreach (var (name, x, y) in labels)
        {
            var box = new Box(x, y, FigureText.Width(name) / 2, FigureText.Size / 2.0);
            Box[] choices =
            [
                box with { X = x + Gap + box.HalfWidth }, box with { X = x - Gap - box.HalfWidth },
                box with { Y = y - Gap - box.HalfHeight }, box with { Y = y + Gap + box.HalfHeight },
            ];
            if (choices.FirstOrDefault(choice => choice.FitsInto(width) && !taken.Any(choice.Overlaps)) is { } free)
            {
                canvas.CentredText(free.X, free.Y, name, TextAnchor.Middle);
                taken.Add(free);
            }
        }
    }

    private sealed record Box(double X, double Y, double HalfWidth, double HalfHeight)
    {
        public bool FitsInto(double width) => X >= HalfWidth && X + HalfWidth <= width;

        public bool Overlaps(Box other) => Math.Abs(X - other.X) < HalfWidth + other.HalfWidth
            && Math.Abs(Y - other.Y) < HalfHeight + other.HalfHeight;
    }
}
