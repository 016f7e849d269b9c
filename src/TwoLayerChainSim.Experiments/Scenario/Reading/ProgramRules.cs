using TwoLayerChainSim.Model.Learning;

namespace TwoLayerChainSim.Experiments.Scenario.Reading;

/// <summary>The validation rules for a scenario that names a user's program.</summary>
/// <param name="failed">The keys whose values are invalid. Checks that depend on them are skipped.</param>
internal sealed class ProgramRules(ResolvedScenario scenario, IReadOnlySet<string> failed, DiagnosticList diagnostics)
    : Rules(scenario, failed, diagnostics)
{
    private const string Program = "learning.program";

    /// <summary>The training keys that have no effect, because the program controls its own training.</summary>
    private static readonly string[] WithoutEffect =
    [
        "learning.model", "learning.hidden-units", "learning.learning-rate", "learning.batch-size",
        "learning.local-epochs", "learning.proximal",
    ];

    /// <summary>Returns a warning for each training key that a user set although a program does the training.</summary>
    /// <remarks>Reading a scenario gives none of them: only a started program tells whether it trains.</remarks>
    public static IEnumerable<ScenarioDiagnostic> WarnOfIgnoredKeys(ResolvedScenario scenario)
    {
        var learning = scenario.Settings.World.Learning;
        if (learning.Program.IsNone || learning.ProgramFacts is { OnlyAggregates: true })
        {
            return [];
        }

        var problem = learning.ProgramFacts is null
            ? $"has no effect unless {Program} only aggregates"
            : $"has no effect here: {Program} controls its own training";
        return WithoutEffect.Where(key => scenario.IsChosen(scenario[key]))
            .Select(key => new ScenarioDiagnostic(Severity.Warning, scenario[key].Origin, key, problem));
    }

    public override void Check()
    {
        var learning = Settings.World.Learning;
        Demand(
            holds: learning.Data != ImageOrigin.Program || !learning.Program.IsNone, key: Program,
            problem: "learning.data is program", allowed: "the program that has the data", others: "learning.data");
    }
}
