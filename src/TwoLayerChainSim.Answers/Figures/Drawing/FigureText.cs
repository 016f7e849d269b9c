namespace TwoLayerChainSim.Answers.Figures.Drawing;

/// <summary>Text in figures: the font size, the format of tick labels, and an estimate of text width.</summary>
internal static class FigureText
{
    /// <summary>Size of all text in figures, in points.</summary>
    public const double Size = 8;

    private const string Superscripts = "⁰¹²³⁴⁵⁶⁷⁸⁹";

    /// <summary>The width assumed for characters outside <see cref="Advances"/>.</summary>
    private const int DefaultAdvance = 838;

    /// <summary>
    /// The advance width of each ASCII character from space to tilde, in thousandths of the font size. The font is
    /// DejaVu Sans, the widest common fallback for Helvetica.
    /// </summary>
    private static readonly int[] Advances =
    [
        318, 401, 460, 838, 636, 950, 780, 275, 390, 390, 500, 838, 318, 361, 318, 337, 636, 636, 636, 636,
        636, 636, 636, 636, 636, 636, 337, 337, 838, 838, 838, 531, 1000, 684, 686, 698, 770, 632, 575, 775,
        752, 295, 295, 656, 557, 863, 748, 787, 603, 787, 695, 635, 611, 732, 684, 989, 685, 611, 685, 390,
        337, 390, 838, 500, 500, 613, 635, 550, 635, 615, 352, 635, 634, 278, 278, 579, 278, 974, 634, 612,
        635, 635, 411, 521, 392, 634, 592, 818, 592, 592, 525, 636, 337, 636, 838,
    ];

    /// <summary>
    /// Formats a tick value: as a decimal for magnitudes in [0.001, 100 000), otherwise with a power of ten.
    /// </summary>
    public static string FormatTick(double value)
    {
        var magnitude = Math.Abs(value);
        if (magnitude == 0 || magnitude is >= 0.001 and < 100_000)
        {
            return value.ToString("0.######", CultureInfo.InvariantCulture).Replace('-', '−');
        }

        // Rounding error may make Log10(100000) slightly less than 5. Adding 1e-9 makes Floor return 5, not 4.
        var power = (int)Math.Floor(Math.Log10(magnitude) + 1e-9);
        var digits = Math.Abs(power).ToString(CultureInfo.InvariantCulture).Select(digit => Superscripts[digit - '0']);
        var exponent = (power < 0 ? "⁻" : string.Empty) + string.Concat(digits);
        var mantissa = Math.Round(value / Math.Pow(10, power), 6);
        return mantissa == 1 ? $"10{exponent}" : $"{FormatTick(mantissa)}·10{exponent}";
    }

    /// <summary>Returns the label of a line that marks a target value.</summary>
    public static string FormatTarget(double value, FigureAxis axis)
    {
        var name = axis.OtherTarget is { } other && other.Value == value ? other.Name : axis.TargetName;
        return $"{name} {FormatTick(value)}" + (axis.Unit == "1" ? "" : $" {axis.Unit}");
    }

    /// <summary>Returns an upper estimate of the width of a text in common fonts, in points.</summary>
    public static double Width(string text) =>
        Size / 1000 * text.Sum(
            character => character is >= ' ' and <= '~' ? Advances[character - ' '] : DefaultAdvance);
}
