namespace TwoLayerChainSim.Answers.Figures.Drawing;

/// <summary>
/// The renderer of heat maps. Worse values are darker, and each cell shows its number, so that the map is readable in
/// greyscale.
/// </summary>
/// <remarks>Each curve of the figure is one row of cells. All values lie in [0, 1].</remarks>
internal static class HeatMapDrawing
{
    /// <summary>
    /// The text colours, almost black and almost white. The report's dark mode swaps pure black and pure white, but
    /// does not change the cell shades. These two colours are not swapped, so the text stays readable.
    /// </summary>
    private const string DarkInk = "#010101";
    private const string LightInk = "#FEFEFE";

    private static readonly (double Red, double Green, double Blue) Lightest = (247, 251, 255);
    private static readonly (double Red, double Green, double Blue) Darkest = (8, 48, 107);

    /// <summary>Returns whether low values are the dark ones, as for an accuracy.</summary>
    public static bool AreLowValuesDark(Figure figure) => figure.Y.IsBetterMore == true;

    /// <summary>Returns the shades of the lowest and the highest value as a pgfplots colormap.</summary>
    public static string GetTexShades(Figure figure) => AreLowValuesDark(figure)
        ? $"{FormatTexColor(Darkest)} {FormatTexColor(Lightest)}"
        : $"{FormatTexColor(Lightest)} {FormatTexColor(Darkest)}";

    /// <summary>
    /// Returns the range of the colour scale: the range of the values, rounded outward to multiples of 0.1.
    /// </summary>
    public static (double Low, double High) GetColorRange(Figure figure)
    {
        double[] values = [.. figure.Curves.SelectMany(row => row.Points).Select(cell => cell.Y)];

        // The limits keep the scale at least one tenth wide, even if all values are equal or are 1.
        var lowTenths = Math.Min(9, Math.Floor(values.Min() * 10));
        var highTenths = Math.Max(lowTenths + 1, Math.Ceiling(values.Max() * 10));
        return (lowTenths / 10, highTenths / 10);
    }

    public static void Draw(Figure figure, IFigureCanvas canvas)
    {
        const double size = FigureText.Size;
        var columns = figure.Positions;
        var rows = figure.Curves;
        var frame = new CellFrame(figure, columns, [.. rows.Select(row => row.Style.Label)], top: 2.2 * size);
        canvas.Begin(figure.WidthPoints, frame.Height);
        canvas.Text(frame.Middle, 1.3 * size, figure.Y.TitleWithUnit, TextAnchor.Middle);
        var (low, high) = GetColorRange(figure);
        for (var i = 0; i < columns.Length; i++)
        {
            for (var j = 0; j < rows.Count; j++)
            {
                if (rows[j].At(columns[i]) is { Y: var value })
                {
                    var distanceFromBest = AreLowValuesDark(figure) ? high - value : value - low;
                    var (shade, ink) = GetCellColors(distanceFromBest / (high - low));
                    frame.Fill(canvas, i, j, shade);
                    canvas.CentredText(
                        frame.X(i), frame.Y(j), value.ToString("0.00", CultureInfo.InvariantCulture), TextAnchor.Middle,
                        ink);
                }
            }
        }

        frame.DrawLabels(canvas);
    }

    /// <summary>Returns a cell's shade and a text colour with a contrast of at least 4.5:1 (WCAG 2.1).</summary>
    /// <param name="share">The position on the colour scale, from 0 (lightest) to 1 (darkest).</param>
    public static (string Shade, string Ink) GetCellColors(double share)
    {
        var red = Interpolate(Lightest.Red, Darkest.Red, share);
        var green = Interpolate(Lightest.Green, Darkest.Green, share);
        var blue = Interpolate(Lightest.Blue, Darkest.Blue, share);
        var shade = string.Create(CultureInfo.InvariantCulture, $"#{red:X2}{green:X2}{blue:X2}");
        return (shade, ChooseTextColor(shade));
    }

    /// <summary>Returns the text colour with the higher contrast on a background given as #RRGGBB.</summary>
    public static string ChooseTextColor(string color)
    {
        // At this relative luminance (WCAG 2.1), black and white have the same contrast.
        const double equalContrast = 0.179;

        // The weights of red, green and blue are those of WCAG. The channels start at index 1, 3 and 5 of #RRGGBB.
        var luminance = (0.2126 * ReadChannel(1)) + (0.7152 * ReadChannel(3)) + (0.0722 * ReadChannel(5));
        return luminance < equalContrast ? LightInk : DarkInk;

        double ReadChannel(int start) =>
            ToLinear(int.Parse(color.AsSpan(start, 2), NumberStyles.HexNumber, CultureInfo.InvariantCulture));
    }

    private static string FormatTexColor((double Red, double Green, double Blue) color) =>
        FormattableString.Invariant($"rgb255=({color.Red},{color.Green},{color.Blue})");

    private static int Interpolate(double from, double to, double share) =>
        (int)Math.Round(from + ((to - from) * Math.Clamp(share, 0, 1)));

    /// <summary>
    /// Converts an sRGB channel (0 to 255) to linear intensity, with the constants of the sRGB standard.
    /// </summary>
    private static double ToLinear(int channel) =>
        channel / 255.0 <= 0.04045 ? channel / 255.0 / 12.92 : Math.Pow(((channel / 255.0) + 0.055) / 1.055, 2.4);
}
