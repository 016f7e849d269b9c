using System.Numerics.Tensors;
using System.Runtime.CompilerServices;
using System.Runtime.Intrinsics;
using TwoLayerChainSim.Engine.Numerics;

namespace TwoLayerChainSim.Model.Learning.Networks;

/// <summary>
/// The forward and backward passes of a <see cref="DenseNetwork"/> over a batch, with their buffers. Results have the
/// same bits with and without vector instructions. A <em>delta</em> is a gradient of the loss with respect to a layer's
/// values.
/// </summary>
internal sealed class DenseWorkspace : IModelWorkspace, IPredicts
{
    private readonly DenseNetwork _network;
    private readonly int[] _predictions;

    /// <summary>Each layer's outputs. The last buffer holds logits, then probabilities, then their deltas.</summary>
    private readonly float[][] _outputs;

    /// <summary>The delta of each hidden layer's values before the ReLU.</summary>
    private readonly AlignedBuffer[] _deltas;

    /// <summary>
    /// The transposed weights (outputs × inputs) of each layer but the first. They pass a delta back to the preceding
    /// layer, which the first layer does not have.
    /// </summary>
    private readonly float[][] _transposed;

    public DenseWorkspace(DenseNetwork network, int capacity)
    {
        Require.That(capacity >= 1, $"a batch holds at least one sample, got {capacity}");
        _network = network;
        Capacity = capacity;
        _predictions = new int[capacity];
        var layers = network.Layers;
        _outputs = [.. layers.Select(layer => new float[capacity * layer.Outputs])];
        _deltas = [.. layers.SkipLast(1).Select(layer => new AlignedBuffer(capacity * layer.Outputs))];
        _transposed = [.. layers.Skip(1).Select(layer => new float[layer.WeightCount])];
    }

    public int Capacity { get; }

    public ReadOnlySpan<int> Predictions => _predictions;

    public double Gradient(
        ReadOnlySpan<float> parameters, ReadOnlySpan<float> inputs, ReadOnlySpan<byte> labels, Span<float> gradient) =>
        Gradient(parameters, inputs, labels, gradient, inputDelta: []);

    /// <summary>
    /// Computes the mean loss and its gradient with respect to the parameters. It can also compute the delta of the
    /// inputs, which is needed when convolutions feed this network.
    /// </summary>
    /// <param name="inputDelta">Receives the delta of the inputs; empty to skip it.</param>
    /// <param name="clip">The norm to which each sample's gradient is clipped before averaging; null for none.</param>
    public double Gradient(
        ReadOnlySpan<float> parameters, ReadOnlySpan<float> inputs, ReadOnlySpan<byte> labels, Span<float> gradient,
        Span<float> inputDelta, double? clip = null)
    {
        var layer = _network.Layers[0];
        var delta = PropagateToFirstLayer(parameters, inputs, labels, gradient, out var meanLoss, clip);
        MatrixProduct.MultiplyTransposed(
            inputs, delta, gradient[layer.Weights], rows: layer.Inputs, depth: labels.Length, columns: layer.Outputs);
        if (!inputDelta.IsEmpty)
        {
            var transposed = new float[layer.WeightCount];
            Transpose(parameters[layer.Weights], transposed, layer.Inputs, layer.Outputs);
            MatrixProduct.Multiply(
                delta, transposed, bias: [], inputDelta, rows: labels.Length, depth: layer.Outputs,
                columns: layer.Inputs);
        }

        return meanLoss;
    }

    /// <summary>Takes a gradient step without storing the first weights' gradient, which is the largest part.</summary>
    /// <param name="gradient">A buffer for the rest of the gradient.</param>
    /// <returns>The mean loss; null, without a step, if the first layer's width does not allow this.</returns>
    public double? TryDescend(
        Span<float> parameters, ReadOnlySpan<float> inputs, ReadOnlySpan<byte> labels, float rate, Span<float> gradient)
    {
        var layer = _network.Layers[0];
        if (rate == 0 || !MatrixProduct.CanAdd(layer.Outputs))
        {
            return null;
        }

        var delta = PropagateToFirstLayer(parameters, inputs, labels, gradient, out var meanLoss);
        MatrixProduct.AddTransposed(
            inputs, delta, -rate, parameters[layer.Weights], rows: layer.Inputs, depth: labels.Length,
            columns: layer.Outputs);
        var rest = parameters[layer.Weights.End..];
        TensorPrimitives.MultiplyAdd(gradient[layer.Weights.End..], -rate, rest, rest);
        return meanLoss;
    }

