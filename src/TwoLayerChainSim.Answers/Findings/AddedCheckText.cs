namespace TwoLayerChainSim.Answers.Findings;

/// <summary>The words for the runs without the update check that a comparison adds.</summary>
internal static class AddedCheckText
{
    /// <summary>Names the row or column of these runs, given that of the score.</summary>
    public static string NameScore(string heading) => $"{heading} without update check";
}
