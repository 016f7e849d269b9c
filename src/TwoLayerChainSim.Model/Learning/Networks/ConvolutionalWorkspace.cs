using System.Numerics.Tensors;

namespace TwoLayerChainSim.Model.Learning;

/// <summary>
/// Forward and backward pass of a <see cref="ConvolutionalNetwork"/>; the dense layers do theirs in a workspace of their own.
/// </summary>
internal sealed class ConvolutionalWorkspace : IModelWorkspace
{
    private readonly ConvolutionalNetwork _network;
    private readonly DenseWorkspace _head;
    private readonly Stage _first;
    private readonly Stage _second;
    private readonly float[] _delta; // gradient of the loss by what the second convolution gives

    public ConvolutionalWorkspace(ConvolutionalNetwork network, int capacity)
    {
        (_network, _head) = (network, new(network.Head, capacity));
        (_first, _second) = (new(network.First, capacity), new(network.Second, capacity));
        _delta = new float[capacity * network.Second.Outputs];
    }

    public int Capacity => _head.Capacity;

    public double Gradient(
        ReadOnlySpan<float> parameters, ReadOnlySpan<float> inputs, ReadOnlySpan<byte> labels, Span<float> gradient)
    {
        var features = Features(parameters, inputs, labels.Length);
        var delta = _delta.AsSpan(0, features.Length);
        var loss = _head.Gradient(
            parameters[_network.HeadOffset..], features, labels, gradient[_network.HeadOffset..], delta);
        _first.Backward(parameters, _second.Backward(parameters, delta, gradient, isFirst: false), gradient, isFirst: true);
        return loss;
    }

    public BatchScore Score(
        ReadOnlySpan<float> parameters, ReadOnlySpan<float> inputs, ReadOnlySpan<byte> labels, Span<int> correct = default) =>
        _head.Score(parameters[_network.HeadOffset..], Features(parameters, inputs, labels.Length), labels, correct);

    private ReadOnlySpan<float> Features(ReadOnlySpan<float> parameters, ReadOnlySpan<float> inputs, int count)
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
        private readonly LayerShape _layer = convolution.Patch;
        private readonly float[] _patches = new float[capacity * convolution.Patches * convolution.Patch.Inputs];
        private readonly float[] _outputs = new float[capacity * convolution.Outputs];
        private readonly float[] _transposed = new float[convolution.Patch.WeightCount];
        private readonly float[] _inputDelta = new float[capacity * convolution.Inputs];

        public ReadOnlySpan<float> Forward(ReadOnlySpan<float> parameters, ReadOnlySpan<float> images)
        {
            var rows = images.Length / convolution.Inputs * convolution.Patches;
            var patches = _patches.AsSpan(0, rows * _layer.Inputs);
            var outputs = _outputs.AsSpan(0, rows * _layer.Outputs);
            convolution.Unfold(images, patches);
            MatrixProduct.Multiply(
                patches, parameters[_layer.Weights], parameters[_layer.Biases], outputs, rows, _layer.Inputs, _layer.Outputs);
            TensorPrimitives.Max(outputs, 0f, outputs); // ReLU
            return outputs;
        }

        /// <summary>Writes its part of the gradient.</summary>
        /// <param name="delta">Gradient of the loss by its outputs; changed.</param>
        /// <param name="isFirst">True when nobody needs the gradient by its inputs.</param>
        /// <returns>The gradient by its inputs.</returns>
        public Span<float> Backward(ReadOnlySpan<float> parameters, Span<float> delta, Span<float> gradient, bool isFirst)
        {
            for (var i = 0; i < delta.Length; i++)
            {
                delta[i] = _outputs[i] > 0f ? delta[i] : 0f; // derivative of ReLU
            }

            var rows = delta.Length / _layer.Outputs;
            var patches = _patches.AsSpan(0, rows * _layer.Inputs);
            MatrixProduct.MultiplyTransposed(patches, delta, gradient[_layer.Weights], _layer.Inputs, rows, _layer.Outputs);
            DenseWorkspace.SumRows(delta, gradient[_layer.Biases]);
            if (isFirst)
            {
                return [];
            }

            DenseWorkspace.Transpose(parameters[_layer.Weights], _transposed, _layer.Inputs, _layer.Outputs);
            MatrixProduct.Multiply(delta, _transposed, [], patches, rows, _layer.Outputs, _layer.Inputs);
            var inputDelta = _inputDelta.AsSpan(0, rows / convolution.Patches * convolution.Inputs);
            convolution.Fold(patches, inputDelta);
            return inputDelta;
        }
    }
}
