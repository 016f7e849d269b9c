using System.Numerics.Tensors;
using TwoLayerChainSim.Engine.Numerics;
using TwoLayerChainSim.Model.Learning.Data;
using TwoLayerChainSim.Model.Learning.Networks;
using TwoLayerChainSim.Model.Learning.Privacy;

namespace TwoLayerChainSim.Model.Learning.Training;

/// <summary>The noisy gradient of one step of DP-SGD (Abadi et al. 2016). It is not thread-safe.</summary>
internal sealed class DpSgdGradient(IModel model)
{
    private readonly List<int> _batch = [];
    private readonly float[] _ofSample = new float[model.ParameterCount];
    private readonly float[] _noise = new float[model.ParameterCount];
    private IModelWorkspace _workspace = model.CreateWorkspace(capacity: 1);
    private float[] _inputs = new float[model.FeatureCount];
    private byte[] _labels = new byte[1];

    public void Compute(
        TrainingShard shard, ReadOnlySpan<float> parameters, DpSgdTerms terms, RandomStream stream,
        Span<float> gradient)
    {
        DrawBatch(shard.Count, terms.Mechanism.Rate, stream);
        ReadBatch(shard);
        AverageClipped(parameters, terms.Clip, gradient);

        // The batch's own size depends on the protected sample. So the sum is divided by the expected size, and an
        // empty batch gets its noise too.
        var expectedSize = terms.Mechanism.Rate * shard.Count;
        TensorPrimitives.Multiply(gradient, (float)(_batch.Count / expectedSize), gradient);
        var deviation = (float)terms.GetGradientDeviation(shard.Count);
        stream.FillNormal(_noise);
        TensorPrimitives.MultiplyAdd(_noise, deviation, gradient, gradient);
    }

    /// <summary>Draws each sample independently. Geometric gaps take one draw per member, not per sample.</summary>
    private void DrawBatch(int samples, double rate, RandomStream stream)
    {
        var gapScale = -1 / Math.Log(1 - rate);
        double DrawGap() => Math.Floor(gapScale * stream.NextExponential());
        _batch.Clear();
        for (var position = DrawGap(); position < samples; position += 1 + DrawGap())
        {
            _batch.Add((int)position);
        }
    }

    private void ReadBatch(TrainingShard shard)
    {
        if (_batch.Count > _workspace.Capacity)
        {
            _workspace = model.CreateWorkspace(_batch.Count);
            _inputs = new float[_batch.Count * model.FeatureCount];
            _labels = new byte[_batch.Count];
        }

        _batch.ForEach(position => shard.Data.Prefetch(shard.Indices[position]));
        for (var i = 0; i < _batch.Count; i++)
        {
            shard.Data.Read(shard.Indices[_batch[i]], _inputs.AsSpan(i * model.FeatureCount, model.FeatureCount));
            _labels[i] = shard.Labels[_batch[i]];
        }
    }

    private void AverageClipped(ReadOnlySpan<float> parameters, double clip, Span<float> mean)
    {
        var (count, width) = (_batch.Count, model.FeatureCount);
        if (count > 0 && _workspace is DenseWorkspace dense)
        {
            var inputs = _inputs.AsSpan(0, count * width);
            dense.Gradient(parameters, inputs, _labels.AsSpan(0, count), mean, inputDelta: [], clip);
            return;
        }

        // A convolution uses each weight many times, so only the gradient itself gives its norm.
        mean.Clear();
        for (var i = 0; i < count; i++)
        {
            _workspace.Gradient(parameters, _inputs.AsSpan(i * width, width), _labels.AsSpan(i, 1), _ofSample);
            var factor = Math.Min(1, clip / Math.Sqrt(PortableMath.Dot(_ofSample, _ofSample)));
            TensorPrimitives.MultiplyAdd(_ofSample, (float)(factor / count), mean, mean);
        }
    }
}
