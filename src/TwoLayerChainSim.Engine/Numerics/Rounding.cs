namespace TwoLayerChainSim.Engine.Numerics;

/// <summary>
/// Rounding of products, such as a share times a count, that tolerates floating-point error. For example, 0.55 × 100
/// evaluates to 55.00000000000001 and is rounded up to 55, not 56.
/// </summary>
internal static class Rounding
{
    /// <summary>The tolerated relative error of a product.</summary>
    private const double Tolerance = 1e-12;

    /// <summary>Rounds a product up to an integer.</summary>
    /// <param name="product">At least 0.</param>
    public static int Up(double product) => (int)Math.Ceiling(product * (1 - Tolerance));

    /// <summary>Rounds a product down to an integer.</summary>
    /// <param name="product">At least 0.</param>
    public static int Down(double product) => (int)Math.Floor(product * (1 + Tolerance));

    /// <summary>Rounds a product to the nearest integer, with halves rounded up.</summary>
    /// <param name="product">At least 0.</param>
    public static int Nearest(double product) =>
        (int)Math.Round(product * (1 + Tolerance), MidpointRounding.AwayFromZero);

    /// <summary>Converts a number with 15 digits, as it was typed. A cast would turn 0.3 into just under 0.3.</summary>
    public static decimal ToDecimal(double number) => decimal.Parse(
        number.ToString("G15", CultureInfo.InvariantCulture), NumberStyles.Float, CultureInfo.InvariantCulture);
}
