using System.Runtime.InteropServices;

namespace TwoLayerChainSim.Model.Learning;

/// <summary>
/// Handwritten-like digits of 28 x 28 pixels that need no download: pen strokes in several styles with shaky points, a random hand
/// (elastic distortion, slant, stretch, rotation, shift), pen width and pressure, stray ink and noise. Classes are balanced and in random
/// order. Image i depends on (seed, i, training or test) only, and has the same bytes on every machine.
/// </summary>
/// <remarks>Made so that an MLP 784-32-10 trained on 10,000 images reaches 90-97 % on test images, as on MNIST.</remarks>
public static class GeneratedDigits
{
    /// <summary>Pixels of a side.</summary>
    public const int Side = 28;

    private const int Classes = 10;

    /// <summary>Images that one writer writes, one after the other.</summary>
    private const int Sheet = 100;

    /// <summary>Generates a training and a test set.</summary>
    /// <param name="trainCount">Number of training images, at least 1.</param>
    /// <param name="testCount">Number of test images, at least 1.</param>
    public static DigitData Create(int trainCount, int testCount, ulong seed)
    {
        var streams = new RandomStreams(seed, replication: 0);
        return new DigitData(CreateSet(trainCount, streams, part: 0), CreateSet(testCount, streams, part: 1));
    }

    private static LabelledImages CreateSet(int count, RandomStreams streams, int part)
    {
        var labels = new byte[count];
        for (var i = 0; i < count; i++)
        {
            labels[i] = (byte)(i % Classes);
        }

        streams.Stream("generated digit labels", part: part).Shuffle<byte>(labels);
        var pixels = new byte[count * Side * Side];
        ParallelLoop.For((count + Sheet - 1) / Sheet, sheet =>
        {
            var writer = new DigitWriter(Side);
            for (var i = sheet * Sheet; i < Math.Min(count, (sheet + 1) * Sheet); i++)
            {
                writer.Write(
                    labels[i], streams.Stream("generated digit", i, part), pixels.AsSpan(i * Side * Side, Side * Side));
            }
        });

        return new LabelledImages(
            ImmutableCollectionsMarshal.AsImmutableArray(pixels),
            ImmutableCollectionsMarshal.AsImmutableArray(labels),
            Side * Side,
            Classes);
    }
}
