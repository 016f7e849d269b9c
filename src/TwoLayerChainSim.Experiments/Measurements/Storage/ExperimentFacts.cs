using System.Reflection;
using TwoLayerChainSim.Model;

namespace TwoLayerChainSim.Experiments.Measurements;

/// <summary>What a run found about one claim.</summary>
/// <param name="Outcome">The finding in a word or two, e.g. <c>held</c>, <c>trend only</c>, <c>contradicted</c>.</param>
/// <param name="IsAsExpected">False when the scenario expects another outcome (exit code 3); null when it expects nothing.</param>
/// <param name="Evidence">The numbers behind the outcome, in one sentence.</param>
internal sealed record Verdict(string Claim, string Outcome, bool? IsAsExpected, string Evidence);

/// <summary>What manifest.json and the report say beyond the tables. None of it may differ between two identical runs.</summary>
internal sealed record ExperimentFacts
{
    /// <summary>Title of the report, e.g. the first line of the scenario's description.</summary>
    public required string Title { get; init; }

    public string ToolVersion { get; init; } = Measurements.ToolVersion.Text;

    /// <summary>Who misbehaves and how the data lie, in a sentence; empty when nothing is learned.</summary>
    public string Setting { get; init; } = string.Empty;

    /// <summary>Name of the data set, e.g. <c>generated digits</c>; empty when nothing is learned.</summary>
    public string DataSet { get; init; } = string.Empty;

    /// <summary>SHA-256 of the data set in hexadecimal; empty when nothing is learned.</summary>
    public string DataSetSha256 { get; init; } = string.Empty;

    /// <summary>Findings about claims, the most important first.</summary>
    public IReadOnlyList<Verdict> Verdicts { get; init; } = [];

    /// <summary>How each ledger of each finished run ended, in any order.</summary>
    public IReadOnlyList<LedgerRow> Ledgers { get; init; } = [];

    /// <summary>What a reader must know before trusting the numbers, e.g. that ergodic rates were used.</summary>
    public IReadOnlyList<string> Notes { get; init; } = [];

    public IReadOnlyList<string> Limitations { get; init; } = [];

    /// <summary>True when the user stopped the run; what was finished is kept and the rest counts as censored.</summary>
    public bool IsInterrupted { get; init; }
}

/// <summary>Version of the tool as result folders name it.</summary>
internal static class ToolVersion
{
    private static readonly string[] Parts = typeof(ToolVersion).Assembly
        .GetCustomAttribute<AssemblyInformationalVersionAttribute>()!.InformationalVersion.Split('+');

    public static string Text { get; } = Parts[0];

    /// <summary>The build that is running.</summary>
    public static ToolBuild Build { get; } = new(Parts.Length > 1 ? Parts[1] : string.Empty, ModelSources.Sha256);
}

/// <summary>What made numbers: builds of one version may have different models.</summary>
/// <param name="Commit">The commit of the sources; empty where the build knew none.</param>
/// <param name="Model">SHA-256 of the sources of the model, which may have been changed since the commit.</param>
internal sealed record ToolBuild(string Commit, string Model)
{
    private const int ShownDigits = 7;

    /// <summary>The build in as few words as tell it from another one.</summary>
    public string Beside(ToolBuild other)
    {
        var commit = Commit.Length == 0 ? "no commit" : $"commit {Commit[..Math.Min(ShownDigits, Commit.Length)]}";
        return Commit == other.Commit || Commit.Length == 0 ? $"{commit}, model {Model[..ShownDigits]}" : commit;
    }
}
