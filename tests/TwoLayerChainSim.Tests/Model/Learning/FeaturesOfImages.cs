using TwoLayerChainSim.Model.Learning;

namespace TwoLayerChainSim.Tests.Model.Learning;

/// <summary>All features at once, as no trainer needs them.</summary>
internal static class FeaturesOfImages
{
    public static float[] Features(this LabelledImages images)
    {
        var features = new float[images.Count * images.FeatureCount];
        images.Read(0, features);
        return features;
    }

    public static float[] Image(this LabelledImages images, int index)
    {
        var features = new float[images.FeatureCount];
        images.Read(index, features);
        return features;
    }
}