    /// <summary>Counts the correct classifications of a batch and sums its loss.</summary>
    /// <param name="correct">Per-class counters, incremented for each correct sample; empty to skip them.</param>
    public BatchScore Score(
        ReadOnlySpan<float> parameters, ReadOnlySpan<float> inputs, ReadOnlySpan<byte> labels,
        Span<int> correct = default)
    {
        Forward(parameters, inputs, labels.Length);
        var classes = _network.ClassCount;
        var logits = _outputs[^1].AsSpan(0, labels.Length * classes);
        var correctCount = 0;
        for (var sample = 0; sample < labels.Length; sample++)
        {
            _predictions[sample] = IndexOfLargest(logits.Slice(sample * classes, classes));
            if (_predictions[sample] == labels[sample])
            {
                correctCount++;
                if (!correct.IsEmpty)
                {
                    correct[labels[sample]]++;
                }
            }
        }

        return new BatchScore(correctCount, ApplySoftmaxAndSumLoss(logits, labels));
    }

    /// <summary>Computes the gradient of all but the first layer's weights, and returns that layer's delta.</summary>
    private Span<float> PropagateToFirstLayer(
        ReadOnlySpan<float> parameters, ReadOnlySpan<float> inputs, ReadOnlySpan<byte> labels, Span<float> gradient,
        out double meanLoss, double? clip = null)
    {
        var layers = _network.Layers;
        Require.That(
            gradient.Length == _network.ParameterCount, $"a gradient of {gradient.Length} values is too short");
        Forward(parameters, inputs, labels.Length);
        var delta = _outputs[^1].AsSpan(0, labels.Length * _network.ClassCount);
        meanLoss = ApplySoftmaxAndSumLoss(delta, labels) / labels.Length;
        ProbabilitiesToDelta(delta, labels);
        if (clip is { } limit)
        {
            ClipSamples(parameters, inputs, delta, labels.Length, limit);
        }

        for (var i = layers.Length - 1; i > 0; i--)
        {
            // The gradient of the weights is transpose(inputs) · delta.
            var layer = layers[i];
            MatrixProduct.MultiplyTransposed(
                _outputs[i - 1].AsSpan(0, labels.Length * layer.Inputs), delta, gradient[layer.Weights],
                rows: layer.Inputs, depth: labels.Length, columns: layer.Outputs);
            SumRows(delta, gradient[layer.Biases]);
            delta = BackPropagate(parameters, i, delta, labels.Length);
        }

        SumRows(delta, gradient[layers[0].Biases]);
        return delta;
    }

    /// <summary>Scales each sample's output delta, in which its gradient is linear, to clip that gradient.</summary>
    /// <remarks>
    /// A sample's gradient in a layer is the outer product of its input and its delta, so its norm is the product of
    /// theirs. The bias has the input 1.
    /// </remarks>
    private void ClipSamples(
        ReadOnlySpan<float> parameters, ReadOnlySpan<float> inputs, Span<float> outputDelta, int count, double clip)
    {
        var squaredNorms = new double[count];
        var delta = outputDelta;
        for (var i = _network.Layers.Length - 1; i >= 0; i--)
        {
            var layer = _network.Layers[i];
            for (var sample = 0; sample < count; sample++)
            {
                var input = (i == 0 ? inputs : _outputs[i - 1]).Slice(sample * layer.Inputs, layer.Inputs);
                var error = delta.Slice(sample * layer.Outputs, layer.Outputs);
                squaredNorms[sample] += (PortableMath.Dot(input, input) + 1) * PortableMath.Dot(error, error);
            }

            delta = i > 0 ? BackPropagate(parameters, i, delta, count) : [];
        }

        for (var sample = 0; sample < count; sample++)
        {
            var norm = count * Math.Sqrt(squaredNorms[sample]); // The deltas are those of the mean loss.
            var row = outputDelta.Slice(sample * _network.ClassCount, _network.ClassCount);
            TensorPrimitives.Multiply(row, (float)Math.Min(1, clip / norm), row);
        }
    }

    private void Forward(ReadOnlySpan<float> parameters, ReadOnlySpan<float> inputs, int count)
    {
        Require.That(count >= 1 && count <= Capacity, $"a batch of {count} samples, expected 1..{Capacity}");
        Require.That(
            parameters.Length == _network.ParameterCount,
            $"{parameters.Length} parameters given, {_network.ParameterCount} expected");
        Require.That(
            inputs.Length == count * _network.FeatureCount,
            $"{inputs.Length} features given, {count} x {_network.FeatureCount} expected");
        var layers = _network.Layers;
        for (var i = 0; i < layers.Length; i++)
        {
            var layer = layers[i];
            var outputs = _outputs[i].AsSpan(0, count * layer.Outputs);
            MatrixProduct.Multiply(
                inputs, parameters[layer.Weights], parameters[layer.Biases], outputs, rows: count, depth: layer.Inputs,
                columns: layer.Outputs);
            if (i < layers.Length - 1)
            {
                TensorPrimitives.Max(outputs, 0f, outputs); // ReLU
            }

            inputs = outputs;
        }
    }

