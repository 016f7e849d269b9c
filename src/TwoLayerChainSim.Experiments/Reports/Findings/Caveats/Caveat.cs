namespace TwoLayerChainSim.Experiments.Reports;

/// <summary>A condition that could make the verdict wrong, such as an unfair comparison or missing runs.</summary>
internal sealed record Caveat(CaveatKind Kind, string Text) : StudyFinding(Text)
{
    /// <summary>The characters that fit the three lines of a caveat. A longer one would lose its end.</summary>
    public const int MaxLength = 215;

    /// <summary>True if the study did not run as configured. Standard error then has the text too.</summary>
    public bool IsWarning => Kind is CaveatKind.FailedRuns or CaveatKind.NoLearning or CaveatKind.LeakedState
        or CaveatKind.InactiveSetting or CaveatKind.UnreportedMetric;

    /// <summary>True if an answer of several blocks must show it, whichever block it concerns.</summary>
    public bool IsGrave => IsWarning || Kind < CaveatKind.Unsettled;

    /// <summary>Returns one caveat for each text that is not empty.</summary>
    public static IEnumerable<StudyFinding> From(CaveatKind kind, params IEnumerable<string> texts) =>
        texts.Where(text => text.Length > 0).Select(text => new Caveat(kind, text));
}
