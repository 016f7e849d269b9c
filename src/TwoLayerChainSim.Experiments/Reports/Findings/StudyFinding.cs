namespace TwoLayerChainSim.Experiments.Reports;

/// <summary>The role of a finding in an answer. Sorting by it puts the most important findings first.</summary>
internal enum Importance
{
    /// <summary>A sign that the study did not run as configured, such as failed runs.</summary>
    Warning,

    /// <summary>A condition that could make the verdict wrong, such as an unfair comparison or missing runs.</summary>
    Caveat,

    /// <summary>A description of the simulated system.</summary>
    Setup,

    /// <summary>Supporting evidence, which a short answer can omit.</summary>
    Detail,
}

/// <summary>One statement of a <see cref="StudyAnswer"/> besides its verdict.</summary>
/// <param name="Id">The kind of statement, such as <c>ranking</c>. Several findings may share an id.</param>
/// <param name="Importance">The role of the statement in the answer.</param>
/// <param name="Text">One or more complete sentences, as plain text.</param>
internal sealed record StudyFinding(string Id, Importance Importance, string Text)
{
    /// <summary>The part of a setup that the short answer keeps, because it could change the verdict.</summary>
    public string Brief { get; init; } = Text;

    /// <summary>The column of the answer's table that a setup defines; null for none.</summary>
    public string? Column { get; init; }

    /// <summary>Returns one finding for each text that is not empty.</summary>
    public static IEnumerable<StudyFinding> From(string id, Importance importance, params IEnumerable<string> texts) =>
        texts.Where(text => text.Length > 0).Select(text => new StudyFinding(id, importance, text));

    public StudyFinding Reword(Vocabulary vocabulary) =>
        this with { Text = vocabulary.Reword(Text), Brief = vocabulary.Reword(Brief) };
}
