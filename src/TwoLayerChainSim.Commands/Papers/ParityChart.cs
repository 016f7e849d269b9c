namespace TwoLayerChainSim.Commands.Papers;

/// <summary>Draws simulated against reference values, with the line on which both are equal.</summary>
internal static class ParityChart
{
    /// <summary>Creates the figure, with logarithmic axes.</summary>
    public static Figure Create(
        string id, string title, string description, FigureAxis reference, FigureAxis simulated, params Curve[] marks)
    {
        double[] references = [.. marks.SelectMany(curve => curve.Points).Select(point => point.X)];
        double[] ends = [references.Min(), references.Max()];
        var equal = CurveChart.Curve("equal", color: 4, CurveLine.Dashed, ends.Zip(ends)) with { HasMarkers = false };
        return CurveChart.Create(
            id, title, description, reference with { IsLogarithmic = true }, simulated with { IsLogarithmic = true },
            [.. marks, equal]);
    }

    /// <summary>Creates markers that no line joins.</summary>
    public static Curve Mark(
        string name, int color, IEnumerable<(double Reference, double Simulated)> points, bool isOpen = false) =>
        CurveChart.Curve(name, color, isOpen ? CurveLine.Dashed : CurveLine.Solid, points.Order()) with
        {
            HasLine = false,
        };
}
