namespace TwoLayerChainSim.Model.Learning.Data;

/// <summary>Uniform single-precision draws.</summary>
internal static class UniformDraws
{
    /// <summary>Draws a uniform number between <paramref name="from"/> and <paramref name="to"/>.</summary>
    public static float NextBetween(this RandomStream stream, float from, float to) =>
        from + (to - from) * (float)stream.NextDouble();

    /// <summary>Draws a uniform number between -<paramref name="bound"/> and <paramref name="bound"/>.</summary>
    public static float NextSigned(this RandomStream stream, float bound) => stream.NextBetween(-bound, bound);
}
