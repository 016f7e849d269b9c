namespace TwoLayerChainSim.Experiments.Reports.Figures;

/// <summary>The range and the tick positions of an axis.</summary>
/// <param name="Major">The labelled ticks.</param>
/// <param name="Minor">The unlabelled ticks.</param>
internal sealed record Ticks(double Low, double High, IReadOnlyList<double> Major, IReadOnlyList<double> Minor)
{
    /// <summary>Relative tolerance for rounding errors when a value is compared with a tick.</summary>
    private const double Tolerance = 1e-9;

    /// <summary>Returns whether the values are positive and span enough to need a logarithmic axis.</summary>
    /// <param name="values">At least one value.</param>
    public static bool AreWide(IEnumerable<double> values)
    {
        const double minimumRatio = 20;
        var minimum = values.Min();
        return minimum > 0 && values.Max() / minimum >= minimumRatio;
    }

    /// <summary>Creates ticks that enclose a range, spaced by 1, 2 or 5 times a power of ten.</summary>
    /// <param name="intervals">The desired number of intervals between ticks, at least 1.</param>
    public static Ticks Linear(double low, double high, int intervals)
    {
        Require.That(double.IsFinite(low) && double.IsFinite(high) && low <= high, $"[{low}, {high}] is not a range");
        var span = high > low ? high - low : Math.Max(Math.Abs(low), 1);
        var roughStep = span / intervals;
        var power = Math.Pow(10, Math.Floor(Math.Log10(roughStep)));
        var step = new[] { 1, 2, 5, 10 }.First(factor => factor * power >= roughStep * (1 - Tolerance)) * power;
        var first = (long)Math.Floor((low / step) + Tolerance);
        var last = Math.Max((long)Math.Ceiling((high / step) - Tolerance), first + 1);
        double[] major =
            [.. Enumerable.Range(0, (int)(last - first) + 1).Select(i => RoundTick((first + i) * step, power))];
        return new Ticks(major[0], major[^1], major, []);
    }

    /// <summary>
    /// Creates logarithmic ticks that enclose a range and end at 1, 2 or 5 times a power of ten. Up to two decades, all
    /// such values are labelled; over a wider range only the powers of ten are.
    /// </summary>
    /// <param name="low">Smallest value, above 0.</param>
    public static Ticks Logarithmic(double low, double high)
    {
        Require.That(
            low > 0 && low <= high && double.IsFinite(high), $"[{low}, {high}] is not a range of positive numbers");
        var firstPower = (int)Math.Floor(Math.Log10(low));
        var lastPower = (int)Math.Ceiling(Math.Log10(high) + 1e-12);
        double[] Multiples(params int[] factors) =>
        [
            .. Enumerable.Range(firstPower, lastPower - firstPower + 1)
                .SelectMany(power => factors.Select(factor => factor * Math.Pow(10, power))),
        ];
        var ends = Multiples(1, 2, 5);
        var from = ends.Last(tick => tick <= low * (1 + Tolerance));
        var to = ends.First(tick => tick >= high * (1 - Tolerance) && tick > from);
        var labelled = high / low <= 100 ? ends : Multiples(1);
        double[] major = [.. labelled.Where(tick => tick >= from && tick <= to)];
        double[] minor =
        [
            .. Multiples(1, 2, 3, 4, 5, 6, 7, 8, 9).Where(tick => tick >= from && tick <= to && !major.Contains(tick)),
        ];
        return new Ticks(from, to, major, minor);
    }

    /// <summary>Removes floating-point error (3 · 0.1 becomes 0.3) and negative zero.</summary>
    private static double RoundTick(double value, double power)
    {
        var digits = Math.Clamp(1 - (int)Math.Floor(Math.Log10(power)), 0, 15);
        return Math.Round(value, digits) + 0.0;
    }
}

/// <summary>The choice of ticks for a figure's axes, shared by the picture and LaTeX writers.</summary>
internal static class FigureTicks
{
    /// <summary>On a logarithmic axis, intervals are clipped at the smallest mean divided by this factor.</summary>
    private const double LowerClipFactor = 10;

    private const int IntervalsInOneColumn = 5;
    private const int IntervalsInTwoColumns = 10;

    /// <summary>Returns the ticks of the x axis. If all x values are integers, so are the ticks.</summary>
    public static Ticks ChooseX(Figure figure)
    {
        var positions = figure.Positions;
        Require.That(positions.Length > 0, $"figure {figure.Id} has no point");
        if (figure is { Form: FigureForm.Bars or FigureForm.Stacks, X.Names.Length: > 0 and var names })
        {
            return new(0.5, names + 0.5, [.. Enumerable.Range(1, names)], []);
        }

        var maximumIntervals =
            figure.WidthMillimetres == Figure.OneColumn ? IntervalsInOneColumn : IntervalsInTwoColumns;
        var intervals = positions.All(double.IsInteger)
            ? Math.Clamp(positions[^1] - positions[0], 1, maximumIntervals)
            : maximumIntervals;
        var ticks = Enclose(positions, figure.X.IsLogarithmic, (int)intervals);
        return figure.Form is FigureForm.Bars or FigureForm.Stacks
            ? PadForBars(ticks, positions[0], positions[^1])
            : ticks;
    }

    /// <summary>
    /// Returns the ticks of the y axis, which covers the means, their intervals and the full height of bars.
    /// </summary>
    public static Ticks ChooseY(Figure figure)
    {
        var axis = figure.Y;
        var points = figure.Curves.SelectMany(curve => curve.Points).ToArray();
        var lowest = axis.IsLogarithmic ? points.Min(point => point.Y) / LowerClipFactor : axis.Lowest;
        var ends = points
            .SelectMany(point => new[] { point.Estimate.Low ?? point.Y, point.Estimate.High ?? point.Y })
            .Select(end => Math.Clamp(end, lowest, axis.Highest));
        double[] barEnds = figure.Form switch
        {
            FigureForm.Bars => [0],
            FigureForm.Stacks => [0, .. figure.Positions.Select(x => figure.Curves.Sum(curve => curve.At(x)?.Y ?? 0))],
            _ => [],
        };
        return Enclose(
            [.. points.Select(point => point.Y), .. ends, .. barEnds, .. figure.Targets], axis.IsLogarithmic,
            IntervalsInOneColumn);
    }

    /// <summary>Extends the axis by half a step around the outer bars and drops the ticks beyond them.</summary>
    private static Ticks PadForBars(Ticks ticks, double first, double last) =>
        new(first - 0.5, last + 0.5, [.. ticks.Major.Where(tick => tick >= first && tick <= last)], []);

    private static Ticks Enclose(double[] values, bool isLogarithmic, int intervals) => isLogarithmic
        ? Ticks.Logarithmic(values.Min(), values.Max())
        : Ticks.Linear(values.Min(), values.Max(), intervals);
}
