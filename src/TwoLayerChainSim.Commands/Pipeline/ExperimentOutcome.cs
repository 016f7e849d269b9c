using TwoLayerChainSim.Answers;
using TwoLayerChainSim.Answers.Page;
using TwoLayerChainSim.Answers.Page.Ledger;
using TwoLayerChainSim.Studies.Tables;

namespace TwoLayerChainSim.Commands.Pipeline;

/// <summary>The result of a command: its folder, its answer and its tables.</summary>
internal sealed record ExperimentOutcome
{
    /// <summary>The path of the result folder.</summary>
    public required string Folder { get; init; }

    /// <summary>The answer in sentences, in reading order.</summary>
    public ImmutableArray<string> Findings
    {
        get => [.. Answer.Sentences];
        init => Answer = StudyAnswer.FromSentences(value);
    }

    /// <summary>Tables with exact values, for JSON and CSV output. CSV output has only the first.</summary>
    public ImmutableArray<ResultTable> Tables { get; init; } = [];

    /// <summary>Tables with rounded values, for the terminal. Defaults to <see cref="Tables"/>.</summary>
    public ImmutableArray<ResultTable> Digest
    {
        get => field.IsDefault ? Tables : field;
        init;
    }

    /// <summary>The number of failed runs and the first error; null if no run failed.</summary>
    public string? Failure { get; init; }

    /// <summary>False if a verdict differs from the one that the scenario expects. Defaults to true.</summary>
    public bool IsAsExpected { get; init; } = true;

    internal StudyAnswer Answer { get; init; } = StudyAnswer.None;

    /// <summary>The figures of report.html.</summary>
    internal IReadOnlyList<Figure> Figures { get; init; } = [];

    /// <inheritdoc cref="ReportContent.Ledger"/>
    internal LedgerSection? Ledger { get; init; }
}
