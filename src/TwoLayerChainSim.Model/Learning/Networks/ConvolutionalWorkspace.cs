using System.Numerics.Tensors;

namespace TwoLayerChainSim.Model.Learning.Networks;

/// <summary>
/// The forward and backward passes of a <see cref="ConvolutionalNetwork"/>, with their buffers. The dense layers after
/// the two convolutions are called the <em>head</em> and use a nested <see cref="DenseWorkspace"/>. A <em>delta</em> is
/// a gradient of the loss with respect to activations.
/// </summary>
internal sealed class ConvolutionalWorkspace : IModelWorkspace, IPredicts
{
    private readonly ConvolutionalNetwork _network;
    private readonly DenseWorkspace _head;
    private readonly Stage _first;
    private readonly Stage _second;
    private readonly float[] _delta; // the delta of the second convolution's outputs

    /// <param name="capacity">The largest number of samples in a batch.</param>
    public ConvolutionalWorkspace(ConvolutionalNetwork network, int capacity)
    {
        _network = network;
        _head = new DenseWorkspace(network.Head, capacity);
        _first = new Stage(network.First, capacity);
        _second = new Stage(network.Second, capacity);
        _delta = new float[capacity * network.Second.Outputs];
    }

    public ReadOnlySpan<int> Predictions => _head.Predictions;

    public int Capacity => _head.Capacity;

    public double Gradient(
        ReadOnlySpan<float> parameters, ReadOnlySpan<float> inputs, ReadOnlySpan<byte> labels, Span<float> gradient)
    {
        var features = ExtractFeatures(parameters, inputs, labels.Length);
        var delta = _delta.AsSpan(0, features.Length);
        var loss = _head.Gradient(
            parameters[_network.HeadOffset..], features, labels, gradient[_network.HeadOffset..], inputDelta: delta);
        var firstDelta = _second.Backward(parameters, delta, gradient, isFirst: false);
        _first.Backward(parameters, firstDelta, gradient, isFirst: true);
        return loss;
    }

    /// <summary>Counts the correct classifications of a batch and sums its loss.</summary>
    /// <param name="correct">Per-class counters, incremented for each correct sample; empty to skip them.</param>
    public BatchScore Score(
        ReadOnlySpan<float> parameters, ReadOnlySpan<float> inputs, ReadOnlySpan<byte> labels,
        Span<int> correct = default) =>
        _head.Score(
            parameters[_network.HeadOffset..], ExtractFeatures(parameters, inputs, labels.Length), labels, correct);

    /// <summary>Runs both convolutions on a batch and returns the inputs of the dense layers (the head).</summary>
    private ReadOnlySpan<float> ExtractFeatures(ReadOnlySpan<float> parameters, ReadOnlySpan<float> inputs, int count)
    {
        Require.That(count >= 1 && count <= Capacity, $"a batch of {count} samples, expected 1..{Capacity}");
        Require.That(
            inputs.Length == count * _network.FeatureCount,
            $"{inputs.Length} features given, {count} x {_network.FeatureCount} expected");
        return _second.Forward(parameters, _first.Forward(parameters, inputs));
    }

    /// <summary>A convolution with its ReLU and the buffers for a batch.</summary>
    private sealed class Stage(Convolution convolution, int capacity)
    {
        private readonly LayerShape _layer = convolution.PatchLayer;
        private readonly int _patchesPerImage = convolution.PatchCount;
        private readonly float[] _patches =
            new float[capacity * convolution.PatchCount * convolution.PatchLayer.Inputs];
        private readonly float[] _outputs = new float[capacity * convolution.Outputs];
        private readonly float[] _transposedWeights = new float[convolution.PatchLayer.WeightCount];
        private readonly float[] _inputDelta = new float[capacity * convolution.Inputs];

        public ReadOnlySpan<float> Forward(ReadOnlySpan<float> parameters, ReadOnlySpan<float> images)
        {
            var imageCount = images.Length / convolution.Inputs;
            var rows = imageCount * _patchesPerImage;
            var patches = _patches.AsSpan(0, rows * _layer.Inputs);
            var outputs = _outputs.AsSpan(0, rows * _layer.Outputs);
            convolution.Unfold(images, patches);
            MatrixProduct.Multiply(
                patches, parameters[_layer.Weights], parameters[_layer.Biases], outputs, rows, _layer.Inputs,
                _layer.Outputs);
            TensorPrimitives.Max(outputs, 0f, outputs); // ReLU
            return outputs;
        }

        /// <summary>Writes this layer's part of the parameter gradient.</summary>
        /// <param name="delta">The delta of the layer's outputs; modified in place.</param>
        /// <param name="isFirst">True for the first layer, whose input delta is not needed.</param>
        /// <returns>The delta of the layer's inputs; empty for the first layer.</returns>
        public Span<float> Backward(
            ReadOnlySpan<float> parameters, Span<float> delta, Span<float> gradient, bool isFirst)
        {
            for (var i = 0; i < delta.Length; i++)
            {
                delta[i] = _outputs[i] > 0f ? delta[i] : 0f; // derivative of ReLU
            }

            var rows = delta.Length / _layer.Outputs;
            var patches = _patches.AsSpan(0, rows * _layer.Inputs);
            MatrixProduct.MultiplyTransposed(
                patches, delta, gradient[_layer.Weights], _layer.Inputs, rows, _layer.Outputs);
            DenseWorkspace.SumRows(delta, gradient[_layer.Biases]);
            if (isFirst)
            {
                return [];
            }

            DenseWorkspace.Transpose(parameters[_layer.Weights], _transposedWeights, _layer.Inputs, _layer.Outputs);
            // Reuse the patch buffer for the deltas of the patches.
            MatrixProduct.Multiply(delta, _transposedWeights, bias: [], patches, rows, _layer.Outputs, _layer.Inputs);
            var imageCount = rows / _patchesPerImage;
            var inputDelta = _inputDelta.AsSpan(0, imageCount * convolution.Inputs);
            convolution.Fold(patches, inputDelta);
            return inputDelta;
        }
    }
}
