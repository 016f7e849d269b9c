using TwoLayerChainSim.Answers.Findings.Caveats;

namespace TwoLayerChainSim.Answers.Findings;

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
        : this(text) => (Id, Importance, Brief) = (id, importance, id == StudyAnswer.SetupId ? text : string.Empty);

    protected StudyFinding(string text) => Text = text;

    /// <summary>One or more complete sentences, as plain text.</summary>
    public string Text { get; init; }

    /// <summary>The topic of a setup or a detail, such as <c>ranking</c>. Several findings may share it.</summary>
    public string Id { get; } = string.Empty;

    /// <summary>The role of the statement in the answer; null for a <see cref="Caveat"/>.</summary>
    public Importance? Importance { get; }

    /// <summary>The part of a setup that the short answer keeps. By default, it keeps only the deployment.</summary>
    public string Brief { get; init; } = string.Empty;

    /// <summary>Returns one finding for each text that is not empty.</summary>
    public static IEnumerable<StudyFinding> From(string id, Importance importance, params IEnumerable<string> texts) =>
        texts.Where(text => text.Length > 0).Select(text => new StudyFinding(id, importance, text));

    /// <summary>Returns a setup that the short answer keeps whole; nothing for an empty text.</summary>
    public static IEnumerable<StudyFinding> FromSetting(string id, string text) =>
        From(id, Findings.Importance.Setup, text).Select(finding => finding with { Brief = text });

    public StudyFinding Reword(Vocabulary vocabulary) =>
        this with { Text = vocabulary.RewordSentences(Text), Brief = vocabulary.RewordSentences(Brief) };
}
