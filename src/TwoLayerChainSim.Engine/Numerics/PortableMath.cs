using System.Runtime.CompilerServices;
using System.Runtime.Intrinsics;

namespace TwoLayerChainSim.Engine.Numerics;

/// <summary>
/// Exponentials and dot products that give the same bits on every machine, because they use the same operations in the
/// same order with any vector instruction set. The versions in .NET's TensorPrimitives do not guarantee this.
/// </summary>
internal static class PortableMath
{
    /// <summary>The number of floats in a 256-bit vector.</summary>
    private const int Lanes = 8;

    /// <summary>
    /// Adding this constant rounds a double of magnitude below 2^51 to an integer, because the sum has no bits left for
    /// a fraction. The integer ends up in the low bits of the sum's mantissa.
    /// </summary>
    private const double RoundingConstant = 1.5 * (1L << 52);

    private const double NaturalLogarithmOf2 = 0.6931471805599453;

    /// <summary>The Taylor coefficients of the exponential, highest degree first: 1/8!, 1/7!, ..., 1/0!.</summary>
    private static ReadOnlySpan<double> TaylorCoefficients =>
        [1.0 / 40320, 1.0 / 5040, 1.0 / 720, 1.0 / 120, 1.0 / 24, 1.0 / 6, 1.0 / 2, 1, 1];

    /// <summary>Replaces each value by e^value.</summary>
    /// <param name="values">Values that are at most 0, or NaN. The method does not guard against overflow.</param>
    public static void Exp(Span<float> values)
    {
        for (; values.Length >= Lanes; values = values[Lanes..])
        {
            Exp(Vector256.Create<float>(values)).CopyTo(values);
        }

        Span<float> rest = stackalloc float[Lanes];
        values.CopyTo(rest);
        Exp(Vector256.Create<float>(rest)).CopyTo(rest);
        rest[..values.Length].CopyTo(values);
    }

    /// <summary>Returns the dot product Σ x·y, accumulated in double precision.</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)] // Skips the much slower unoptimised JIT tier.
    public static double Dot(ReadOnlySpan<float> x, ReadOnlySpan<float> y)
    {
        Require.That(x.Length == y.Length, $"{x.Length} and {y.Length} values have no product");
        var sums = Vector256<double>.Zero;
        var i = 0;
        for (; i + Lanes <= x.Length; i += Lanes)
        {
            var (lowerX, upperX) = Vector256.Widen(Vector256.Create(x[i..]));
            var (lowerY, upperY) = Vector256.Widen(Vector256.Create(y[i..]));
            sums = sums + (lowerX * lowerY) + (upperX * upperY);
        }

        var sum = sums[0] + sums[1] + sums[2] + sums[3];
        for (; i < x.Length; i++)
        {
            sum += (double)x[i] * y[i];
        }

        return sum;
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private static Vector256<float> Exp(Vector256<float> values)
    {
        var (lower, upper) = Vector256.Widen(values);
        return Vector256.Narrow(Exp(lower), Exp(upper));
    }

    /// <summary>
    /// Computes e^x as 2^n·e^r, where n is the integer nearest to x/ln 2 and r = x − n·ln 2. The remainder r is so
    /// small that the Taylor series of e^r is accurate to 3e-10.
    /// </summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private static Vector256<double> Exp(Vector256<double> x)
    {
        // Clamp at −200: e^−200 is already 0 as a float, and n stays within the exponent range.
        var xOverLn2 = Vector256.Max(x, Vector256.Create(-200.0)) * (1 / NaturalLogarithmOf2);
        var nInLowBits = xOverLn2 + Vector256.Create(RoundingConstant);
        var n = nInLowBits - Vector256.Create(RoundingConstant);
        var r = (xOverLn2 - n) * NaturalLogarithmOf2;

        // Horner's method.
        var series = Vector256.Create(TaylorCoefficients[0]);
        foreach (var coefficient in TaylorCoefficients[1..])
        {
            series = (series * r) + Vector256.Create(coefficient);
        }

        // Multiply by 2^n by adding n to the exponent field, which begins at bit 52 of a double.
        return (series.AsInt64() + (nInLowBits.AsInt64() << 52)).AsDouble();
    }
}
