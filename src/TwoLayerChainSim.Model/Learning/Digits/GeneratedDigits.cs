using System.Runtime.InteropServices;

namespace TwoLayerChainSim.Model.Learning.Digits;

/// <summary>
/// A generator of synthetic handwritten digits of 28 x 28 pixels, a substitute for MNIST that needs no download.
/// Strokes vary in style, distortion, pen width and noise. Classes are balanced and shuffled, and the images have the
/// same bytes on every machine.
/// </summary>
/// <remarks>
/// Tuned so that a 784-32-10 multilayer perceptron trained on 10,000 images reaches 90-97 % test accuracy, as on MNIST.
/// </remarks>
internal static class GeneratedDigits
{
    /// <summary>Width and height of an image in pixels.</summary>
    public const int Side = 28;

    private const int Classes = 10;

    /// <summary>Number of images rendered by one parallel task.</summary>
    private const int ImagesPerBatch = 100;

    /// <summary>Generates a training and a test set.</summary>
    /// <param name="trainCount">Number of training images, at least 1.</param>
    /// <param name="testCount">Number of test images, at least 1.</param>
    public static DigitData Create(int trainCount, int testCount, ulong seed)
    {
        // The images depend on the seed alone, so the replication number is fixed.
        var streams = new RandomStreams(seed, replication: 0);
        return new DigitData(CreateSet(trainCount, streams, setIndex: 0), CreateSet(testCount, streams, setIndex: 1));
    }

    /// <param name="setIndex">0 for the training set, 1 for the test set. Each has its own random streams.</param>
    private static LabelledImages CreateSet(int count, RandomStreams streams, int setIndex)
    {
        var labels = new byte[count];
        for (var i = 0; i < count; i++)
        {
            labels[i] = (byte)(i % Classes);
        }

        streams.Stream("generated digit labels", part: setIndex).Shuffle<byte>(labels);
        var pixels = new byte[count * Side * Side];
        ParallelLoop.For((count + ImagesPerBatch - 1) / ImagesPerBatch, batch =>
        {
            var writer = new DigitWriter(Side);
            for (var i = batch * ImagesPerBatch; i < Math.Min(count, (batch + 1) * ImagesPerBatch); i++)
            {
                var stream = streams.Stream("generated digit", entity: i, part: setIndex);
                writer.Write(labels[i], stream, pixels.AsSpan(i * Side * Side, Side * Side));
            }
        });

        return new LabelledImages(
            ImmutableCollectionsMarshal.AsImmutableArray(pixels),
            ImmutableCollectionsMarshal.AsImmutableArray(labels),
            Side * Side,
            Classes);
    }
}
