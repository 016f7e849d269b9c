using TwoLayerChainSim.Experiments.Measurements;

namespace TwoLayerChainSim.Experiments.Reports;

/// <summary>The words for the runs without the update check that a comparison adds.</summary>
internal static class AddedCheckText
{
    /// <summary>Names the row or column of these runs, given that of the score.</summary>
    public static string NameScore(string heading) => $"{heading}, unchecked";

    /// <summary>Gives the range of the designs' scores; empty if none of these runs finished.</summary>
    /// <param name="place">A phrase such as " with 30 % attackers", or nothing.</param>
    public static string Describe(IReadOnlyList<(string Label, double Mean)> designs, LearningScore score, string place)
    {
        if (designs.Count == 0)
        {
            return string.Empty;
        }

        var names = Phrases.JoinFirst(designs.Select(design => design.Label));
        var range = Phrases.FormatRange(designs.Select(design => design.Mean), format: "0.000");
        return $"Without two-layer's update check, which compare adds, the {score.Name} of {names} is {range}{place}.";
    }
}
