namespace TwoLayerChainSim.Model.World.Wireless;

/// <summary>
/// The Shannon rate W·log2(1 + γ̄·g) of a channel with bandwidth W, mean signal-to-noise ratio γ̄ and power gain g, and
/// its mean under Rayleigh fading, where g is exponentially distributed with mean 1.
/// </summary>
internal static class ShannonRate
{
    private const double EulerGamma = 0.57721566490153286;

    /// <summary>Returns the noise power in dBm: density + 10·log10(W) + noise figure.</summary>
    /// <param name="bandwidthHz">Bandwidth W in Hz, positive.</param>
    /// <param name="noiseFigureDb">Noise figure of the receiver in dB.</param>
    /// <param name="densityDbmPerHertz">Noise density in dBm/Hz. Default −174, thermal noise at 290 K.</param>
    public static double NoiseDbm(double bandwidthHz, double noiseFigureDb, double densityDbmPerHertz = -174) =>
        densityDbmPerHertz + Decibel.FromRatio(bandwidthHz) + noiseFigureDb;

    /// <summary>Returns the rate in bit/s at a constant signal-to-noise ratio.</summary>
    /// <param name="bandwidthHz">Bandwidth W in Hz.</param>
    /// <param name="snr">Signal-to-noise ratio (a ratio, not dB), at least 0.</param>
    public static double BitsPerSecond(double bandwidthHz, double snr) => bandwidthHz * Math.Log2(1 + snr);

    /// <summary>
    /// Returns the mean (ergodic) rate in bit/s under Rayleigh fading: W·e^(1/γ̄)·E₁(1/γ̄)/ln 2, where E₁ is the
    /// exponential integral.
    /// </summary>
    /// <param name="bandwidthHz">Bandwidth W in Hz.</param>
    /// <param name="meanSnr">Mean signal-to-noise ratio γ̄, positive.</param>
    public static double RayleighMeanBitsPerSecond(double bandwidthHz, double meanSnr) =>
        bandwidthHz * ScaledExponentialIntegral(1 / meanSnr) / Math.Log(2);

    /// <summary>e^x·E₁(x) for x > 0, without overflow for large x (Abramowitz and Stegun 5.1.11 and 5.1.22).</summary>
    private static double ScaledExponentialIntegral(double x)
    {
        if (x <= 1)
        {
            // Power series: E₁(x) = −EulerGamma − ln x − Σ (−x)ⁿ / (n · n!). The variable power holds (−x)ⁿ / n!.
            var sum = -EulerGamma - Math.Log(x);
            var power = 1.0;
            for (var n = 1; n <= 40 && Math.Abs(power) > 1e-18; n++)
            {
                power *= -x / n;
                sum -= power / n;
            }

            return Math.Exp(x) * sum;
        }

        // Evaluate the continued fraction 1/(x+1 − 1/(x+3 − 4/(x+5 − ...))) by the modified Lentz method. Each term
        // multiplies the result by c · d, where c is the ratio of successive numerators of the convergents and d the
        // inverse ratio of their denominators. The initial c stands for infinity.
        var denominator = x + 1;
        var c = 1e300;
        var d = 1 / denominator;
        var fraction = d;
        for (var n = 1; n <= 200; n++)
        {
            var numerator = -(double)n * n;
            denominator += 2;
            d = 1 / ((numerator * d) + denominator);
            c = denominator + (numerator / c);
            fraction *= c * d;
            if (Math.Abs((c * d) - 1) < 1e-16)
            {
                break;
            }
        }

        return fraction;
    }
}
