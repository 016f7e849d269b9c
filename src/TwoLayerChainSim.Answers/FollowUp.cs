using TwoLayerChainSim.Scenarios;
using TwoLayerChainSim.Studies.Grids;
using TwoLayerChainSim.Studies.Storage;

namespace TwoLayerChainSim.Answers;

/// <summary>A command that an answer offers, on a scenario in its result folder.</summary>
/// <param name="File">The scenario's path within the folder.</param>
internal sealed record FollowUp(string Command, string File, params string[] Options)
{
    private string Invitation { get; init; } = "Try it:";

    /// <summary>Creates a sweep of a run's scenario, without its other designs and its metrics.</summary>
    /// <param name="purpose">The words that follow "Try it".</param>
    public static FollowUp CreateSweep(ResolvedScenario scenario, string purpose, string axis)
    {
        List<string> options = ["--axis", axis];

        // A stored scenario lacks the place of its data.
        var data = scenario["learning.data-directory"].Value.Text;
        options.AddRange(data == "none" ? [] : ["--data", data]);
        options.AddRange(scenario.Settings.Compare.Variants is [.., var own] ? ["--variant", own.Name] : []);
        options.AddRange(scenario.Settings.Sweep.Metrics.IsEmpty ? [] : ["--set", $"{AskedMetrics.Key}=[]"]);
        return new("sweep", ResultFolder.ConfigName, [.. options]) { Invitation = $"Try it: {purpose}," };
    }

    public string Format(string folder) =>
        $"{Invitation} {ShellText.Format([Command, Path.Combine(folder, File), .. Options])}";
}
