using System.Numerics.Tensors;
using MathNet.Numerics.Statistics;
using TwoLayerChainSim.Model.Learning.Aggregation;

namespace TwoLayerChainSim.Model.Learning.Quality;

/// <summary>The update check RONI, which rejects an update that raises the validator's loss too much.</summary>
/// <remarks>No formula gives the loss that privacy noise adds, so the validator tries noise of that size.</remarks>
/// <param name="noiseKey">The key of the stream from which the validator draws that noise.</param>
internal sealed class LossCheck(IJudge judge, double tolerance, ulong noiseKey)
{
    private const int NoiseDraws = 8;

    private readonly Dictionary<double, double> _lossByDeviation =
        new() { [0] = judge.LossWith(update: ReadOnlySpan<float>.Empty) };

    public bool Passes(ModelUpdate update)
    {
        var deviation = update.Noise.Deviation;
        if (!_lossByDeviation.TryGetValue(deviation, out var lossWithoutSignal))
        {
            lossWithoutSignal = _lossByDeviation[deviation] = BoundLossOfNoise(deviation, update.Delta.Length);
        }

        return judge.LossWith(update.Delta.Span) <= lossWithoutSignal + tolerance;
    }

    /// <summary>Returns the highest loss that noise alone plausibly gives.</summary>
    private double BoundLossOfNoise(double deviation, int parameters)
    {
        var stream = new RandomStream(noiseKey);
        var noise = new float[parameters];
        var losses = new double[NoiseDraws];
        for (var draw = 0; draw < NoiseDraws; draw++)
        {
            stream.FillNormal(noise);
            TensorPrimitives.Multiply(noise, (float)deviation, noise);
            losses[draw] = judge.LossWith(noise);
        }

        return losses.Mean() + (NoiseAllowance.Deviations * losses.StandardDeviation());
    }
}
