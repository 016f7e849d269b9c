using System.Numerics;
using System.Runtime.CompilerServices;

namespace TwoLayerChainSim.Model.Learning;

/// <summary>A renderer of synthetic handwritten digits, with random style, distortion, pen width and noise.</summary>
internal sealed class DigitWriter(int size)
{
    private const float LargestJitter = 0.06f; // largest displacement of a point of a stroke, share of the unit square
    private const float ThinnestPen = 0.9f; // radius in pixels
    private const float ThickestPen = 1.9f;
    private const float PenVariation = 0.25f; // of the radius between the two ends of a stroke
    private const float LightestInk = 0.85f;
    private const float StrayShare = 0.25f; // probability that an image has a stray line
    private const float Grain = 0.18f; // largest relative loss of ink in a pixel

    private readonly DigitWarp _warp = new();
    private readonly DigitPen _pen = new(size);

    /// <summary>Writes a digit.</summary>
    /// <param name="digit">0 .. 9.</param>
    /// <param name="image">Receives the pixels; 255 is full ink.</param>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)] // Skips the much slower unoptimised JIT tier.
    public void Write(int digit, RandomStream stream, Span<byte> image)
    {
        _pen.Ink.Clear();
        _warp.Draw(stream, size);
        var radius = stream.NextBetween(ThinnestPen, ThickestPen);
        var styles = DigitStrokes.Styles[digit];
        foreach (var stroke in styles[stream.NextInt(styles.Length)])
        {
            Draw(stroke, radius, stream);
        }

        if (stream.NextDouble() < StrayShare)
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

    private void Draw(ImmutableArray<Vector2> stroke, float radius, RandomStream stream)
    {
        Span<Vector2> points = stackalloc Vector2[stroke.Length];
        for (var i = 0; i < stroke.Length; i++)
        {
            points[i] = _warp.Apply(
                stroke[i] + new Vector2(stream.NextSigned(LargestJitter), stream.NextSigned(LargestJitter)));
        }

        _pen.DrawCurve(
            points,
            radius * (1 + stream.NextSigned(PenVariation)),
            radius * (1 + stream.NextSigned(PenVariation)));
    }

    /// <summary>Draws a short line at a random position, as if from a neighbouring character.</summary>
    private void DrawStray(float radius, RandomStream stream)
    {
        var start = new Vector2(stream.NextBetween(3, size - 3), stream.NextBetween(3, size - 3));
        var end = start + new Vector2(stream.NextSigned(5), stream.NextSigned(5));
        _pen.DrawCurve([start, end], radius * 0.7f, radius * 0.7f);
    }
}
