using System.Numerics;
using MathNet.Numerics.IntegralTransforms;

namespace TwoLayerChainSim.Model.Learning.Privacy;

/// <summary>
/// A numerical accountant for the true differential-privacy epsilon of many releases. It discretises the privacy-loss
/// distribution of one release and composes it by fast Fourier transform (Gopi et al. 2021).
/// </summary>
/// <remarks>
/// A release is one noisy output, and its privacy loss is the log-likelihood ratio of that output between two data sets
/// that differ in one record. For accuracy, the distribution is <em>tilted</em>, that is weighted by e^(tilt · loss),
/// so that the rare large losses that determine epsilon become likely (Alghamdi et al. 2022).
/// </remarks>
/// <param name="neighbours">
/// Whether the record is added or removed; <see cref="Neighbours.Either"/> is not allowed.
/// </param>
internal sealed class PrivacyLoss(SampledGaussian mechanism, Neighbours neighbours, int releases)
{
    /// <summary>Number of points in the grid of losses, which is the length of the Fourier transform.</summary>
    private const int Points = 1 << 16;

    /// <summary>Number of noise values at which the loss of one release is evaluated.</summary>
    private const int Samples = 1 << 15;

    /// <summary>Logarithm of the tilted probability that may lie beyond each end of the grid.</summary>
    private const double LogTruncatedMass = -23;

    /// <summary>
    /// Returns the epsilon after a number of releases: the larger of those for adding and for removing a record.
    /// </summary>
    /// <param name="releases">At least 1.</param>
    /// <param name="delta">In (0, 1).</param>
    public static double Epsilon(SampledGaussian mechanism, int releases, double delta)
    {
        var remove = new PrivacyLoss(mechanism, Neighbours.Remove, releases).Epsilon(delta);

        // For an added record, the loss of a release is at most -ln(1 - sampling rate). If the epsilon for a removed
        // record already reaches the sum of these maxima, the other case need not be computed.
        return remove >= -releases * GaussianMechanism.LogOf1Plus(-mechanism.Rate)
            ? remove
            : Math.Max(remove, new PrivacyLoss(mechanism, Neighbours.Add, releases).Epsilon(delta));
    }

    private double Epsilon(double delta)
    {
        // Choose the tilt that minimises a Chernoff-type upper bound on epsilon, which holds for every positive tilt.
        double Bound(double tilt) =>
            (ComputeLogMoment(tilt) - Math.Log(delta)
                + (tilt * Math.Log(tilt)) - ((1 + tilt) * Math.Log(1 + tilt))) / tilt;
        var tilt = FindMinimiser(Bound, start: 8);
        if (Bound(tilt) <= 0)
        {
            return 0;
        }

        // Choose the range of the grid by Chernoff bounds on both tails of the tilted distribution.
        var logNormaliser = ComputeLogMoment(tilt);
        double UpperBound(double extraTilt) =>
            (ComputeLogMoment(tilt + extraTilt) - logNormaliser - LogTruncatedMass) / extraTilt;
        double NegatedLowerBound(double extraTilt) =>
            (ComputeLogMoment(tilt - extraTilt) - logNormaliser - LogTruncatedMass) / extraTilt;
        var high = UpperBound(FindMinimiser(UpperBound, start: 1));
        var low = -NegatedLowerBound(FindMinimiser(NegatedLowerBound, start: 1));

        // Keep four grid points spare, because DiscretiseRelease spreads each loss over four neighbouring points.
        var step = (high - low) / (Points - 4);

        // Convolve the distribution with itself, once per release.
        var weights = DiscretiseRelease(tilt, step);
        Fourier.Forward(weights, FourierOptions.Matlab);
        for (var i = 0; i < Points; i++)
        {
            weights[i] = Complex.Pow(weights[i], releases);
        }

        Fourier.Inverse(weights, FourierOptions.Matlab);
        return SolveForEpsilon(
            weights, highest: (long)Math.Ceiling(high / step), step,
            untilt: loss => Math.Exp(logNormaliser - (tilt * loss)), delta);
    }

