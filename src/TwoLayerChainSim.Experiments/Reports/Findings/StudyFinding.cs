namespace TwoLayerChainSim.Experiments.Reports;

/// <summary>The role of a finding that is no <see cref="Caveat"/>.</summary>
internal enum Importance
{
    /// <summary>A description of the simulated system.</summary>
    Setup,

    /// <summary>Supporting evidence, which a short answer can omit.</summary>
    Detail,
}

/// <summary>One statement of a <see cref="StudyAnswer"/> besides its verdict.</summary>
internal record StudyFinding
{
    public StudyFinding(string id, Importance importance, string text)
        : this(text) => (Id, Importance) = (id, importance);

    protected StudyFinding(string text) => (Text, Brief) = (text, text);

    /// <summary>One or more complete sentences, as plain text.</summary>
    public string Text { get; init; }

    /// <summary>The topic of a setup or a detail, such as <c>ranking</c>. Several findings may share it.</summary>
    public string Id { get; } = string.Empty;

    /// <summary>The role of the statement in the answer; null for a <see cref="Caveat"/>.</summary>
    public Importance? Importance { get; }

    /// <summary>The part of a setup that the short answer keeps, because it could change the verdict.</summary>
    public string Brief { get; init; }

    /// <summary>True for a setup that a short answer omits before it omits a caveat.</summary>
    public bool IsOptional { get; init; }

    /// <summary>The column of the answer's table that a setup defines; null for none.</summary>
    public string? Column { get; init; }

    /// <summary>Returns one finding for each text that is not empty.</summary>
    public static IEnumerable<StudyFinding> From(string id, Importance importance, params IEnumerable<string> texts) =>
        texts.Where(text => text.Length > 0).Select(text => new StudyFinding(id, importance, text));

    public StudyFinding Reword(Vocabulary vocabulary) =>
        this with { Text = vocabulary.RewordSentences(Text), Brief = vocabulary.RewordSentences(Brief) };
}
