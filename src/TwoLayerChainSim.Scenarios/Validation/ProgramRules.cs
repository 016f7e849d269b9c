using TwoLayerChainSim.Model.Learning;

namespace TwoLayerChainSim.Scenarios.Validation;

/// <summary>The validation rules for a scenario that names a user's program.</summary>
/// <param name="failed">The keys whose values are invalid. Checks that depend on them are skipped.</param>
internal sealed class ProgramRules(ResolvedScenario scenario, IReadOnlySet<string> failed, DiagnosticList diagnostics)
    : Rules(scenario, failed, diagnostics)
{
    public const string DirectoryKey = "learning.program-directory";

    private const string Program = "learning.program";

    public override void Check()
    {
        var learning = Settings.World.Learning;
        Demand(
            holds: learning.Data != ImageOrigin.Program || !learning.Program.IsNone, key: Program,
            problem: "learning.data is program", allowed: "the program that has the data", others: "learning.data");
        Demand(
            holds: !File.Exists(learning.ProgramDirectory), key: DirectoryKey, problem: "a file",
            allowed: "the folder in which the program runs");
    }
}