    /// <summary>
    /// Solves delta = P(loss > epsilon) - e^epsilon · E[e^-loss; loss > epsilon] for epsilon, scanning down from the
    /// highest loss. E[X; condition] is the expectation of X, with X counted as 0 where the condition is false.
    /// </summary>
    /// <param name="weights">Tilted weights; the total loss i · step is stored at index i modulo the length.</param>
    /// <param name="highest">The highest grid index.</param>
    /// <param name="untilt">Returns the factor that converts the tilted weight of a loss to a probability.</param>
    private static double SolveForEpsilon(
        Complex[] weights, long highest, double step, Func<double, double> untilt, double delta)
    {
        // scaledExpectation is E[e^-loss; loss > epsilon] times e^(the loss at the current grid point). Without this
        // factor it would underflow, because e^-loss is 0 in double precision for a loss above 745.
        var tailProbability = 0.0;
        var scaledExpectation = 0.0;
        var decay = Math.Exp(-step);
        for (var gridIndex = highest; gridIndex > Math.Max(0, highest - Points); gridIndex--)
        {
            var loss = gridIndex * step;
            var weight = weights[(int)(gridIndex % Points)].Real * untilt(loss);
            tailProbability += weight;
            scaledExpectation = (scaledExpectation * decay) + weight;
            if (tailProbability > delta)
            {
                // This solution is valid only if it does not lie below the next grid point, which is not yet summed.
                var epsilon = loss + Math.Log((tailProbability - delta) / scaledExpectation);
                if (epsilon >= loss - step)
                {
                    return Math.Max(0, epsilon);
                }
            }
        }

        return 0;
    }

    /// <summary>Returns ln E[e^(tilt · total loss)] over all releases.</summary>
    private double ComputeLogMoment(double tilt) => releases * mechanism.LogMoment(Power(tilt));

    /// <summary>
    /// Converts a tilt to the power k for which E[e^(tilt · loss)] of one release equals E[r^k]. The likelihood ratio r
    /// is an output's density with the record, divided by its density without the record. E[r^k] is taken over the
    /// outputs without the record.
    /// </summary>
    /// <remarks>
    /// For an added record, the loss is -ln r, so k = -tilt. For a removed record, the loss is ln r and the outputs
    /// come from the data set with the record, which contributes one more factor r.
    /// </remarks>
    private double Power(double tilt) => neighbours == Neighbours.Add ? -tilt : 1 + tilt;

    /// <summary>Returns the tilted loss distribution of one release on the grid, normalised to sum to 1.</summary>
    private Complex[] DiscretiseRelease(double tilt, double step)
    {
        var noiseDeviation = mechanism.Noise;
        var power = Power(tilt);
        var (from, to) = mechanism.GetIntegrationRange(power);
        var weights = new double[Points];
        var sum = 0.0;
        var logMoment = mechanism.LogMoment(power);
        for (var i = 0; i <= Samples; i++)
        {
            // x is a value of the noise. Its tilted weight is its normal density times (likelihood ratio)^power.
            var x = from + ((to - from) * i / Samples);
            var logRatio = mechanism.LogRatio(x);
            var weight = Math.Exp((power * logRatio) - (x * x / (2 * noiseDeviation * noiseDeviation)) - logMoment);
            if (weight < 1e-30) // negligible
            {
                continue;
            }

            // Spread the weight over the four surrounding grid points by cubic Lagrange interpolation. This preserves
            // three moments; rounding to one point would cause an error that grows with the number of releases.
            var gridIndex = (neighbours == Neighbours.Add ? -logRatio : logRatio) / step;
            var below = Math.Floor(gridIndex);
            var t = gridIndex - below;
            var first = (int)((below - 1) % Points) + Points; // The grid wraps around; this keeps the index positive.
            weights[first % Points] -= weight * t * (t - 1) * (t - 2) / 6;
            weights[(first + 1) % Points] += weight * (t + 1) * (t - 1) * (t - 2) / 2;
            weights[(first + 2) % Points] -= weight * (t + 1) * t * (t - 2) / 2;
            weights[(first + 3) % Points] += weight * (t + 1) * t * (t - 1) / 6;
            sum += weight;
        }

        return [.. weights.Select(weight => new Complex(weight / sum, 0))];
    }

    /// <summary>
    /// Returns an approximate minimiser of a unimodal function of a positive number, by multiplicative search. It stops
    /// when a step gains less than 0.1 %.
    /// </summary>
    private static double FindMinimiser(Func<double, double> function, double start)
    {
        var (best, value) = (start, function(start));

        // Search upwards and downwards in coarse steps, then in fine steps.
        foreach (var factor in (ReadOnlySpan<double>)[4, 0.25, 1.4, 1 / 1.4])
        {
            var next = function(best * factor);
            while (next < value - (1e-3 * Math.Abs(value)))
            {
                (best, value) = (best * factor, next);
                next = function(best * factor);
            }
        }

        return best;
    }
}
