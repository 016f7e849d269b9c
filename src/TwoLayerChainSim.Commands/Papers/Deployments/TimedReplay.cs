using TwoLayerChainSim.Studies.Running;

namespace TwoLayerChainSim.Commands.Papers.Deployments;

/// <summary>The run without training that stands for one measurement of a real system.</summary>
internal static class TimedReplay
{
    /// <param name="text">The scenario, whose environment is always metro-5g.</param>
    /// <param name="keys">The settings of this measurement, each as <c>key=value</c>.</param>
    public static SchemeRun Create(
        ReproductionSettings settings, string text, IEnumerable<string> keys, RunChange? change = null)
    {
        // Nothing trains, so the user's images do not apply.
        var scenario = (settings with { Data = null })
            .ReadScenario(text, "reproduce.yaml", keys.Prepend("environment=metro-5g"));
        return new RunFactory(scenario, data: null).Create(replication: 0, change: change);
    }
}
