using TwoLayerChainSim.Model.Learning.Privacy;

namespace TwoLayerChainSim.Experiments.Reports;

/// <summary>The statement that an epsilon per sample sets the noise, but does not bound the loss of privacy.</summary>
internal static class NominalEpsilon
{
    public const string FindingId = "nominal-epsilon";

    public const string Caveat = "Epsilon per sample is nominal, not a guarantee: no single sample is clipped.";

    /// <summary>Returns the caveat with its remedy; empty if no point has such an epsilon.</summary>
    public static string Describe(IEnumerable<ObservedPoint> points) =>
        points.Any(HasNominalEpsilon) ? $"{Caveat} Only privacy.protects=device gives a guarantee." : "";

    private static bool HasNominalEpsilon(ObservedPoint point) =>
        point.Settings.World.Privacy is { Noise: not PrivacyNoise.None, Protects: PrivacyUnit.Sample };
}
