namespace TwoLayerChainSim.Model.Incentives.Clustering;

/// <summary>A dense layer, y = Wx + b or y = tanh(Wx + b), trained with Adam (Kingma and Ba 2015).</summary>
internal sealed class AutoencoderLayer
{
    // Adam's decay rates of the first and second moments, and its guard against division by zero.
    private const double FirstDecay = 0.9;
    private const double SecondDecay = 0.999;
    private const double Epsilon = 1e-8;

    private readonly int _inputs;
    private readonly bool _isTanh;
    private readonly double[] _firstMoment;
    private readonly double[] _secondMoment;

    /// <summary>Creates a layer with random weights (Glorot and Bengio 2010) and zero biases.</summary>
    public AutoencoderLayer(int inputs, int outputs, bool isTanh, RandomStream stream)
    {
        _inputs = inputs;
        Outputs = outputs;
        _isTanh = isTanh;
        Parameters = new double[outputs * (inputs + 1)];
        Gradient = new double[Parameters.Length];
        _firstMoment = new double[Parameters.Length];
        _secondMoment = new double[Parameters.Length];
        var range = Math.Sqrt(6.0 / (inputs + outputs));
        for (var i = 0; i < outputs * inputs; i++)
        {
            Parameters[i] = range * ((2 * stream.NextDouble()) - 1);
        }
    }

    /// <summary>Number of outputs.</summary>
    public int Outputs { get; }

    /// <summary>The weight matrix, one row per output, followed by the biases.</summary>
    public double[] Parameters { get; }

    /// <summary>
    /// Derivative of the loss with respect to each parameter, summed over the training samples since the last step.
    /// </summary>
    public double[] Gradient { get; }

    /// <summary>Computes the layer's output for an input vector.</summary>
    public double[] Forward(double[] input)
    {
        var output = new double[Outputs];
        for (var o = 0; o < Outputs; o++)
        {
            // Start with the bias of this output; the biases are stored after the weights.
            var sum = Parameters[(Outputs * _inputs) + o];
            for (var i = 0; i < _inputs; i++)
            {
                sum += Parameters[(o * _inputs) + i] * input[i];
            }

            output[o] = _isTanh ? Math.Tanh(sum) : sum;
        }

        return output;
    }

    /// <summary>Backpropagates one training sample and adds its contribution to <see cref="Gradient"/>.</summary>
    /// <param name="input">The input of the forward pass.</param>
    /// <param name="output">The output of the forward pass.</param>
    /// <param name="outputGradient">Derivative of the loss with respect to each output.</param>
    /// <returns>Derivative of the loss with respect to each input.</returns>
    public double[] Backward(double[] input, double[] output, double[] outputGradient)
    {
        var inputGradient = new double[_inputs];
        for (var o = 0; o < Outputs; o++)
        {
            var delta = _isTanh ? outputGradient[o] * (1 - (output[o] * output[o])) : outputGradient[o];
            Gradient[(Outputs * _inputs) + o] += delta;
            for (var i = 0; i < _inputs; i++)
            {
                Gradient[(o * _inputs) + i] += delta * input[i];
                inputGradient[i] += delta * Parameters[(o * _inputs) + i];
            }
        }

        return inputGradient;
    }

    /// <summary>Applies one Adam update and resets the gradient to 0.</summary>
    /// <param name="number">Number of the step, from 1.</param>
    /// <param name="rate">The learning rate.</param>
    public void Step(int number, double rate)
    {
        var firstCorrection = 1 - Math.Pow(FirstDecay, number);
        var secondCorrection = 1 - Math.Pow(SecondDecay, number);
        for (var i = 0; i < Parameters.Length; i++)
        {
            _firstMoment[i] = (FirstDecay * _firstMoment[i]) + ((1 - FirstDecay) * Gradient[i]);
            _secondMoment[i] = (SecondDecay * _secondMoment[i]) + ((1 - SecondDecay) * Gradient[i] * Gradient[i]);
            var denominator = Math.Sqrt(_secondMoment[i] / secondCorrection) + Epsilon;
            Parameters[i] -= rate * _firstMoment[i] / firstCorrection / denominator;
            Gradient[i] = 0;
        }
    }
}
