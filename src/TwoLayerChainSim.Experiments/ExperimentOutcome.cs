using TwoLayerChainSim.Experiments.Measurements;
using TwoLayerChainSim.Experiments.Reports;

namespace TwoLayerChainSim.Experiments;

/// <summary>The result of a command: its folder, its answer and its tables.</summary>
public sealed record ExperimentOutcome
{
    /// <summary>The path of the result folder.</summary>
    public required string Folder { get; init; }

    /// <summary>The answer in sentences, in reading order.</summary>
    public ImmutableArray<string> Findings
    {
        get => [.. TypedFindings.Select(finding => finding.Text)];

        // Each plain sentence becomes a finding with the id "answer" and the highest importance.
        init => TypedFindings = [.. value.Select(text => new StudyFinding("answer", Importance.Verdict, text))];
    }

    /// <summary>Tables with exact values, for JSON and CSV output. CSV output has only the first.</summary>
    public ImmutableArray<ResultTable> Tables { get; init; } = [];

    /// <summary>Tables with rounded values, for the terminal. Defaults to <see cref="Tables"/>.</summary>
    /// <remarks>"Digest" means a summary here, not a hash.</remarks>
    public ImmutableArray<ResultTable> Digest
    {
        get => field.IsDefault ? Tables : field;
        init;
    }

    /// <summary>The number of failed runs and the first error; null if no run failed.</summary>
    public string? Failure { get; init; }

    /// <summary>False if a verdict differs from the one that the scenario expects. Defaults to true.</summary>
    public bool IsAsExpected { get; init; } = true;

    /// <summary>
    /// The opening of the short answer: the study's direct answer to the user's question, with a supporting table. If
    /// it is null, the opening is taken from the findings.
    /// </summary>
    internal Conclusion? Conclusion { get; init; }

    /// <summary>The <see cref="Findings"/> with their ids and importance.</summary>
    internal ImmutableArray<StudyFinding> TypedFindings { get; init; } = [];

    /// <summary>A sentence on the simulated system for the short answer; empty if there is none.</summary>
    internal string BriefSetup { get; init; } = string.Empty;

    /// <summary>Selects the answer that fits one screen.</summary>
    internal ShortAnswer Summarise() => ShortAnswer.Select(TypedFindings, Digest, Conclusion, BriefSetup);
}
