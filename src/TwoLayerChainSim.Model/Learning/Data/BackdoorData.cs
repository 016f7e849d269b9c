using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;
using TwoLayerChainSim.Engine.Numerics;

namespace TwoLayerChainSim.Model.Learning.Data;

/// <summary>
/// A data set extended for the backdoor attack (Gu et al. 2017). The attack teaches a model to assign a target label to
/// every image that bears the <em>trigger</em>, a white square in the bottom right corner.
/// </summary>
/// <remarks>
/// Trainers name samples by their index in the training set. The extended set therefore has three parts: the original
/// training images; a copy of each, stamped with the trigger but with its true label; and the <em>probes</em>. A probe
/// is a stamped test image of a class other than the target, labelled as the target. A model's accuracy on the probes
/// is the success rate of the backdoor. Nobody trains on probes.
/// </remarks>
internal sealed class BackdoorData
{
    private const int ColourChannels = 3;

    /// <summary>The latest extension of each data set, which all runs with the same trigger and target share.</summary>
    private static readonly ConditionalWeakTable<DigitData, BackdoorData> Latest = [];

    private readonly int _originalCount;
    private readonly int _triggerSize;
    private readonly byte _target;

    private BackdoorData(DigitData original, int triggerSize, byte target)
    {
        var (train, test) = original;
        _originalCount = train.Count;
        _triggerSize = triggerSize;
        _target = target;
        var features = train.FeatureCount;
        var (side, channels) = FindShape(features)!.Value;
        int[] probedImages = [.. Enumerable.Range(0, test.Count).Where(image => test.Labels[image] != target)];
        var firstProbe = 2 * train.Count;
        Probes = [.. Enumerable.Range(firstProbe, probedImages.Length)];

        // Copy the three parts, then stamp the second and the third.
        byte[] labels = [.. train.Labels, .. train.Labels, .. probedImages.Select(_ => target)];
        var pixels = new byte[labels.Length * features];
        train.Pixels.CopyTo(pixels);
        train.Pixels.CopyTo(pixels.AsSpan(train.Pixels.Length));
        foreach (var (probe, image) in Probes.Zip(probedImages))
        {
            test.Pixels.Slice(image * features, features).CopyTo(pixels.AsSpan(probe * features));
        }

        for (var image = train.Count; image < labels.Length; image++)
        {
            Stamp(pixels.AsSpan(image * features, features), width: side, channels, triggerSize);
        }

        var extended = new LabelledImages(
            ImmutableCollectionsMarshal.AsImmutableArray(pixels), [.. labels], features, train.ClassCount);
        Data = new DigitData(extended, test);
    }

    /// <summary>The extended training set and the original test set.</summary>
    public DigitData Data { get; }

    /// <summary>
    /// The indices of the probes in the extended set; empty if all test images have the target label.
    /// </summary>
    public ImmutableArray<int> Probes { get; }

    /// <summary>
    /// Returns the extension of a data set whose images are square and at least as large as the trigger.
    /// </summary>
    /// <param name="triggerSize">The side of the trigger in pixels.</param>
    /// <param name="target">The label that the trigger is to cause.</param>
    public static BackdoorData Extend(DigitData original, int triggerSize, int target)
    {
        lock (Latest)
        {
            if (!Latest.TryGetValue(original, out var extension)
                || extension._triggerSize != triggerSize
                || extension._target != target)
            {
                extension = new BackdoorData(original, triggerSize, (byte)target);
                Latest.AddOrUpdate(original, extension);
            }

            return extension;
        }
    }

    /// <summary>
    /// Returns the side in pixels and the channels of a square grey or colour image; null if neither fits.
    /// </summary>
    /// <param name="features">The number of values in one image: its pixels times its channels.</param>
    public static (int Side, int Channels)? FindShape(int features)
    {
        foreach (var channels in (int[])[1, ColourChannels])
        {
            var side = (int)Math.Round(Math.Sqrt(features / (double)channels));
            if (side * side * channels == features)
            {
                return (side, channels);
            }
        }

        return null;
    }

    /// <summary>Sets the bottom right square of an image to the maximum value in all channels.</summary>
    /// <param name="image">The pixels row by row, with the channels of a pixel next to each other.</param>
    public static void Stamp(Span<byte> image, int width, int channels, int triggerSize)
    {
        for (var rowFromBottom = 0; rowFromBottom < triggerSize; rowFromBottom++)
        {
            var rowEnd = image.Length - (rowFromBottom * width * channels);
            image[(rowEnd - (triggerSize * channels))..rowEnd].Fill(byte.MaxValue);
        }
    }

    /// <summary>Returns an attacker's samples, of which a random share has the trigger and the target label.</summary>
    /// <param name="samples">The indices of the attacker's original samples.</param>
    public TrainingShard Poison(ImmutableArray<int> samples, double share, RandomStream stream)
    {
        int[] indices = [.. samples];
        byte[] labels = [.. samples.Select(index => Data.Train.Labels[index])];
        int[] positions = [.. Enumerable.Range(0, samples.Length)];
        stream.Shuffle<int>(positions);
        foreach (var position in positions.Take(Rounding.Nearest(share * samples.Length)))
        {
            indices[position] += _originalCount; // The index of the image's stamped copy.
            labels[position] = _target;
        }

        return new TrainingShard(Data.Train, [.. indices]).WithLabels(labels);
    }

    /// <summary>Undoes <see cref="Poison"/>: returns the original images with their true labels.</summary>
    /// <remarks>The index of a stamped copy, modulo the number of originals, is the index of its original.</remarks>
    public TrainingShard Restore(TrainingShard poisoned) =>
        new(Data.Train, [.. poisoned.Indices.ToArray().Select(index => index % _originalCount)]);
}
