using System.Numerics.Tensors;
using TwoLayerChainSim.Model.Learning.Data;
using TwoLayerChainSim.Model.Learning.Networks;
using TwoLayerChainSim.Model.Learning.Privacy;

namespace TwoLayerChainSim.Model.Learning.Training;

/// <summary>
/// Local training of one device at a time by mini-batch stochastic gradient descent. It reuses its buffers and is not
/// thread-safe. The result depends only on the arguments, never on earlier calls.
/// </summary>
internal sealed class LocalTraining(IModel model, TrainingOptions options)
{
    /// <summary>
    /// The number of images by which prefetching into the processor's cache runs ahead of reading. Without prefetching,
    /// half of the time to read an image is spent waiting for memory.
    /// </summary>
    private const int PrefetchDistance = 4;

    private readonly IModelWorkspace _workspace = model.CreateWorkspace(options.BatchSize);
    private readonly float[] _gradient = new float[model.ParameterCount];
    private readonly AlignedBuffer _local = new(model.ParameterCount);
    private readonly AlignedBuffer _inputs = new(options.BatchSize * model.FeatureCount);
    private readonly byte[] _labels = new byte[options.BatchSize];
    private int[] _order = [];
    private DpSgdGradient? _noisyGradient;

    /// <summary>Trains from the global model on one device's samples.</summary>
    /// <param name="shard">The samples, with the labels to learn; at least one sample.</param>
    /// <param name="stream">Source of the sample order; each epoch has a fresh order.</param>
    /// <param name="update">Receives the update: local minus global parameters.</param>
    public TrainingReport Train(
        TrainingShard shard, ReadOnlySpan<float> globalParameters, RandomStream stream, Span<float> update)
    {
        Require.That(shard.Count >= 1, "a shard without samples cannot be trained on");
        Require.That(
            update.Length == model.ParameterCount,
            $"an update of {update.Length} values, {model.ParameterCount} expected");
        if (_order.Length < shard.Count)
        {
            _order = new int[shard.Count];
        }

        var order = _order.AsSpan(0, shard.Count);
        for (var i = 0; i < order.Length; i++)
        {
            order[i] = i;
        }

        var local = _local.Span;
        var classes = BalancedClasses.Create(shard, options.Balance);
        if (classes is not null)
        {
            // The update is a difference from this start, so the shift never reaches the global model.
            globalParameters = classes.ExpectImbalance(globalParameters, model.Layers[^1].Biases);
        }

        globalParameters.CopyTo(local);
        var lastEpochLossSum = 0.0;
        for (var epoch = 0; epoch < options.LocalEpochs; epoch++)
        {
            classes?.Draw(order, stream);
            stream.Shuffle(order);
            lastEpochLossSum = TrainEpoch(shard, order, local, globalParameters);
        }

        TensorPrimitives.Subtract(local, globalParameters, update);
        return new TrainingReport(shard.Count, lastEpochLossSum / shard.Count);
    }

    /// <summary>Trains by DP-SGD. It reports no loss, which the guarantee would not cover.</summary>
    internal TrainingReport TrainPrivately(
        TrainingShard shard, ReadOnlySpan<float> start, DpSgdTerms terms, RandomStream stream, Span<float> update)
    {
        if (options.Balance.IsActive)
        {
            start = BalancedClasses.ExpectShares(start, model.Layers[^1].Biases, shard.Data, options.Balance.Strength);
        }

        _noisyGradient ??= new DpSgdGradient(model);
        var local = _local.Span;
        start.CopyTo(local);
        for (var step = 0; step < terms.Steps; step++)
        {
            _noisyGradient.Compute(shard, local, terms, stream, _gradient);
            ApplyGradient(local, start);
        }

        TensorPrimitives.Subtract(local, start, update);
        return new TrainingReport(shard.Count, MeanLoss: double.NaN);
    }

    /// <summary>Runs one pass over the samples and returns the sum of their losses.</summary>
    private double TrainEpoch(
        TrainingShard shard, ReadOnlySpan<int> order, Span<float> parameters, ReadOnlySpan<float> globalParameters)
    {
        var lossSum = 0.0;
        for (var start = 0; start < order.Length; start += options.BatchSize)
        {
            var batch = order.Slice(start, Math.Min(options.BatchSize, order.Length - start));
            var inputs = _inputs.Span[..(batch.Length * model.FeatureCount)];
            var labels = _labels.AsSpan(0, batch.Length);
            for (var i = 0; i < batch.Length; i++)
            {
                if (start + i + PrefetchDistance < order.Length)
                {
                    shard.Data.Prefetch(shard.Indices[order[start + i + PrefetchDistance]]);
                }

                shard.Data.Read(shard.Indices[batch[i]], inputs.Slice(i * model.FeatureCount, model.FeatureCount));
                labels[i] = shard.Labels[batch[i]];
            }

            lossSum += batch.Length * Descend(parameters, inputs, labels, globalParameters);
        }

        return lossSum;
    }

    /// <summary>Takes the gradient step of one batch, and returns its mean loss.</summary>
    private double Descend(
        Span<float> parameters, ReadOnlySpan<float> inputs, ReadOnlySpan<byte> labels,
        ReadOnlySpan<float> globalParameters)
    {
        if (options.Proximal == 0 && _workspace is DenseWorkspace dense
            && dense.TryDescend(parameters, inputs, labels, options.LearningRate, _gradient) is { } loss)
        {
            return loss;
        }

        var meanLoss = _workspace.Gradient(parameters, inputs, labels, _gradient);
        ApplyGradient(parameters, globalParameters);
        return meanLoss;
    }

    private void ApplyGradient(Span<float> parameters, ReadOnlySpan<float> globalParameters)
    {
        if (options.Proximal > 0)
        {
            // The proximal term (FedProx) pulls the parameters towards the global model.
            var pull = options.LearningRate * options.Proximal;
            TensorPrimitives.Multiply(parameters, 1 - pull, parameters);
            TensorPrimitives.MultiplyAdd(globalParameters, pull, parameters, parameters);
        }

        TensorPrimitives.MultiplyAdd(_gradient, -options.LearningRate, parameters, parameters);
    }
}

/// <summary>Outcome of a local training.</summary>
/// <param name="Samples">The number of samples trained on, which is usually the update's weight in aggregation.</param>
/// <param name="MeanLoss">
/// Mean cross-entropy in nats over the last epoch. Each batch is measured before the gradient step that it causes.
/// </param>
internal readonly record struct TrainingReport(int Samples, double MeanLoss);
