namespace TwoLayerChainSim.Answers.Figures.Drawing;

/// <summary>The layout of a heat map or a map of winners: the positions of its cells and axis labels.</summary>
/// <remarks>Lengths are points (1/72 inch) from the upper left corner. Row 0 is the bottom row.</remarks>
internal sealed class CellFrame
{
    private const double MinimumRowHeight = 22;

    /// <summary>Width reserved for the rotated title of the vertical axis.</summary>
    private const double AxisTitleWidth = 1.75 * FigureText.Size;

    private const double RowLabelGap = 5;
    private const double RightMargin = 4;

    private readonly Figure _figure;
    private readonly double[] _columns;
    private readonly string[] _rows;
    private readonly double _left;
    private readonly double _top;

    /// <param name="columns">The x value of each column.</param>
    /// <param name="rows">The row labels, from the bottom up.</param>
    /// <param name="top">The y coordinate of the upper edge of the cells.</param>
    public CellFrame(Figure figure, double[] columns, string[] rows, double top)
    {
        _figure = figure;
        _columns = columns;
        _rows = rows;
        _top = top;
        _left = AxisTitleWidth + RowLabelGap + rows.Max(FigureText.Width);
        Right = figure.WidthPoints - RightMargin;

        // A figure's CurveAxis is the vertical axis here, because each of its curves is one row.
        // Together, the rows must be at least as high as the rotated axis title is long.
        CellHeight = Math.Max(MinimumRowHeight, FigureText.Width(figure.CurveAxis!.TitleWithUnit) / rows.Length);
        CellWidth = (Right - _left) / columns.Length;
        Bottom = top + (rows.Length * CellHeight);
    }

    public double CellWidth { get; }

    public double CellHeight { get; }

    public double Right { get; }

    public double Bottom { get; }

    /// <summary>The x coordinate of the centre of the grid.</summary>
    public double Middle => (_left + Right) / 2;

    /// <summary>
    /// The height of the whole figure, including the room below the cells for the labels and the axis title.
    /// </summary>
    public double Height => Bottom + PlotFrame.Below;

    /// <summary>Returns the x coordinate of the centre of a column.</summary>
    public double X(int column) => _left + ((column + 0.5) * CellWidth);

    /// <summary>Returns the y coordinate of the centre of a row.</summary>
    public double Y(int row) => Bottom - ((row + 0.5) * CellHeight);

    /// <summary>Fills a cell, leaving a gap of one point to its neighbours.</summary>
    public void Fill(IFigureCanvas canvas, int column, int row, string color, double opacity = 1)
    {
        var left = X(column) - (CellWidth / 2) + 0.5;
        var top = Y(row) - (CellHeight / 2) + 0.5;
        canvas.Rectangle(left, top, CellWidth - 1, CellHeight - 1, color, opacity);
    }

    /// <summary>Draws a thin border around the grid, so that empty cells are visible.</summary>
    public void DrawOutline(IFigureCanvas canvas)
    {
        canvas.Line(_left, _top, Right, _top, SchemeStyle.Black);
        canvas.Line(_left, Bottom, Right, Bottom, SchemeStyle.Black);
        canvas.Line(_left, _top, _left, Bottom, SchemeStyle.Black);
        canvas.Line(Right, _top, Right, Bottom, SchemeStyle.Black);
    }

    /// <summary>Draws the row and column labels and the titles of both axes.</summary>
    public void DrawLabels(IFigureCanvas canvas)
    {
        const double size = FigureText.Size;

        // The gap in points between the cells and the column labels, and below the title of the x axis.
        const double gap = 3;
        for (var i = 0; i < _columns.Length; i++)
        {
            canvas.Text(X(i), Bottom + gap + size, _figure.X.TextOf(_columns[i]), TextAnchor.Middle);
        }

        for (var i = 0; i < _rows.Length; i++)
        {
            canvas.CentredText(_left - RowLabelGap, Y(i), _rows[i], TextAnchor.End);
        }

        canvas.Text(Middle, Height - gap, _figure.X.TitleWithUnit, TextAnchor.Middle);
        canvas.Text(size, (_top + Bottom) / 2, _figure.CurveAxis!.TitleWithUnit, TextAnchor.Middle, isVertical: true);
    }
}
