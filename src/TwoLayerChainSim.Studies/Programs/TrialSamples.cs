using TwoLayerChainSim.Model.Learning;
using TwoLayerChainSim.Model.Learning.Data;

namespace TwoLayerChainSim.Studies.Programs;

/// <summary>The samples with which the self-check trains and scores.</summary>
internal static class TrialSamples
{
    /// <summary>Maximum number of images that are scored with the label of each class.</summary>
    private const int ImagesPerClass = 64;

    /// <summary>Returns samples that resemble those of a device, so that a working program accepts them.</summary>
    public static TrainingShard Choose(ResolvedScenario scenario, DigitData data)
    {
        var train = data.Train;
        var learning = scenario.Settings.World.Learning;
        var isNatural = learning.Partition == PartitionKind.Natural
            || !scenario.IsSet("learning.partition");
        if (isNatural && !data.Owners.IsEmpty)
        {
            var owners = Enumerable.Range(0, train.Count).GroupBy(sample => data.Owners[sample])
                .OrderBy(samples => samples.Count()).ToArray();
            return new TrainingShard(train, [.. owners[owners.Length / 2]]);
        }

        // Evenly spaced samples cover data that are sorted by class, but can miss rare or periodic classes.
        var count = Math.Min(learning.SamplesPerDevice, train.Count);
        int[] spaced = [.. Enumerable.Range(0, count).Select(i => (int)((long)i * train.Count / count))];
        var missing = ListClasses(train).Except(spaced.Select(sample => train.Labels[sample]));
        int[] added = [.. missing.Take(count / 2).Select(label => train.Labels.IndexOf(label))];
        return new TrainingShard(train, [.. spaced[..^added.Length], .. added]);
    }

    /// <summary>Gives every sample another label that occurs in the data. Returns null if there is only one.</summary>
    public static TrainingShard? Relabel(TrainingShard samples)
    {
        var classes = ListClasses(samples.Data);
        byte ChangeLabel(byte label, int position) =>
            classes[(Array.IndexOf(classes, label) + 1 + (position % (classes.Length - 1))) % classes.Length];
        return classes.Length > 1 ? samples.WithLabels([.. samples.Labels.ToArray().Select(ChangeLabel)]) : null;
    }

    /// <summary>Returns the same images once for each class, all with the label of that class.</summary>
    public static LabelledImages RepeatWithEachLabel(TrainingShard samples)
    {
        var data = samples.Data;
        var images = samples.Indices[..Math.Min(samples.Count, ImagesPerClass)].ToArray();
        byte[] pixels =
            [.. images.SelectMany(image => data.Pixels.Slice(image * data.FeatureCount, data.FeatureCount).ToArray())];
        var classes = Enumerable.Range(0, data.ClassCount);
        return new LabelledImages(
            [.. classes.SelectMany(_ => pixels)], [.. classes.SelectMany(label => images.Select(_ => (byte)label))],
            data.FeatureCount, data.ClassCount);
    }

    private static byte[] ListClasses(LabelledImages data) => [.. data.Labels.ToArray().Distinct().Order()];
}
