using System.Numerics.Tensors;
using TwoLayerChainSim.Engine.Numerics;
using TwoLayerChainSim.Model.Learning.Aggregation;

namespace TwoLayerChainSim.Model.Learning.Quality;

/// <summary>The entry point of the update checks, which validate the model updates of a cell.</summary>
internal static class UpdateQuality
{
    /// <summary>Validates updates with the selected check.</summary>
    /// <remarks>This method remembers no earlier updates; a learning task does.</remarks>
    /// <param name="updates">The updates of one cell in the order of their arrival.</param>
    /// <param name="judge">The validator, usually a MEC node, which supplies what a check compares with.</param>
    /// <returns>True for each update that passed.</returns>
    public static bool[] Judge(
        QualityCheck check, QualityOptions options, IReadOnlyList<ModelUpdate> updates, IJudge judge) =>
        [.. FindGrounds(check, options, updates, judge).Select(ground => ground == RejectionGround.None)];

    /// <summary>Validates like <see cref="Judge"/>, and returns the test that each update failed.</summary>
    internal static RejectionGround[] FindGrounds(
        QualityCheck check, QualityOptions options, IReadOnlyList<ModelUpdate> updates, IJudge judge)
    {
        if (check == QualityCheck.None)
        {
            return [.. updates.Select(_ => RejectionGround.None)];
        }

        // Reject non-finite updates first; they would corrupt the comparisons between updates, such as their median.
        ImmutableArray<ModelUpdate> finite =
            [.. updates.Where(update => TensorPrimitives.IsFiniteAll(update.Delta.Span))];
        var groundByDevice = finite.Select(update => update.Device)
            .Zip(RunCheck(check, options, finite, judge))
            .ToDictionary();
        return [.. updates.Select(update => groundByDevice.GetValueOrDefault(update.Device, RejectionGround.Unusable))];
    }

    private static IEnumerable<RejectionGround> RunCheck(
        QualityCheck check, QualityOptions options, ImmutableArray<ModelUpdate> updates, IJudge judge)
    {
        switch (check)
        {
            case QualityCheck.Reference:
                var referenceCheck = new ReferenceCheck(options.ReferenceThreshold, options.NormBound)
                {
                    Memory = options.Histories is { } histories ? (histories, judge.Episode) : null,
                };
                var reference = judge.Reference();
                return options.AreMeans
                    ? updates.Select(update => referenceCheck.Compare(update, reference))
                    : referenceCheck.FindGrounds(updates, reference);
            case QualityCheck.Roni:
                var lossCheck = new LossCheck(judge, options.RoniTolerance, options.NoiseKey);
                return updates.Select(update => Require(lossCheck.Passes(update), RejectionGround.RaisesLoss));
            case QualityCheck.Watermark:
                return Watermark.AreCopies(updates, judge.Episode, options.WatermarkSnrDb)
                    .Select(isCopy => Require(!isCopy, RejectionGround.ForeignWatermark));
            case QualityCheck.Cosine when !updates.IsEmpty:
                return CompareWithMedian(updates, options.CosineThreshold);
            default:
                return []; // The cosine check without any update.
        }
    }

    private static RejectionGround Require(bool condition, RejectionGround otherwise) =>
        condition ? RejectionGround.None : otherwise;

    private static IEnumerable<RejectionGround> CompareWithMedian(ImmutableArray<ModelUpdate> updates, double threshold)
    {
        var median = FindMedian(updates);
        var medianNorm = Math.Sqrt(PortableMath.Dot(median, median));

        // The median of n normal draws has at most π / 2 times the variance of their mean.
        var meanDeviation = updates.Average(update => update.Noise.Deviation) / Math.Sqrt(updates.Length);
        var medianNoise = new NoiseAllowance(Math.Sqrt(Math.PI / 2) * meanDeviation);
        var medianSignal = medianNoise.EstimateSignal(medianNorm, median.Length, isUpperBound: threshold < 0);
        return updates.Select(update =>
        {
            var cosine = ComputeCosine(update, median);
            return double.IsNaN(cosine)
                ? RejectionGround.Unusable
                : Require(cosine >= GetMinimumCosine(update), RejectionGround.AgainstMedian);
        });

        double GetMinimumCosine(ModelUpdate update)
        {
            if (update.Noise.Deviation == 0)
            {
                return threshold;
            }

            var norm = Math.Sqrt(PortableMath.Dot(update.Delta.Span, update.Delta.Span));
            return update.Noise.GetMinimumProjection(threshold * medianSignal / medianNorm, norm, median.Length) / norm;
        }
    }

    /// <summary>Returns the cosine between each update and the coordinate-wise median; NaN if either is zero.</summary>
    /// <param name="updates">At least one, all of the same length.</param>
    internal static double[] CosinesToMedian(ImmutableArray<ModelUpdate> updates)
    {
        var median = FindMedian(updates);
        return [.. updates.Select(update => ComputeCosine(update, median))];
    }

    private static float[] FindMedian(ImmutableArray<ModelUpdate> updates)
    {
        var median = new float[updates[0].Delta.Length];
        TrimmedMean.Median.Combine(updates, median);
        return median;
    }

    private static double ComputeCosine(ModelUpdate update, float[] other) => PortableMath.Dot(update.Delta.Span, other)
        / Math.Sqrt(PortableMath.Dot(update.Delta.Span, update.Delta.Span) * PortableMath.Dot(other, other));
}

/// <summary>A validator of model updates. It holds the global model and clean samples.</summary>
internal interface IJudge
{
    /// <summary>Number of the episode in which the updates were made.</summary>
    int Episode { get; }

    /// <summary>
    /// Trains the reference update on the validator's own samples. The update's weight is the number of these samples.
    /// </summary>
    ModelUpdate Reference();

    /// <summary>
    /// Returns the mean loss in nats, on the validator's samples, of the global model plus one update.
    /// </summary>
    /// <param name="update">The update; empty for the global model alone.</param>
    double LossWith(ReadOnlySpan<float> update);
}
