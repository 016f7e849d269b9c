using TwoLayerChainSim.Experiments.Scenario;

namespace TwoLayerChainSim.Experiments.Studies;

/// <summary>The study of the verb map: what competes, at every combination of the values of two keys.</summary>
internal sealed class MapStudy
{
    /// <exception cref="InputException">An axis is missing or cannot be used.</exception>
    public MapStudy(ResolvedScenario scenario)
    {
        (X, Y, Between) = (AxisOf("map.x"), AxisOf("map.y"), Axis.OfVariants(scenario) ?? AxisOf("map.between"));
        if (Between.Values.Length < 2)
        {
            throw new InputException($"{Between.Source}: found one value; allowed: two or more that compete");
        }

        // Only accuracy needs that devices really learn.
        var timed = new ScenarioOverride("learning.mode", "timing-only");
        var study = new Study(
            scenario.Settings.Map.By == MapGoal.Accuracy ? scenario : scenario.With(timed).Scenario!, [X, Y, Between],
            scenario.Settings.Replications);
        Runs = study.Runs();

        Axis AxisOf(string key)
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

    /// <summary>What competes.</summary>
    public Axis Between { get; }

    public ImmutableArray<PlannedRun> Runs { get; }
}
