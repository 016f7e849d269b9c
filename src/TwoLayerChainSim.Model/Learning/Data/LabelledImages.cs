using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;
using System.Runtime.Intrinsics;
using System.Runtime.Intrinsics.X86;
using TwoLayerChainSim.Model.Learning.Data;

namespace TwoLayerChainSim.Model.Learning;

/// <summary>
/// An immutable set of labelled images or rows of a table, each a flat row of features. A feature of an image is a
/// pixel value divided by 255. Pixels are stored as bytes, a quarter of the memory of floats.
/// </summary>
public sealed class LabelledImages
{
    private const float MaximumPixelValue = 255f;
    private const int CacheLineBytes = 64;

    private readonly ImmutableArray<byte> _pixels;
    private readonly ImmutableArray<byte> _labels;

    /// <summary>The features of a table, which take the place of pixels; null for images.</summary>
    private readonly float[]? _values;

    /// <summary>Creates a data set and validates its sizes and labels.</summary>
    /// <param name="pixels">All images one after the other, row major.</param>
    /// <param name="labels">One label per image, below <paramref name="classCount"/>.</param>
    /// <param name="featureCount">Features (pixels) per image, at least 1.</param>
    /// <param name="classCount">Number of classes, from 2 to 256, because a label is stored in one byte.</param>
    public LabelledImages(
        ImmutableArray<byte> pixels, ImmutableArray<byte> labels, int featureCount, int classCount)
    {
        Require.That(featureCount >= 1, $"an image needs at least one feature, got {featureCount}");
        Require.That(classCount is >= 2 and <= 256, $"the number of classes must be in 2..256, got {classCount}");
        Require.That(
            pixels.Length == (long)labels.Length * featureCount,
            $"{labels.Length} labels of {featureCount} features do not match {pixels.Length} pixels");
        _pixels = pixels;
        _labels = labels;
        FeatureCount = featureCount;
        ClassCount = classCount;
        for (var i = 0; i < labels.Length; i++)
        {
            Require.That(labels[i] < classCount, $"label {labels[i]} of image {i} is not below {classCount}");
        }
    }

    /// <summary>Creates the rows of a table.</summary>
    internal LabelledImages(float[] values, byte[] labels, int featureCount, int classCount)
    {
        (_values, _pixels, _labels) = (values, [], [.. labels]);
        (FeatureCount, ClassCount) = (featureCount, classCount);
    }

    /// <summary>Number of images.</summary>
    public int Count => _labels.Length;

    /// <summary>A key for caches that tells sets of images apart without keeping their pixels alive.</summary>
    internal object Identity { get; } = new();

    /// <summary>Features (pixels) per image.</summary>
    public int FeatureCount { get; }

    /// <summary>Number of classes; labels are 0 .. ClassCount-1.</summary>
    public int ClassCount { get; }

    internal int[] CountsByClass => field ??= DataProfile.CountClasses(Labels, ClassCount);

    /// <summary>All labels, in the order of the images.</summary>
    public ReadOnlySpan<byte> Labels => _labels.AsSpan();

    /// <summary>The pixel values of all images, concatenated in row-major order.</summary>
    public ReadOnlySpan<byte> Pixels => _pixels.AsSpan();

    /// <summary>
    /// Creates a data set with labels only, for an external training program that keeps the features itself. Each
    /// sample gets one dummy pixel.
    /// </summary>
    /// <param name="labels">One label per sample, below <paramref name="classCount"/>.</param>
    /// <param name="classCount">Number of classes, from 2 to 256.</param>
    public static LabelledImages OfLabels(ImmutableArray<byte> labels, int classCount) =>
        new(ImmutableArray.Create(new byte[labels.Length]), labels, featureCount: 1, classCount);

    /// <summary>Reads the features of consecutive images. The length of the destination determines how many.</summary>
    /// <param name="first">Index of the first image, from 0.</param>
    /// <param name="features">The destination, which is filled completely with values in [0, 1].</param>
    public void Read(int first, Span<float> features)
    {
        if (_values is null)
        {
            Scale(_pixels.AsSpan(first * FeatureCount, features.Length), features);
        }
        else
        {
            _values.AsSpan(first * FeatureCount, features.Length).CopyTo(features);
        }
    }

    /// <summary>Prefetches an image into the processor cache. This affects only speed.</summary>
    /// <param name="index">Index of the image, from 0.</param>
    public unsafe void Prefetch(int index)
    {
        if (Sse.IsSupported && _values is null)
        {
            fixed (byte* image = _pixels.AsSpan(index * FeatureCount, FeatureCount))
            {
                for (var line = 0; line < FeatureCount; line += CacheLineBytes)
                {
                    Sse.Prefetch0(image + line);
                }
            }
        }
    }

    /// <summary>Converts pixel values to features in [0, 1].</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)] // Skips the much slower unoptimised JIT tier.
    private static void Scale(ReadOnlySpan<byte> pixels, Span<float> features)
    {
        ref var pixel = ref MemoryMarshal.GetReference(pixels);
        ref var feature = ref MemoryMarshal.GetReference(features);
        var i = 0;
        for (; i + Vector128<byte>.Count <= pixels.Length; i += Vector128<byte>.Count)
        {
            // Widen 16 bytes to 16 shorts and then to twice 8 ints.
            var bytes = Vector128.LoadUnsafe(ref pixel, (nuint)i);
            var (lower, upper) = Vector256.Widen(Vector256.WidenLower(bytes.ToVector256Unsafe()).AsInt16());
            (Vector256.ConvertToSingle(lower) / MaximumPixelValue).StoreUnsafe(ref feature, (nuint)i);
            (Vector256.ConvertToSingle(upper) / MaximumPixelValue).StoreUnsafe(ref feature, (nuint)i + 8);
        }

        for (; i < pixels.Length; i++)
        {
            features[i] = pixels[i] / MaximumPixelValue;
        }
    }
}
