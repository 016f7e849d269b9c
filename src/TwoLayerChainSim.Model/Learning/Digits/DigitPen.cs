using System.Numerics;
using System.Runtime.CompilerServices;
using System.Runtime.Intrinsics;

namespace TwoLayerChainSim.Model.Learning.Digits;

/// <summary>A pen that draws anti-aliased curves on a square greyscale canvas: 0 is paper, 1 is full ink.</summary>
/// <param name="size">The side of the canvas in pixels.</param>
internal sealed class DigitPen(int size)
{
    private const int CurveSteps = 5; // straight segments between two consecutive points of a curve

    // Padded by one SIMD vector, because DrawSegment reads and writes whole vectors and may reach past the last pixel.
    private readonly float[] _ink = new float[size * size + Vector256<float>.Count];

    /// <summary>The ink of every pixel, row major, [0, 1].</summary>
    public Span<float> Ink => _ink.AsSpan(0, size * size);

    /// <summary>Draws the smooth curve (Catmull and Rom 1974) through the points.</summary>
    /// <param name="points">Points on the canvas, at least two.</param>
    /// <param name="startRadius">Half the width of the line at its start, in pixels.</param>
    /// <param name="endRadius">Half the width of the line at its end, in pixels.</param>
    public void DrawCurve(ReadOnlySpan<Vector2> points, float startRadius, float endRadius)
    {
        var from = points[0];
        var steps = (points.Length - 1) * CurveSteps;
        for (var step = 1; step <= steps; step++)
        {
            var to = Interpolate(points, step);
            DrawSegment(from, to, startRadius + (endRadius - startRadius) * step / steps);
            from = to;
        }
    }

    /// <summary>Returns the point of the Catmull-Rom spline after a number of steps.</summary>
    private static Vector2 Interpolate(ReadOnlySpan<Vector2> points, int step)
    {
        // A piece is the stretch of the curve between two consecutive points, p1 and p2. It is a cubic polynomial that
        // runs from p1 to p2 as t goes from 0 to 1. The slope at a point is half the vector from the previous point to
        // the next.
        var piece = Math.Min(step / CurveSteps, points.Length - 2);
        var t = step / (float)CurveSteps - piece;
        var p1 = points[piece];
        var p2 = points[piece + 1];
        var p0 = piece > 0 ? points[piece - 1] : p1;
        var p3 = piece + 2 < points.Length ? points[piece + 2] : p2;
        var slope1 = (p2 - p0) * 0.5f;
        var slope2 = (p3 - p1) * 0.5f;
        var cubicCoefficient = (p1 - p2) * 2 + slope1 + slope2;
        var quadraticCoefficient = (p2 - p1) * 3 - slope1 * 2 - slope2;
        return ((cubicCoefficient * t + quadraticCoefficient) * t + slope1) * t + p1;
    }

    /// <summary>
    /// Draws a straight segment. A pixel gets full ink up to a distance of radius - 0.5 from the segment, and the ink
    /// fades linearly to none at radius + 0.5. A pixel that is already darker keeps its ink.
    /// </summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)] // Skips the much slower unoptimised JIT tier.
    private void DrawSegment(Vector2 from, Vector2 to, float radius)
    {
        var reach = radius + 0.5f;
        var left = Math.Max(0, (int)(Math.Min(from.X, to.X) - reach));
        var right = Math.Min(size - 1, (int)(Math.Max(from.X, to.X) + reach) + 1);
        var top = Math.Max(0, (int)(Math.Min(from.Y, to.Y) - reach));
        var bottom = Math.Min(size - 1, (int)(Math.Max(from.Y, to.Y) + reach) + 1);
        var lengthX = to.X - from.X;
        var lengthY = to.Y - from.Y;
        var lengthSquared = lengthX * lengthX + lengthY * lengthY;
        var inverseLengthSquared = lengthSquared > 0 ? 1 / lengthSquared : 0;
        for (var y = top; y <= bottom; y++)
        {
            var offsetY = Vector256.Create(y - from.Y);
            for (var x = left; x <= right; x += Vector256<float>.Count)
            {
                var columns = Vector256.CreateSequence((float)x, 1);
                var offsetX = columns - Vector256.Create(from.X);

                // Project each pixel onto the segment: 0 is its start, 1 its end.
                var along = Vector256.Clamp(
                    (offsetX * lengthX + offsetY * lengthY) * inverseLengthSquared, Vector256<float>.Zero,
                    Vector256<float>.One);
                var distanceX = offsetX - along * lengthX;
                var distanceY = offsetY - along * lengthY;
                var distanceSquared = distanceX * distanceX + distanceY * distanceY;

                // Lanes past the right edge must stay unchanged: they may belong to the next row.
                var isInReach = Vector256.LessThan(distanceSquared, Vector256.Create(reach * reach))
                    & Vector256.LessThanOrEqual(columns, Vector256.Create((float)right));
                ref var pixels = ref _ink[y * size + x];
                var ink = Vector256.LoadUnsafe(ref pixels);
                var drawn = Vector256.Max(
                    ink,
                    Vector256.Min(Vector256<float>.One, Vector256.Create(reach) - Vector256.Sqrt(distanceSquared)));
                Vector256.ConditionalSelect(isInReach, drawn, ink).StoreUnsafe(ref pixels);
            }
        }
    }
}
