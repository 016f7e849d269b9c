using TwoLayerChainSim.Experiments.Measurements;

namespace TwoLayerChainSim.Experiments.Reports;

/// <summary>A study's direct answer to the user's question: the opening of its <see cref="ShortAnswer"/>.</summary>
/// <param name="Verdict">One or two sentences with the number that matters.</param>
/// <param name="Table">A small table that supports the verdict; null to show the study's first table.</param>
internal sealed record Conclusion(string Verdict, ResultTable? Table = null)
{
    /// <summary>Sentences that follow the verdict. The page prints them with less emphasis.</summary>
    public string Explanation { get; init; } = string.Empty;

    /// <summary>The id of the figure that belongs beside the verdict; null for the report's first figure.</summary>
    public string? FigureId { get; init; }

    /// <summary>
    /// The study's own description of what it simulated; null for the brief description that is derived from the
    /// scenario.
    /// </summary>
    public string? Setup { get; init; }

    /// <summary>Caveats about this verdict, in addition to those among the study's findings.</summary>
    public IReadOnlyList<StudyFinding> Caveats { get; init; } = [];
}
