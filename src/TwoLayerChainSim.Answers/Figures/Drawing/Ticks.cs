namespace TwoLayerChainSim.Answers.Figures.Drawing;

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

        // A single value spans nothing, so its magnitude, at least 1, sets the scale of the step.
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
    /// Creates a logarithmic axis that encloses a range. Both ends of the axis are 1, 2 or 5 times a power of ten. If
    /// the range spans at most a factor of 100, all such values are labelled. Otherwise only the powers of ten are.
    /// </summary>
    /// <param name="low">Smallest value, above 0.</param>
    public static Ticks Logarithmic(double low, double high)
    {
        Require.That(
            low > 0 && low <= high && double.IsFinite(high), $"[{low}, {high}] is not a range of positive numbers");
        var firstPower = (int)Math.Floor(Math.Log10(low));

        // The tiny addend gives an exact power of ten one more decade, so that a tick above it exists.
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

    /// <summary>Creates the ticks of a symmetric-logarithmic axis: zero, and powers of ten on either side.</summary>
    /// <param name="linearLimit">The magnitude of the ticks next to zero, a power of ten.</param>
    public static Ticks SymmetricLogarithmic(double low, double high, double linearLimit)
    {
        var positive = CreateSide(high);
        var negative = CreateSide(-low);
        double[] major = [.. negative.Major.Reverse().Select(tick => -tick), 0, .. positive.Major];
        var lowEnd = 0 - negative.End; // Unlike a unary minus, this never gives negative zero.
        return new Ticks(lowEnd, positive.End, major, Minor: []);

        // Returns the distance from zero at which one side of the axis ends, and the powers of ten up to there.
        (double End, IReadOnlyList<double> Major) CreateSide(double extent)
        {
            if (extent <= 0)
            {
                return (0, []);
            }

            var end = extent <= linearLimit ? linearLimit : Logarithmic(linearLimit, extent).High;
            var decades = (int)Math.Floor(Math.Log10(end / linearLimit) + Tolerance);
            return (end, [.. Enumerable.Range(0, decades + 1).Select(decade => linearLimit * Math.Pow(10, decade))]);
        }
    }

    /// <summary>Removes floating-point error (3 · 0.1 becomes 0.3) and negative zero.</summary>
    /// <param name="power">The power of ten of which the tick is a multiple.</param>
    private static double RoundTick(double value, double power)
    {
        // Keep one decimal more than the power of ten has. Math.Round accepts at most 15 decimals.
        var digits = Math.Clamp(1 - (int)Math.Floor(Math.Log10(power)), 0, 15);
        return Math.Round(value, digits) + 0.0; // Adding zero turns negative zero into zero.
    }
}

/// <summary>The choice of ticks for a figure's axes, shared by the picture and LaTeX writers.</summary>
internal static class FigureTicks
{
    /// <summary>
    /// On a logarithmic axis, confidence intervals are clipped at the smallest mean divided by this factor.
    /// </summary>
    private const double LowerClipFactor = 10;

    // The desired number of intervals between ticks, on an axis with little room and on one with much room.
    private const int FewIntervals = 5;
    private const int ManyIntervals = 10;

    /// <summary>Returns the ticks of the x axis. If all x values are integers, so are the ticks.</summary>
    public static Ticks ChooseX(Figure figure)
    {
        var positions = figure.Positions;
        Require.That(positions.Length > 0, $"figure {figure.Id} has no point");
        var hasBars = figure.Form is FigureForm.Bars or FigureForm.Stacks;
        var categories = figure.X.Names.Length;
        if (hasBars && categories > 0)
        {
            // The categories stand at 1, 2, 3 and so on. The axis extends half a step beyond the outer ones.
            var end = categories + 0.5 + (categories * TargetLabel.GetMargin(figure));
            return new Ticks(0.5, end, Major: [.. Enumerable.Range(1, categories)], Minor: []);
        }

        // An axis that names a second position would suggest that there is a result for it.
        if (positions is [> 0 and var only] && !hasBars && figure.X.Includes.IsEmpty)
        {
            return new Ticks(only / 2, only * (figure.X.IsLogarithmic ? 2 : 1.5), Major: [only], Minor: []);
        }

        // Labels such as "200 Mbit/s" need more room than numbers.
        var isCrowded = figure.WidthMillimetres == Figure.OneColumn || figure.X.HasUnitPrefixes;
        var maximumIntervals = isCrowded ? FewIntervals : ManyIntervals;
        var intervals = positions.All(double.IsInteger)
            ? Math.Clamp(positions[^1] - positions[0], 1, maximumIntervals)
            : maximumIntervals;
        var ticks = Enclose([.. positions, .. figure.X.Includes], figure.X.IsLogarithmic, (int)intervals);
        if (figure.X.HasUnitPrefixes && figure.X.IsLogarithmic && ticks.Major.Count > maximumIntervals + 1)
        {
            // The labelled ticks are 1, 2, 5, 10 and so on, or powers of ten. Every second one is enough.
            ticks = ticks with { Major = [.. ticks.Major.Where((_, i) => i % 2 == 0)] };
        }

        return hasBars ? PadForBars(ticks, positions[0], positions[^1]) : ticks;
    }

    /// <summary>
    /// Returns the ticks of the y axis. It covers the means, their confidence intervals, the whole bars and the
    /// targets.
    /// </summary>
    public static Ticks ChooseY(Figure figure)
    {
        var axis = figure.Y;
        var points = figure.Curves.SelectMany(curve => curve.Points).ToArray();
        var lowest = axis.IsLogarithmic ? points.Min(point => point.Y) / LowerClipFactor : axis.Lowest;
        var intervalEnds = points.SelectMany(point => point.GetDrawnValues())
            .Select(end => Math.Clamp(end, lowest, axis.Highest));
        double[] barEnds = figure.Form switch
        {
            FigureForm.Bars => [0],
            FigureForm.Stacks => [0, .. figure.Positions.Select(x => figure.Curves.Sum(curve => curve.At(x)?.Y ?? 0))],
            _ => [.. axis.Includes],
        };
        double[] covered = [.. points.Select(point => point.Y), .. intervalEnds, .. barEnds, .. figure.Targets];

        if (axis.Column == Metrics.Accuracy.Name || axis.Column == Metrics.BalancedAccuracy.Name)
        {
            // On a narrower axis, noise looks like a collapse.
            const double MinSpan = 0.2;
            covered = [.. covered, Math.Max(0, covered.Max() - MinSpan), Math.Max(MinSpan, covered.Max())];
        }

        return axis.LinearLimit is { } linearLimit
            ? Ticks.SymmetricLogarithmic(covered.Min(), covered.Max(), linearLimit)
            : Enclose(covered, axis.IsLogarithmic, FewIntervals);
    }

    /// <summary>Extends the axis by half a step around the outer bars and drops the ticks beyond them.</summary>
    private static Ticks PadForBars(Ticks ticks, double first, double last) =>
        new(first - 0.5, last + 0.5, [.. ticks.Major.Where(tick => tick >= first && tick <= last)], []);

    private static Ticks Enclose(double[] values, bool isLogarithmic, int intervals) => isLogarithmic
        ? Ticks.Logarithmic(values.Min(), values.Max())
        : Ticks.Linear(values.Min(), values.Max(), intervals);
}
