using TwoLayerChainSim.Answers.Figures.Drawing;

namespace TwoLayerChainSim.Answers.Figures.Data;

/// <summary>The metric and the axis of a study that compares designs, with the words for its curves.</summary>
/// <param name="XKey">The swept key on the x axis; null for the episode.</param>
internal sealed record CurveLabels(Metric Metric, string? XKey, FigureAxis X, FigureAxis Y, FigureWords Words)
{
    /// <summary>The file name of the figure.</summary>
    public required string Id { get; init; }

    public required string Title { get; init; }

    public required string Description { get; init; }

    /// <summary>Draws one figure per task; none if the rows lack the metric.</summary>
    public Figure[] Draw(IReadOnlyList<SummaryRow> summary)
    {
        var panels = FigureRows.GroupIntoPanels(summary, Metric, XKey);
        return
        [
            .. from panel in panels
               let means = panel.Curves.SelectMany(curve => curve.Points).Select(point => point.Y)
               let isLogarithmic = !Metric.IsShare && Ticks.AreWide(means)
               select new Figure
               {
                   Id = panel.Rows.FileName(Id, panels.Count),
                   Title = panel.Rows.Title(Title, panels.Count),
                   Description = Description + (isLogarithmic ? " The vertical axis is logarithmic." : ""),
                   Rows = panel.Rows,
                   X = X,
                   Y = Y with { IsLogarithmic = isLogarithmic },
                   Words = Words,
                   Curves = panel.Curves,
               },
        ];
    }
}
