namespace TwoLayerChainSim.Model.Incentives.Clustering;

/// <summary>
/// A small dense autoencoder (layer widths d-8-2-8-d) that compresses a point of d coordinates to a code of two
/// numbers.
/// </summary>
/// <remarks>
/// It stands in for the network with which Feng et al. 2022 cluster devices; the paper gives neither its layers nor its
/// loss.
/// </remarks>
internal sealed class Autoencoder
{
    private const int HiddenWidth = 8;
    private const int CodeLength = 2;
    private const double LearningRate = 0.02;

    private readonly AutoencoderLayer[] _layers;

    /// <summary>Creates an untrained network.</summary>
    /// <param name="dimensions">Number d of coordinates of a point, at least 1.</param>
    /// <param name="stream">Random stream for the initial weights.</param>
    public Autoencoder(int dimensions, RandomStream stream) => _layers =
    [
        new AutoencoderLayer(dimensions, HiddenWidth, isTanh: true, stream),
        new AutoencoderLayer(HiddenWidth, CodeLength, isTanh: false, stream),
        new AutoencoderLayer(CodeLength, HiddenWidth, isTanh: true, stream),
        new AutoencoderLayer(HiddenWidth, dimensions, isTanh: false, stream),
    ];

    /// <summary>The two encoder layers and the two decoder layers; exposed for gradient tests.</summary>
    public IReadOnlyList<AutoencoderLayer> Layers => _layers;

    /// <summary>Trains the network with the given number of full-batch gradient steps.</summary>
    public void Train(IReadOnlyList<double[]> points, int steps)
    {
        for (var step = 1; step <= steps; step++)
        {
            AddGradient(points);
            foreach (var layer in _layers)
            {
                layer.Step(step, LearningRate);
            }
        }
    }

    /// <summary>Returns the two-number code of a point.</summary>
    public double[] Encode(double[] point) => _layers[1].Forward(_layers[0].Forward(point));

    /// <summary>Adds the gradient of the mean squared reconstruction error to the gradients of the layers.</summary>
    public void AddGradient(IReadOnlyList<double[]> points)
    {
        // outputs[l] is the input of layer l, and outputs[l + 1] is its output.
        var outputs = new double[_layers.Length + 1][];
        foreach (var point in points)
        {
            outputs[0] = point;
            for (var l = 0; l < _layers.Length; l++)
            {
                outputs[l + 1] = _layers[l].Forward(outputs[l]);
            }

            double[] gradient =
                [.. outputs[^1].Zip(point, (reconstructed, target) => 2 * (reconstructed - target) / points.Count)];
            for (var l = _layers.Length - 1; l >= 0; l--)
            {
                gradient = _layers[l].Backward(outputs[l], outputs[l + 1], gradient);
            }
        }
    }
}
