using TwoLayerChainSim.Scenarios.Migrating;
using TwoLayerChainSim.Studies.Measurements;

namespace TwoLayerChainSim.Studies.Storage;

/// <summary>The outcome of testing one claim against the results.</summary>
/// <param name="Outcome">
/// The result in a word or two, such as <c>held</c>, <c>trend only</c> or <c>contradicted</c>.
/// </param>
/// <param name="IsAsExpected">
/// False when the scenario expects another outcome (exit code 3); null when it expects nothing.
/// </param>
/// <param name="Evidence">The numbers behind the outcome, in one sentence.</param>
internal sealed record Verdict(string Claim, string Outcome, bool? IsAsExpected, string Evidence);

/// <summary>
/// The information that manifest.json and the report give besides the tables. Repeating a command must give the same
/// facts, so that its files are identical.
/// </summary>
internal sealed record ExperimentFacts
{
    /// <summary>Title of the report, e.g. the first line of the scenario's description.</summary>
    public required string Title { get; init; }

    public string Version { get; init; } = ToolVersion.Text;

    /// <summary>Name of the data set, e.g. <c>generated digits</c>; empty when nothing is learned.</summary>
    public string DataSet { get; init; } = string.Empty;

    /// <summary>SHA-256 of the data set in hexadecimal; empty when nothing is learned.</summary>
    public string DataSetSha256 { get; init; } = string.Empty;

    /// <summary>The outcomes of the tested claims, the most important first.</summary>
    public IReadOnlyList<Verdict> Verdicts { get; init; } = [];

    /// <summary>
    /// Whether the verdicts answer a user's question, as in the command <c>plan</c>. The report then does not call a
    /// verdict "not as expected", even if its <c>IsAsExpected</c> is false.
    /// </summary>
    public bool AnswersQuestion { get; init; }

    /// <summary>The final state of each ledger of each finished run, in any order.</summary>
    public IReadOnlyList<LedgerRow> Ledgers { get; init; } = [];

    /// <summary>Caveats that apply to these results, such as a simplification that the scenario switched on.</summary>
    public IReadOnlyList<string> Notes { get; init; } = [];

    /// <summary>The limitations of the simulation model that apply to every study.</summary>
    public IReadOnlyList<string> Limitations { get; init; } = [];

    /// <summary>Whether the user stopped the study. Finished runs are kept, and the others count as censored.</summary>
    public bool IsInterrupted { get; init; }
}
