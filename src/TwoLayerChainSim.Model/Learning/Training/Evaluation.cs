using TwoLayerChainSim.Model.Learning.Data;

namespace TwoLayerChainSim.Model.Learning;

/// <summary>
/// An evaluator of model parameters on labelled images. It reuses its buffers and is not thread-safe.
/// </summary>
internal sealed class Evaluation(IModel model)
{
    private const int BatchSize = 64;
    private readonly IModelWorkspace _workspace = model.CreateWorkspace(BatchSize);
    private readonly float[] _inputs = new float[BatchSize * model.FeatureCount];
    private readonly byte[] _labels = new byte[BatchSize];

    /// <summary>Returns the accuracy, loss and per-class recall on a whole data set.</summary>
    /// <param name="data">The images; at least one.</param>
    public EvaluationResult Evaluate(ReadOnlySpan<float> parameters, LabelledImages data)
    {
        var sum = default(BatchScore);
        var correctByClass = new int[model.ClassCount];
        var predictedByClass = new int[model.ClassCount];
        for (var start = 0; start < data.Count; start += BatchSize)
        {
            var count = Math.Min(BatchSize, data.Count - start);
            var inputs = _inputs.AsSpan(0, count * data.FeatureCount);
            data.Read(start, inputs);
            sum = Add(sum, _workspace.Score(parameters, inputs, data.Labels.Slice(start, count), correctByClass));
            foreach (var label in _workspace is IPredicts scored ? scored.Predictions[..count] : [])
            {
                predictedByClass[label]++;
            }
        }

        var samplesByClass = DataProfile.CountClasses(data.Labels, model.ClassCount);
        var recall = correctByClass.Zip(
            samplesByClass, (correct, all) => all == 0 ? double.NaN : (double)correct / all);
        var f1 =
            from label in Enumerable.Range(0, model.ClassCount)
            let mentions = samplesByClass[label] + predictedByClass[label]
            where mentions > 0
            select 2.0 * correctByClass[label] / mentions;
        return EvaluationResult.FromScore(sum, data.Count) with
        {
            Recall = new ClassShares([.. recall]),
            MacroF1 = _workspace is IPredicts ? f1.Average() : null,
        };
    }

    /// <summary>Returns the accuracy and loss on selected images, such as the validation set of a MEC node.</summary>
    /// <param name="indices">Indices of the images; at least one.</param>
    public EvaluationResult Evaluate(
        ReadOnlySpan<float> parameters, LabelledImages data, ReadOnlySpan<int> indices) =>
        Evaluate(parameters, data, indices, labels: []);

    /// <param name="labels">The label of each selected image; empty for the true ones.</param>
    internal EvaluationResult Evaluate(
        ReadOnlySpan<float> parameters, LabelledImages data, ReadOnlySpan<int> indices, ReadOnlySpan<byte> labels)
    {
        var sum = default(BatchScore);
        for (var start = 0; start < indices.Length; start += BatchSize)
        {
            var batch = indices.Slice(start, Math.Min(BatchSize, indices.Length - start));
            for (var i = 0; i < batch.Length; i++)
            {
                data.Read(batch[i], _inputs.AsSpan(i * model.FeatureCount, model.FeatureCount));
                _labels[i] = labels.IsEmpty ? data.Labels[batch[i]] : labels[start + i];
            }

            var inputs = _inputs.AsSpan(0, batch.Length * model.FeatureCount);
            sum = Add(sum, _workspace.Score(parameters, inputs, _labels.AsSpan(0, batch.Length)));
        }

        return EvaluationResult.FromScore(sum, indices.Length);
    }

    private static BatchScore Add(BatchScore left, BatchScore right) =>
        new(left.Correct + right.Correct, left.LossSum + right.LossSum);
}

/// <summary>The accuracy and loss of a model on a set of images.</summary>
/// <param name="Accuracy">Share of correct classifications, [0, 1].</param>
/// <param name="MeanLoss">Mean cross-entropy in nats; NaN when the parameters are not finite.</param>
public readonly record struct EvaluationResult(double Accuracy, double MeanLoss)
{
    /// <summary>
    /// The share of correctly classified samples in each class; null if only selected images were evaluated.
    /// </summary>
    public ClassShares? Recall { get; init; }

    /// <summary>The mean F1 score of the classes that occur or are predicted; null if it was not measured.</summary>
    internal double? MacroF1 { get; init; }

    /// <summary>The success rate of a backdoor, in [0, 1]; null if none was measured.</summary>
    internal double? BackdoorSuccess { get; init; }

    /// <summary>The extra metrics that a user's training program reported; null if there are none.</summary>
    internal IReadOnlyList<(string Name, double Value)>? ProgramScores { get; init; }

    /// <summary>True if the model's parameters have diverged in a run under attack.</summary>
    internal bool HasDiverged { get; init; }

    /// <summary>Averages the results of several models on one test set.</summary>
    internal static EvaluationResult Average(EvaluationResult[] results)
    {
        ClassShares[] recalls = [.. results.Select(one => one.Recall).OfType<ClassShares>()];
        var recall = recalls.FirstOrDefault()?.Of.Select((_, label) => recalls.Average(one => one.Of[label]));
        var ownScores = results.SelectMany(one => one.ProgramScores ?? []).GroupBy(score => score.Name);
        return new(results.Average(one => one.Accuracy), results.Average(one => one.MeanLoss))
        {
            Recall = recall is null ? null : new([.. recall]),
            MacroF1 = results.Average(one => one.MacroF1),
            ProgramScores = [.. ownScores.Select(scores => (scores.Key, scores.Average(score => score.Value)))],
        };
    }

    internal static EvaluationResult FromScore(BatchScore score, int count)
    {
        Require.That(count >= 1, "an evaluation needs at least one image");
        return new EvaluationResult((double)score.Correct / count, score.LossSum / count);
    }
}

/// <summary>One fraction per class, such as its recall. Two instances are equal if their elements are.</summary>
/// <param name="Of">The shares by class, in [0, 1]; NaN for a class without samples.</param>
public sealed record ClassShares(ImmutableArray<double> Of)
{
    /// <summary>The mean over the classes that have samples; NaN unless there are two.</summary>
    internal double Mean => Of.RemoveAll(double.IsNaN) is [_, _, ..] known ? known.Average() : double.NaN;

    /// <inheritdoc/>
    public bool Equals(ClassShares? other) => other is not null && Of.SequenceEqual(other.Of);

    /// <inheritdoc/>
    public override int GetHashCode() => Of.Length;
}
