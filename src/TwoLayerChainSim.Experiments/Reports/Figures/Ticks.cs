namespace TwoLayerChainSim.Experiments.Reports.Figures;

/// <summary>The range of an axis and where its ticks are.</summary>
/// <param name="Minor">Ticks without a number.</param>
internal sealed record Ticks(double Low, double High, IReadOnlyList<double> Major, IReadOnlyList<double> Minor)
{
    /// <summary>Whether values are so far apart that a logarithmic axis shows them better.</summary>
    /// <param name="values">At least one value.</param>
    public static bool AreWide(IEnumerable<double> values)
    {
        const double logarithmicFrom = 20; // Below, curves are easier to compare by eye.
        return values.Min() is > 0 and var least && values.Max() / least >= logarithmicFrom;
    }

    /// <summary>Ticks at multiples of 1, 2 or 5 times a power of ten that enclose the data.</summary>
    /// <param name="intervals">Wanted number of intervals between ticks, at least 1.</param>
    public static Ticks Linear(double low, double high, int intervals)
    {
        Require.That(double.IsFinite(low) && double.IsFinite(high) && low <= high, $"[{low}, {high}] is not a range");
        var span = high > low ? high - low : Math.Max(Math.Abs(low), 1);
        var rough = span / intervals;
        var power = Math.Pow(10, Math.Floor(Math.Log10(rough)));
        var step = new[] { 1, 2, 5, 10 }.First(factor => factor * power >= rough * (1 - 1e-9)) * power;
        var first = (long)Math.Floor((low / step) + 1e-9);
        var last = Math.Max((long)Math.Ceiling((high / step) - 1e-9), first + 1);
        double[] major = [.. Enumerable.Range(0, (int)(last - first) + 1).Select(i => Clean((first + i) * step, power))];
        return new Ticks(major[0], major[^1], major, []);
    }

    /// <summary>
    /// A logarithmic axis between 1, 2 or 5 times powers of ten that enclose the data; all of these have a number when the
    /// data spans at most two decades, else only the powers.
    /// </summary>
    /// <param name="low">Smallest value, above 0.</param>
    public static Ticks Logarithmic(double low, double high)
    {
        Require.That(low > 0 && low <= high && double.IsFinite(high), $"[{low}, {high}] is not a range of positive numbers");
        var firstPower = (int)Math.Floor(Math.Log10(low));
        var lastPower = (int)Math.Ceiling(Math.Log10(high) + 1e-12);
        double[] Multiples(params int[] factors) =>
        [
            .. Enumerable.Range(firstPower, lastPower - firstPower + 1)
                .SelectMany(power => factors.Select(factor => factor * Math.Pow(10, power))),
        ];
        var ends = Multiples(1, 2, 5);
        var from = ends.Last(tick => tick <= low * (1 + 1e-9));
        var to = ends.First(tick => tick >= high * (1 - 1e-9) && tick > from);
        var numbered = high / low <= 100 ? ends : Multiples(1);
        double[] major = [.. numbered.Where(tick => tick >= from && tick <= to)];
        double[] minor = [.. Multiples(1, 2, 3, 4, 5, 6, 7, 8, 9).Where(tick => tick >= from && tick <= to && !major.Contains(tick))];
        return new Ticks(from, to, major, minor);
    }

    /// <summary>Removes the rounding of a product: 3 · 0.1 becomes 0.3.</summary>
    private static double Clean(double value, double power)
    {
        var digits = Math.Clamp(1 - (int)Math.Floor(Math.Log10(power)), 0, 15);
        return Math.Round(value, digits) + 0.0;
    }
}

/// <summary>The axes of a figure: the same in SVG and in LaTeX.</summary>
internal static class FigureTicks
{
    /// <summary>On a logarithmic axis an interval reaches at most this factor below the smallest mean.</summary>
    private const double MostBelow = 10;

    private const int IntervalsInOneColumn = 5;
    private const int IntervalsInTwoColumns = 10;

    /// <summary>Ticks of the horizontal axis; between whole numbers no tick has a fraction.</summary>
    public static Ticks OfX(Figure figure)
    {
        var positions = figure.Positions;
        Require.That(positions.Length > 0, $"figure {figure.Id} has no point");
        if (figure is { Form: FigureForm.Bars or FigureForm.Stacks, X.Names.Length: > 0 and var names })
        {
            return new(0.5, names + 0.5, [.. Enumerable.Range(1, names)], []);
        }

        var most = figure.WidthMillimetres == Figure.OneColumn ? IntervalsInOneColumn : IntervalsInTwoColumns;
        var intervals = positions.All(double.IsInteger) ? Math.Clamp(positions[^1] - positions[0], 1, most) : most;
        var ticks = Of(positions, figure.X.IsLogarithmic, (int)intervals);
        return figure.Form is FigureForm.Bars or FigureForm.Stacks ? AroundBars(ticks, positions[0], positions[^1]) : ticks;
    }

    /// <summary>Ticks of the vertical axis, which shows the means and their intervals as far as the quantity can reach.</summary>
    public static Ticks OfY(Figure figure)
    {
        var axis = figure.Y;
        var points = figure.Curves.SelectMany(curve => curve.Points).ToArray();
        var lowest = axis.IsLogarithmic ? points.Min(point => point.Y) / MostBelow : axis.Lowest;
        var ends = points
            .SelectMany(point => new[] { point.Estimate.Low ?? point.Y, point.Estimate.High ?? point.Y })
            .Select(end => Math.Clamp(end, lowest, axis.Highest));
        double[] feet = figure.Form switch
        {
            FigureForm.Bars => [0],
            FigureForm.Stacks => [0, .. figure.Positions.Select(x => figure.Curves.Sum(curve => curve.At(x)?.Y ?? 0))],
            _ => [],
        };
        return Of([.. points.Select(point => point.Y), .. ends, .. feet], axis.IsLogarithmic, IntervalsInOneColumn);
    }

    /// <summary>Bars need half a step beside the first and the last one, and a tick only where there is one.</summary>
    private static Ticks AroundBars(Ticks ticks, double first, double last) =>
        new(first - 0.5, last + 0.5, [.. ticks.Major.Where(tick => tick >= first && tick <= last)], []);

    private static Ticks Of(double[] values, bool isLogarithmic, int intervals) => isLogarithmic
        ? Ticks.Logarithmic(values.Min(), values.Max())
        : Ticks.Linear(values.Min(), values.Max(), intervals);
}
