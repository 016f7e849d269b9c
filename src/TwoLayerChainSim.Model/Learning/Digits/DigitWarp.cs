using System.Numerics;
using TwoLayerChainSim.Model.Learning.Data;

namespace TwoLayerChainSim.Model.Learning.Digits;

/// <summary>
/// A random distortion that imitates handwriting: an elastic deformation of the unit square (a smooth displacement
/// field, after Simard et al. 2003), then stretch, slant, rotation and shift onto the canvas.
/// </summary>
/// <remarks>Only + - * / are used, which give the same bits on every machine.</remarks>
internal sealed class DigitWarp
{
    /// <summary>The displacement field is given on a square grid of knots; this is their number per axis.</summary>
    private const int Knots = 4;

    private const float LargestDisplacement = 0.10f; // of a knot, as a fraction of the unit square's side
    private const float SmallestHeight = 17f; // of a digit, in pixels
    private const float LargestHeight = 21f;
    private const float LargestStretch = 0.25f; // relative difference of width and height
    private const float LargestSlant = 0.32f; // horizontal shift per unit of height
    private const float LargestHalfAngleTangent = 0.12f; // tan(angle / 2) for a rotation by 13.7 degrees
    private const float LargestShift = 1.2f; // of the digit's centre, in pixels

    private readonly Vector2[] _field = new Vector2[Knots * Knots];
    private float _xx, _xy, _yx, _yy; // the 2 × 2 matrix of the linear map
    private Vector2 _centre;

    /// <summary>Chooses a random distortion for the next image.</summary>
    /// <param name="canvas">The side length of the square image in pixels.</param>
    public void Randomise(RandomStream stream, int canvas)
    {
        for (var i = 0; i < _field.Length; i++)
        {
            _field[i] = new Vector2(stream.NextSigned(LargestDisplacement), stream.NextSigned(LargestDisplacement));
        }

        var height = stream.NextBetween(SmallestHeight, LargestHeight);
        var width = height * (1 + stream.NextSigned(LargestStretch));
        var slant = stream.NextSigned(LargestSlant);
        var halfAngleTangent = stream.NextSigned(LargestHalfAngleTangent);
        // The tangent half-angle formulas avoid trigonometric functions.
        var cosine = (1 - halfAngleTangent * halfAngleTangent) / (1 + halfAngleTangent * halfAngleTangent);
        var sine = 2 * halfAngleTangent / (1 + halfAngleTangent * halfAngleTangent);

        // The linear map is the matrix product rotation · slant · stretch.
        _xx = cosine * width;
        _xy = (cosine * -slant - sine) * height;
        _yx = sine * width;
        _yy = (sine * -slant + cosine) * height;
        var middle = (canvas - 1) * 0.5f;
        _centre = new Vector2(middle + stream.NextSigned(LargestShift), middle + stream.NextSigned(LargestShift));
    }

    /// <summary>Maps a point of the unit square to the canvas.</summary>
    public Vector2 Apply(Vector2 point)
    {
        var (x, y) = Displace(point);
        return new Vector2(_centre.X + _xx * x + _xy * y, _centre.Y + _yx * x + _yy * y);
    }

    /// <summary>Applies the elastic deformation and returns the point relative to the centre of the square.</summary>
    private (float X, float Y) Displace(Vector2 point)
    {
        // Interpolate the displacement between the four knots around the point.
        var (column, rightWeight) = FindKnot(point.X);
        var (row, lowerWeight) = FindKnot(point.Y);
        var first = row * Knots + column;
        var above = _field[first] * (1 - rightWeight) + _field[first + 1] * rightWeight;
        var below = _field[first + Knots] * (1 - rightWeight) + _field[first + Knots + 1] * rightWeight;
        return (
            point.X - 0.5f + above.X * (1 - lowerWeight) + below.X * lowerWeight,
            point.Y - 0.5f + above.Y * (1 - lowerWeight) + below.Y * lowerWeight);
    }

    /// <summary>Returns the knot before a coordinate and the weight of the next knot.</summary>
    /// <remarks>The weight rises from 0 to 1 along an S-shaped curve (smoothstep), so the field has no kinks.</remarks>
    private static (int Knot, float NextWeight) FindKnot(float coordinate)
    {
        var position = Math.Clamp(coordinate, 0f, 1f) * (Knots - 1);
        var knot = Math.Min((int)position, Knots - 2);
        var fraction = position - knot;
        return (knot, fraction * fraction * (3 - 2 * fraction));
    }
}
