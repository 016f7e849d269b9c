using TwoLayerChainSim.Scenarios.Options;

namespace TwoLayerChainSim.Scenarios.Environments;

/// <summary>The model that an environment brings, and that plan and a load replace by a small one.</summary>
/// <param name="Operations">The multiply-adds per sample; null if the scenario has its own.</param>
internal sealed record EnvironmentModel(string Environment, long Parameters, string? Operations)
{
    private const string OperationsKey = "learning.operations";

    public ImmutableArray<ScenarioOverride> Changes => Operations is null
        ? [Flag.Parameters.Set(Parameters)]
        : [Flag.Parameters.Set(Parameters), new ScenarioOverride(OperationsKey, Operations)];

    /// <summary>The options that restore it. Under a load and in a stored study, --environment does not.</summary>
    public string Options => Operations is null
        ? $"{Flag.Parameters.Option} {Parameters}"
        : $"{Flag.Parameters.Option} {Parameters} --set {OperationsKey}={Operations}";

    /// <summary>Returns the model of a scenario's environment; null unless a smaller one was assumed instead.</summary>
    public static EnvironmentModel? FindReplaced(ResolvedScenario scenario)
    {
        var environment = EnvironmentCatalog.Find(scenario.Settings.Environment);
        bool IsAssumed(string key) => scenario[key].SetBy == Setter.Assumption;

        // Stress assumes both keys, so that its small model keeps the times of the deployment's.
        if (!IsAssumed(Flag.Parameters.Key) || IsAssumed(OperationsKey)
            || environment.Find(Flag.Parameters.Key) is not { } size)
        {
            return null;
        }

        var learning = scenario.Settings.World.Learning;
        var parameters = long.Parse(size.Value, CultureInfo.InvariantCulture);
        var operations = learning.Operations == 0 ? environment.Find(OperationsKey)?.Value : null;
        return learning.Parameters < parameters ? new(environment.Name, parameters, operations) : null;
    }
}
