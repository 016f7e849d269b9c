namespace TwoLayerChainSim.Commands.Papers;

/// <summary>
/// The results along a figure's x axis under one reading, that is, one interpretation of a paper. They are used both to
/// draw curves and to check claims.
/// </summary>
/// <typeparam name="T">The result at one x position.</typeparam>
/// <param name="Name">The name of the reading, e.g. <c>as published</c>.</param>
/// <param name="Points">Pairs of an x position and the result there, by increasing x.</param>
internal sealed record Reading<T>(string Name, IReadOnlyList<(double X, T At)> Points)
{
    public Reading(string name, IEnumerable<double> positions, Func<double, T> evaluate)
        : this(name, [.. positions.Select(x => (x, evaluate(x)))])
    {
    }

    /// <summary>Creates the curve of a quantity, without the points where the quantity is null.</summary>
    public Curve Curve(string label, int color, CurveLine line, Func<T, double?> quantity) =>
        CurveChart.Curve(label, color, line, Values(quantity));

    /// <summary>Returns the shape (rises and falls) of a quantity's curve.</summary>
    public Shape Shape(Func<T, double?> quantity) => new(Values(quantity));

    private IEnumerable<(double X, double Y)> Values(Func<T, double?> quantity) =>
        from point in Points
        let y = quantity(point.At)
        where y is not null
        select (point.X, y.Value);
}

/// <summary>Extension methods for the readings of a figure.</summary>
internal static class Readings
{
    /// <summary>Checks under each reading that a quantity's curve has the shape that the paper claims.</summary>
    /// <param name="source">The place of the claim in the paper.</param>
    /// <param name="says">The claim, in one sentence.</param>
    /// <param name="claimed">The claimed course (shape) of the curve, such as <c>Course.RisesThenFalls</c>.</param>
    public static Claim Claim<T>(
        this IEnumerable<Reading<T>> readings, string source, string says, Course claimed, Func<T, double?> quantity) =>
        new Claim(
            source, says, "shape of the curve",
            [.. readings.Select(reading => reading.Shape(quantity).Judge(reading.Name, claimed))]);
}
