namespace TwoLayerChainSim.Model.Learning.Partitions;

/// <summary>Gamma variates with scale 1 (Marsaglia and Tsang, ACM TOMS 26(3), 2000).</summary>
internal static class GammaDistribution
{
    /// <summary>
    /// Draws the logarithm of a gamma variate. It is finite even where the variate itself would underflow.
    /// </summary>
    /// <param name="shape">Shape, above 0.</param>
    public static double LogSample(double shape, RandomStream stream)
    {
        if (shape < 1)
        {
            // For a shape a below 1, use Gamma(a) = Gamma(a + 1) · U^(1/a), where U is uniform in (0, 1) (Marsaglia and
            // Tsang, Sec. 6).
            return LogSample(shape + 1, stream) + Math.Log(stream.NextOpenDouble()) / shape;
        }

        // Rejection sampling with the paper's symbols: the candidate is d · v, where v = (1 + c · normal)³.
        var d = shape - 1.0 / 3.0;
        var c = 1 / Math.Sqrt(9 * d);
        while (true)
        {
            var normal = stream.NextNormal();
            var cubeRoot = 1 + c * normal;
            var v = cubeRoot * (cubeRoot * cubeRoot);
            if (v > 0 && Math.Log(stream.NextOpenDouble()) < 0.5 * normal * normal + d - d * v + d * Math.Log(v))
            {
                return Math.Log(d * v);
            }
        }
    }
}
