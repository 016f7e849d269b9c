using TwoLayerChainSim.Experiments.Measurements;

namespace TwoLayerChainSim.Experiments.Reports;

/// <summary>A command that an answer offers, on a scenario in its result folder.</summary>
/// <param name="File">The scenario's path within the folder.</param>
internal sealed record FollowUp(string Command, string File, params string[] Options)
{
    private string Invitation { get; init; } = "Try it:";

    /// <summary>Creates a sweep of the study's own scenario.</summary>
    /// <param name="purpose">The words that follow "Try it".</param>
    public static FollowUp CreateSweep(string purpose, string axis) =>
        new("sweep", ResultFolder.ConfigName, "--axis", axis) { Invitation = $"Try it: {purpose}," };

    public string Format(string folder) =>
        $"{Invitation} {ShellText.Format([Command, Path.Combine(folder, File), .. Options])}";
}
