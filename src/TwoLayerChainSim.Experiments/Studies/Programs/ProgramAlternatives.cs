using TwoLayerChainSim.Experiments.Scenario;

namespace TwoLayerChainSim.Experiments.Studies.Programs;

/// <summary>The learning programs that replace a scenario's own in some runs: in variants, what-ifs and axes.</summary>
internal static class ProgramAlternatives
{
    /// <summary>The keys whose values are axes, written as <c>key=a,b,c</c>.</summary>
    private static readonly string[] AxisKeys = ["sweep.axes", "plan.vary", "map.x", "map.y"];

    /// <summary>Returns the scenario once with each alternative program, whichever command would run it.</summary>
    public static IEnumerable<ResolvedScenario> List(ResolvedScenario scenario) =>
        ListVariantChanges(scenario).Where(change => change.Key.Path == ProgramRecord.ProgramKey)
            .Select(change => scenario.WithChanges([change], []).Scenario)
            .OfType<ResolvedScenario>()
            .Concat(AxisKeys.SelectMany(key => ListAxisValues(scenario, key)));

    /// <summary>Returns the scenario once with each program on the axes of one key, such as <c>plan.vary</c>.</summary>
    public static IEnumerable<ResolvedScenario> ListAxisValues(ResolvedScenario scenario, string key) =>
        from axis in ParseProgramAxes(scenario, key)
        from value in axis.Values
        let changes =
            axis.Keys.Zip(axis.SplitValue(value), (name, part) => new ScenarioOverride(name, part, axis.Source))
        let changed = scenario.With(changes).Scenario
        where changed is not null
        select changed;

    /// <summary>Returns whether a variant, a what-if or an axis gave a key of a run's scenario its value.</summary>
    public static bool SetsKey(ResolvedScenario scenario, string key)
    {
        var origin = scenario[key].Origin;
        return ListVariantChanges(scenario).Any(change => change.Key.Path == key && change.Origin == origin)
            || origin.Source == "--axis"
            || AxisKeys.Any(axisKey => origin.Source.EndsWith($": {axisKey}", StringComparison.Ordinal));
    }

    private static IEnumerable<ResolvedValue> ListVariantChanges(ResolvedScenario scenario) =>
        scenario.Values.SelectMany(value => value.Value.Variants).SelectMany(variant => variant.Changes);

    private static IEnumerable<Axis> ParseProgramAxes(ResolvedScenario scenario, string key)
    {
        var (_, value, origin) = scenario[key];
        foreach (var text in value.Items.DefaultIfEmpty(value.Text))
        {
            Axis axis;
            try
            {
                axis = Axis.Parse(text, origin, key);
            }
            catch (InputException)
            {
                // The key is unset, or the command that uses it reports the error before any program starts.
                continue;
            }

            if (axis.Keys.Contains(ProgramRecord.ProgramKey))
            {
                yield return axis;
            }
        }
    }
}
