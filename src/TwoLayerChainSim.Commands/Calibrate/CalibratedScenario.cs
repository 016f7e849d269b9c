using TwoLayerChainSim.Studies.Running;
using TwoLayerChainSim.Studies.Storage;

namespace TwoLayerChainSim.Commands.Calibrate;

/// <summary>The writer of calibrated.yaml: the user's scenario with the fitted values.</summary>
internal static class CalibratedScenario
{
    public const string FileName = "calibrated.yaml";

    /// <summary>Writes the keys that the user set, and marks the fitted ones with a comment.</summary>
    /// <param name="headline">The summary of the fit, written as the first comment.</param>
    public static void Write(
        ResultFolder folder, ResolvedScenario scenario, ImmutableArray<FitConstant> constants, string headline)
    {
        var fitted = scenario.Changed(constants.Select(constant => constant.Override));
        PortableScenario.Write(
            folder, FileName, headline, PortableScenario.KeepProgramDirectory(fitted).Values,
            key => constants.Any(constant => constant.Key.Path == key) ? "fitted" : "");
    }
}
