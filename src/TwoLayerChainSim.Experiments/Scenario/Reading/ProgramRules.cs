using TwoLayerChainSim.Model.Learning;

namespace TwoLayerChainSim.Experiments.Scenario.Reading;

/// <summary>
/// The validation rules for a scenario in which a user's program trains in place of the built-in model.
/// </summary>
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

    private readonly ScenarioDiagnostic[] _ignoredKeyWarnings = [.. WarnOfIgnoredKeys(scenario)];

    /// <summary>Returns a warning for each training key that a user set although a program does the training.</summary>
    public static IEnumerable<ScenarioDiagnostic> WarnOfIgnoredKeys(ResolvedScenario scenario)
    {
        if (scenario.Settings.World.Learning.Program.IsNone)
        {
            return [];
        }

        // A result's config.yaml lists every key, so a key in it is no sign that the user set it. Such a file is
        // recognised by having more keys than anyone writes by hand.
        var listsEveryKey = scenario.Values.Count(value => IsInFile(value.Origin)) > KeyBinder.MaxHandwrittenKeys;
        return
            from key in WithoutEffect
            let origin = scenario[key].Origin
            where origin != ValueOrigin.Default && !(listsEveryKey && IsInFile(origin))
            select new ScenarioDiagnostic(
                Severity.Warning, origin, key, $"has no effect here: {Program} controls its own training");

        // A value that does not come from a file has the line number 0.
        static bool IsInFile(ValueOrigin origin) => origin.Line > 0;
    }

    public override void Check()
    {
        var learning = Settings.World.Learning;

        // If the data is to come from a program, the scenario must name a program. Demand reports an error for the key
        // unless the condition holds. "problem" gives the reason, "allowed" describes a valid value, and "others" names
        // the other key in the condition.
        Demand(
            holds: learning.Data != ImageOrigin.Program || !learning.Program.IsNone, key: Program,
            problem: "learning.data is program", allowed: "the program that has the data", others: "learning.data");
        Array.ForEach(_ignoredKeyWarnings, Diagnostics.Add);
    }
}