    /// <summary>Returns the delta of the preceding layer, given the delta of layer <paramref name="index"/>.</summary>
    private Span<float> BackPropagate(ReadOnlySpan<float> parameters, int index, ReadOnlySpan<float> delta, int count)
    {
        var layer = _network.Layers[index];
        var transposed = _transposed[index - 1];
        Transpose(parameters[layer.Weights], transposed, layer.Inputs, layer.Outputs);
        var activations = _outputs[index - 1].AsSpan(0, count * layer.Inputs);
        var inputDelta = _deltas[index - 1].Span[..activations.Length];
        MatrixProduct.Multiply(
            delta, transposed, bias: [], inputDelta, rows: count, depth: layer.Outputs, columns: layer.Inputs);

        ApplyReluDerivative(activations, inputDelta);
        return inputDelta;
    }

    /// <summary>Applies the derivative of ReLU: zeroes the gradient of inactive units.</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)] // Skips the much slower unoptimised JIT tier.
    private static void ApplyReluDerivative(ReadOnlySpan<float> activations, Span<float> gradient)
    {
        var i = 0;
        for (; i + Vector256<float>.Count <= gradient.Length; i += Vector256<float>.Count)
        {
            var isActive = Vector256.GreaterThan(Vector256.Create(activations[i..]), Vector256<float>.Zero);
            // Active lanes of the mask have all bits set, so the bitwise AND keeps their gradients and zeroes the rest.
            (Vector256.Create<float>(gradient[i..]) & isActive).CopyTo(gradient[i..]);
        }

        for (; i < gradient.Length; i++)
        {
            gradient[i] = activations[i] > 0f ? gradient[i] : 0f;
        }
    }

    /// <summary>Turns logits into probabilities in place; returns the sum of the cross-entropies.</summary>
    private double ApplySoftmaxAndSumLoss(Span<float> rows, ReadOnlySpan<byte> labels)
    {
        var classes = _network.ClassCount;
        var loss = 0.0;
        // A sample's loss is ln(sum of e^logit) minus the logit of its label. This loop subtracts the label's logit,
        // after shifting each row by its maximum so that the exponentials cannot overflow.
        for (var sample = 0; sample < labels.Length; sample++)
        {
            var row = rows.Slice(sample * classes, classes);
            TensorPrimitives.Subtract(row, row[IndexOfLargest(row)], row);
            loss -= row[labels[sample]];
        }

        // Exponentiate, normalise each row, and add the logarithm of its sum to the loss.
        PortableMath.Exp(rows);
        for (var sample = 0; sample < labels.Length; sample++)
        {
            var row = rows.Slice(sample * classes, classes);
            var sum = 0f;
            foreach (var value in row)
            {
                sum += value;
            }

            TensorPrimitives.Divide(row, sum, row);
            loss += Math.Log(sum);
        }

        return loss;
    }

    /// <summary>Turns probabilities into the delta of the logits: (probability - one-hot label) / batch size.</summary>
    private void ProbabilitiesToDelta(Span<float> rows, ReadOnlySpan<byte> labels)
    {
        for (var sample = 0; sample < labels.Length; sample++)
        {
            rows[sample * _network.ClassCount + labels[sample]] -= 1f;
        }

        TensorPrimitives.Multiply(rows, 1f / labels.Length, rows);
    }

    /// <summary>Adds up the rows of a row-major matrix. Each row is as long as <paramref name="sum"/>.</summary>
    internal static void SumRows(ReadOnlySpan<float> rows, Span<float> sum)
    {
        sum.Clear();
        for (var start = 0; start < rows.Length; start += sum.Length)
        {
            TensorPrimitives.Add(sum, rows.Slice(start, sum.Length), sum);
        }
    }

    [MethodImpl(MethodImplOptions.AggressiveOptimization)] // Skips the much slower unoptimised JIT tier.
    internal static void Transpose(ReadOnlySpan<float> source, Span<float> destination, int rows, int columns)
    {
        for (var row = 0; row < rows; row++)
        {
            for (var column = 0; column < columns; column++)
            {
                destination[column * rows + row] = source[row * columns + column];
            }
        }
    }

    private static int IndexOfLargest(ReadOnlySpan<float> values)
    {
        var largest = 0;
        for (var i = 1; i < values.Length; i++)
        {
            if (values[i] > values[largest])
            {
                largest = i;
            }
        }

        return largest;
    }
}
