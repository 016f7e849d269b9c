using TwoLayerChainSim.Scenarios.Keys;
using TwoLayerChainSim.Tests.Model.Schemes;

namespace TwoLayerChainSim.Tests.Simulation;

internal static partial class SensitivityContexts
{
    /// <summary>The context that a key's setting declares: its section's scheme, with its condition met.</summary>
    private static KeyContext Stated(string path)
    {
        var section = path.Split('.')[0];
        var when = ScenarioKeys.Get(path).When;
        var trains = when.Clauses.Any(clause => clause.Text == SchemeRuns.Training);
        var around = section is "crowdsensing" or "payment-game" ? Market
            : section == "blade-fl" ? new("blade-fl")
            : section == "flchain" ? new("flchain", "episodes=2")
            : trains ? Trains("vanilla-plain")
            : Default;
        return when.Clauses.Reverse().Aggregate(around, (context, clause) =>
            clause.HoldsIn(SchemeRuns.Scenario(context.Settings))
                ? context
                : context.With(TermSettings.Create(clause.Terms[0])));
    }
}
