using TwoLayerChainSim.Model.Learning;

namespace TwoLayerChainSim.Experiments.Scenario.Reading;

/// <summary>Rules of a program that trains in place of the built-in model.</summary>
internal sealed class ProgramRules(ResolvedScenario scenario, IReadOnlySet<string> failed, DiagnosticList diagnostics)
    : Rules(scenario, failed, diagnostics)
{
    private const string Program = "learning.program";

    /// <summary>What the program decides for itself.</summary>
    private static readonly string[] WithoutEffect =
    [
        "learning.model", "learning.hidden-units", "learning.learning-rate", "learning.batch-size", "learning.local-epochs",
        "learning.proximal",
    ];

    /// <summary>Whether the scenario is a result's config.yaml, in which the tool wrote the keys.</summary>
    private readonly bool _listsEveryKey =
        scenario.Values.Count(value => value.Origin.Line > 0) > KeyBinder.KeysOfPeople;

    public override void Check()
    {
        var learning = Settings.World.Learning;
        Demand(
            learning.Data != ImageOrigin.Program || !learning.Program.IsNone, Program,
            "learning.data is program", "the program that has the data", "learning.data");
        foreach (var key in learning.Program.IsNone ? [] : WithoutEffect.Where(IsChosen))
        {
            Warn(key, $"has no effect: {Program} controls its own training");
        }
    }

    /// <summary>Returns whether a user set a key, in a scenario or on the command line.</summary>
    private bool IsChosen(string key) => IsWritten(key) && !(_listsEveryKey && Origin(key).Line > 0);
}
