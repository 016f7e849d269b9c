namespace TwoLayerChainSim.Answers.Findings.Caveats;

/// <summary>A condition that could make the verdict wrong, such as an unfair comparison or missing runs.</summary>
internal sealed record Caveat(CaveatKind Kind, string Text) : StudyFinding(Text)
{
    /// <summary>The characters that fit three lines, beyond which a caveat omits names and advice.</summary>
    public const int MaxLength = 215;

    /// <summary>True if the study did not run as configured. Standard error then has the text too.</summary>
    public bool IsWarning => Kind is CaveatKind.FailedRuns or CaveatKind.NoLearning or CaveatKind.LeakedState
        or CaveatKind.InactiveSetting or CaveatKind.UnreportedMetric;

    /// <summary>True if it says that an input was ignored or dropped.</summary>
    public bool NamesUnusedInput => Kind is CaveatKind.LeftOut or CaveatKind.InactiveSetting
        or CaveatKind.ReplacedValue or CaveatKind.UnreportedMetric or CaveatKind.TooCostly;

    /// <summary>Returns one caveat for each text that is not empty.</summary>
    public static IEnumerable<StudyFinding> From(CaveatKind kind, params IEnumerable<string> texts) =>
        texts.Where(text => text.Length > 0).Select(text => new Caveat(kind, text));
}
