using TwoLayerChainSim.Scenarios.Files.Inputs;
using TwoLayerChainSim.Scenarios.Settings;

namespace TwoLayerChainSim.Commands.Sweep;

/// <summary>
/// The run plan of the command <c>map</c>, which shows the design that wins at each combination of the values of two
/// keys. Every design runs at every combination.
/// </summary>
internal sealed class MapStudy
{
    /// <exception cref="InputException">An axis is missing or cannot be used.</exception>
    public MapStudy(ResolvedScenario scenario)
    {
        X = ParseAxis("map.x");
        Y = ParseAxis("map.y");
        Between = FileDesigns.ListStated(scenario).Length > 1 && !scenario.IsSet("map.between")
            ? Axis.FromDesigns(scenario, CompareSettings.DesignsKey)
            : Axis.FromVariants(scenario) ?? ParseAxis("map.between");
        if (Between.Values.Length < 2)
        {
            throw new InputException($"{Between.Source}: found one value; allowed: two or more that compete");
        }

        var common = scenario.Settings.Map.By == MapGoal.Accuracy
            ? scenario
            : scenario.Changed(TrainingNeed.Defer(scenario));
        Runs = new Study(common, [X, Y, Between], scenario.Settings.Replications).PlanRuns();

        Axis ParseAxis(string key)
        {
            var (_, value, origin) = scenario[key];

            return value.Text.Length > 0
                ? Axis.Parse(value.Text, origin, key).RequireVariable()
                : throw new InputException($"{key}: nothing varies; write --{key.Split('.')[1]} key=a,b,c");
        }
    }

    /// <summary>The horizontal axis.</summary>
    public Axis X { get; }

    /// <summary>The vertical axis.</summary>
    public Axis Y { get; }

    /// <summary>The competitors: the scenario's variants or designs, or else <c>map.between</c>.</summary>
    public Axis Between { get; }

    public ImmutableArray<PlannedRun> Runs { get; }
}
