using System.Numerics;
using System.Runtime.CompilerServices;
using TwoLayerChainSim.Model.Learning.Data;

namespace TwoLayerChainSim.Model.Learning.Digits;

/// <summary>A renderer of synthetic handwritten digits, with random style, distortion, pen width and noise.</summary>
/// <param name="size">The side of an image in pixels.</param>
internal sealed class DigitWriter(int size)
{
    private const float LargestJitter = 0.06f; // displacement of a stroke's point, as a fraction of the digit's size
    private const float ThinnestPen = 0.9f; // radius in pixels
    private const float ThickestPen = 1.9f;
    private const float PenVariation = 0.25f; // largest relative change of the pen's radius at each end of a stroke
    private const float LightestInk = 0.85f; // lowest pen pressure, as a fraction of full ink
    private const float Grain = 0.18f; // largest relative loss of ink in a pixel
    private const float StrayProbability = 0.25f; // probability that an image has a stray line besides the digit
    private const int StrayMargin = 3; // least distance in pixels from the image's edge to a stray line's start
    private const float LongestStray = 5; // pixels along each axis
    private const float StrayThickness = 0.7f; // relative to the pen

    private readonly DigitWarp _warp = new();
    private readonly DigitPen _pen = new(size);

    /// <summary>Writes a digit.</summary>
    /// <param name="digit">0 .. 9.</param>
    /// <param name="image">Receives the pixels; 255 is full ink.</param>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)] // Skips the much slower unoptimised JIT tier.
    public void Write(int digit, RandomStream stream, Span<byte> image)
    {
        _pen.Ink.Clear();
        _warp.Randomise(stream, canvas: size);
        var radius = stream.NextBetween(ThinnestPen, ThickestPen);
        var styles = DigitStrokes.Styles[digit];
        foreach (var stroke in styles[stream.NextInt(styles.Length)])
        {
            DrawStroke(stroke, radius, stream);
        }

        if (stream.NextDouble() < StrayProbability)
        {
            DrawStray(radius, stream);
        }

        var pressure = stream.NextBetween(LightestInk, 1f);
        for (var i = 0; i < image.Length; i++)
        {
            var ink = _pen.Ink[i];
            var intensity = ink > 0 ? ink * pressure * (1 - stream.NextBetween(0, Grain)) : 0;
            image[i] = (byte)(intensity * 255 + 0.5f);
        }
    }

    /// <summary>Draws a stroke with randomly displaced points and a pen radius that varies along it.</summary>
    private void DrawStroke(ImmutableArray<Vector2> stroke, float radius, RandomStream stream)
    {
        Span<Vector2> points = stackalloc Vector2[stroke.Length];
        for (var i = 0; i < stroke.Length; i++)
        {
            points[i] = _warp.Apply(
                stroke[i] + new Vector2(stream.NextSigned(LargestJitter), stream.NextSigned(LargestJitter)));
        }

        _pen.DrawCurve(
            points,
            startRadius: radius * (1 + stream.NextSigned(PenVariation)),
            endRadius: radius * (1 + stream.NextSigned(PenVariation)));
    }

    /// <summary>Draws a short line at a random position, as if from a neighbouring character.</summary>
    private void DrawStray(float radius, RandomStream stream)
    {
        var start = new Vector2(
            stream.NextBetween(StrayMargin, size - StrayMargin), stream.NextBetween(StrayMargin, size - StrayMargin));
        var end = start + new Vector2(stream.NextSigned(LongestStray), stream.NextSigned(LongestStray));
        _pen.DrawCurve([start, end], startRadius: radius * StrayThickness, endRadius: radius * StrayThickness);
    }
}
