namespace TwoLayerChainSim.Answers.Findings;

/// <summary>The statement that an epsilon per sample sets the noise, but does not bound the loss of privacy.</summary>
internal static class NominalEpsilon
{
    public const string Caveat = "Epsilon per sample is nominal, not a guarantee: no single sample is clipped.";

    /// <summary>Returns the caveat with its remedy; empty if no point has such an epsilon.</summary>
    public static string Describe(IEnumerable<ObservedPoint> points) =>
        points.Any(point => point.Settings.World.Privacy.IsNominal && !point.LacksAskedNoise)
            ? $"{Caveat} For a guarantee, set privacy.noise=dp-sgd or privacy.protects=device."
            : "";
}
