using TwoLayerChainSim.Engine;
using TwoLayerChainSim.Model.Learning;
using TwoLayerChainSim.Model.Learning.Data;
using TwoLayerChainSim.Model.Learning.Digits;
using TwoLayerChainSim.Model.Learning.Networks;
using TwoLayerChainSim.Model.Learning.Training;

namespace TwoLayerChainSim.Tests.Model.Learning;

public class ConvolutionalNetworkTests
{
    [Theory]
    [InlineData(784, 208 + 1168 + 25_664 + 650)]
    [InlineData(3072, 608 + 1168 + 36_928 + 650)] // 32 × 32 pixels of 3 channels
    public void Layers_fill_the_parameter_vector(int features, int expected)
    {
        var network = new ConvolutionalNetwork(features, 10);

        Assert.Equal(network.Layers.Sum(layer => layer.WeightCount + layer.Outputs), network.ParameterCount);
        Assert.Equal(expected, network.ParameterCount);
    }

    /// <summary>A patch is one dense layer, so a network of one patch an image is known.</summary>
    [Fact]
    public void A_convolution_of_one_patch_takes_the_image_as_it_is()
    {
        var convolution = new Convolution(3, 3, 2, new(9, 2, 0));
        float[] image = [1, 2, 3, 4, 5, 6, 7, 8, 9];
        var patches = new float[9];

        convolution.Unfold(image, patches);

        Assert.Equal(image, patches);
        Assert.Equal((1, 2), (convolution.PatchCount, convolution.Outputs));
    }

    /// <summary>Folding is the transpose of unfolding: a patch counts for every pixel that it shows.</summary>
    [Fact]
    public void Folding_returns_to_each_pixel_what_its_patches_have()
    {
        var convolution = new Convolution(5, 3, 2, new(18, 1, 0));
        var stream = new RandomStream(3);
        float[] image = [.. Enumerable.Range(0, 2 * 50).Select(_ => (float)stream.NextNormal())];
        float[] weights = [.. Enumerable.Range(0, 2 * 4 * 18).Select(_ => (float)stream.NextNormal())];
        var (patches, folded) = (new float[weights.Length], new float[image.Length]);

        convolution.Unfold(image, patches);
        convolution.Fold(weights, folded);

        Assert.Equal(
            patches.Zip(weights, (a, b) => (double)a * b).Sum(), image.Zip(folded, (a, b) => (double)a * b).Sum(),
            1e-4);
    }

    [Theory]
    [InlineData(784)]
    [InlineData(3072)]
    public void The_gradient_is_the_slope_of_the_loss(int features)
    {
        const int batch = 7;
        var network = new ConvolutionalNetwork(features, 10);
        var stream = new RandomStream(5);
        var parameters = new float[network.ParameterCount];
        network.Initialise(parameters, stream);
        float[] inputs = [.. Enumerable.Range(0, batch * features).Select(_ => (float)stream.NextDouble())];
        byte[] labels = [.. Enumerable.Range(0, batch).Select(i => (byte)i)];
        var gradient = new float[parameters.Length];
        var workspace = network.CreateWorkspace(batch);
        workspace.Gradient(parameters, inputs, labels, gradient);

        // Along the gradient of each layer alone, so that a wrong layer shows.
        Assert.All(network.Layers, layer =>
        {
            var direction = new float[gradient.Length];
            var part = layer.Offset..layer.Biases.End.Value;
            gradient[part].CopyTo(direction, layer.Offset);
            var length = Math.Sqrt(direction.Sum(value => (double)value * value));
            double Loss(double step) => workspace.Gradient(
                [.. parameters.Zip(direction, (parameter, slope) => (float)(parameter + (step * slope / length)))],
                inputs, labels, new float[gradient.Length]);
            Assert.Equal(length, (Loss(2e-3) - Loss(-2e-3)) / 4e-3, 0.02 * length);
        });
    }

    [Fact]
    public void The_network_learns_digits()
    {
        var data = GeneratedDigits.Create(1500, 500, seed: 1);
        var network = new ConvolutionalNetwork(784, 10);
        var parameters = new float[network.ParameterCount];
        network.Initialise(parameters, new RandomStream(1));
        var update = new float[parameters.Length];

        new LocalTraining(network, new() { LocalEpochs = 4 }).Train(
            new(data.Train, [.. Enumerable.Range(0, 1500)]), parameters, new RandomStream(2), update);

        var after = parameters.Zip(update, (a, b) => a + b).ToArray();
        Assert.InRange(new Evaluation(network).Evaluate(after, data.Test).Accuracy, 0.8, 1);
    }

    [Theory]
    [InlineData(100)]
    [InlineData(700)]
    public void Unsupported_image_shapes_are_rejected(int features) => Assert.Contains(
        "cnn", Assert.Throws<DataFormatException>(() => new ConvolutionalNetwork(features, 10)).Message,
        StringComparison.Ordinal);
}
